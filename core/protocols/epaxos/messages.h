#pragma once
#include <cstdint>
#include <string_view>
#include <vector>

#include "core/base/options.h"
#include "core/protocols/epaxos/instance.h"

// The messages of EPaxos*, figures 3 (commit) and 5 (recovery). Recover is what the paper of 2013 calls Prepare.
namespace netsplit::epaxos {

std::uint32_t bytes_of(const Decision& decision);

struct PreAccept {
  static constexpr std::string_view kName = "PreAccept";
  Id id;
  Ballot ballot = 0;
  Decision proposed;
  Number executed_by_all = 0;  ///< of the sender's own instances: these may be forgotten
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const { return 24 + bytes_of(proposed); }
  bool operator==(const PreAccept&) const = default;
};
struct PreAcceptOk {
  static constexpr std::string_view kName = "PreAcceptOK";
  Id id;
  Ballot ballot = 0;
  Deps deps;
  Number executed = 0;  ///< by the sender, of the instances of `id.replica`
  void describe(Describer& d) const;
  bool operator==(const PreAcceptOk&) const = default;
};

struct Accept {
  static constexpr std::string_view kName = "Accept";
  Id id;
  Ballot ballot = 0;
  Decision decision;
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const { return 20 + bytes_of(decision); }
  bool operator==(const Accept&) const = default;
};
struct AcceptOk {
  static constexpr std::string_view kName = "AcceptOK";
  Id id;
  Ballot ballot = 0;
  void describe(Describer& d) const;
  bool operator==(const AcceptOk&) const = default;
};

struct Commit {
  static constexpr std::string_view kName = "Commit";
  Id id;
  Decision decision;
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const { return 16 + bytes_of(decision); }
  bool operator==(const Commit&) const = default;
};

struct Recover {
  static constexpr std::string_view kName = "Recover";
  Id id;
  Ballot ballot = 0;
  void describe(Describer& d) const;
  bool operator==(const Recover&) const = default;
};
struct RecoverOk {
  static constexpr std::string_view kName = "RecoverOK";
  Id id;
  Instance known;  ///< its `ballot` is the one that is answered
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const { return 28 + bytes_of(known.proposed) + bytes_of(known.current); }
  bool operator==(const RecoverOk&) const = default;
};

/// Does anybody know of a command which shows that this one can't have taken the fast path?
struct Validate {
  static constexpr std::string_view kName = "Validate";
  Id id;
  Ballot ballot = 0;
  Decision proposed;
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const { return 20 + bytes_of(proposed); }
  bool operator==(const Validate&) const = default;
};
struct ValidateOk {
  static constexpr std::string_view kName = "ValidateOK";
  Id id;
  Ballot ballot = 0;
  bool invalidated = false;   ///< a committed command shows it
  std::vector<Id> may_do_so;  ///< commands that will, if they are committed without a dependency on this one
  void describe(Describer& d) const;
  bool operator==(const ValidateOk&) const = default;
};

/// The recovery of this instance waits for others.
struct Waiting {
  static constexpr std::string_view kName = "Waiting";
  Id id;
  std::uint32_t unchanged = 0;  ///< replicas of its quorum that have pre-accepted it as it was proposed
  void describe(Describer& d) const;
  bool operator==(const Waiting&) const = default;
};

/// Not in the papers: these instances exist, and so do the earlier ones of their replicas.
struct Remind {
  static constexpr std::string_view kName = "Remind";
  Deps last;
  void describe(Describer& d) const;
  bool operator==(const Remind&) const = default;
};
struct RemindOk {
  static constexpr std::string_view kName = "RemindOK";
  Deps last;
  void describe(Describer& d) const;
  bool operator==(const RemindOk&) const = default;
};

/// An operator's request.
struct StartRecovery {
  static constexpr std::string_view kName = "recover";
  NodeId of = kNobody;
  std::int64_t number = 1;
  void options(Options& o);
  void describe(Describer& d) const;
  bool operator==(const StartRecovery&) const = default;
};

}  // namespace netsplit::epaxos
