#pragma once
#include <string>
#include <string_view>

#include "core/base/describer.h"
#include "core/protocols/dynamo/object.h"

// What a server emits for its monitors.
namespace netsplit::dynamo {

/// A coordinator has made a version. Not emitted where the last writer wins and the client sent no context.
struct VersionWritten {
  static constexpr std::string_view kName = "dynamo.version_written";
  std::string key;
  Dot dot;
  VectorClock context;  ///< what its writer had seen
  void describe(Describer& d) const { d.text("key", key); }
  bool operator==(const VersionWritten&) const = default;
};

/// A server has discarded a version.
struct VersionDiscarded {
  static constexpr std::string_view kName = "dynamo.version_discarded";
  std::string key;
  Dot dot;
  void describe(Describer& d) const { d.text("key", key); }
  bool operator==(const VersionDiscarded&) const = default;
};

/// A server has told a coordinator that these versions are on its disk.
struct CopyConfirmed {
  static constexpr std::string_view kName = "dynamo.copy_confirmed";
  std::string key;
  VectorClock seen;
  void describe(Describer& d) const { d.text("key", key); }
  bool operator==(const CopyConfirmed&) const = default;
};

/// A client has been told that its write is done.
struct WriteAcknowledged {
  static constexpr std::string_view kName = "dynamo.write_acknowledged";
  std::string key;
  Dot dot;
  void describe(Describer& d) const { d.text("key", key); }
  bool operator==(const WriteAcknowledged&) const = default;
};

/// A client has been answered with these versions. Emitted only where reads write back before they answer.
struct ReadAnswered {
  static constexpr std::string_view kName = "dynamo.read_answered";
  std::string key;
  VectorClock seen;
  void describe(Describer& d) const { d.text("key", key); }
  bool operator==(const ReadAnswered&) const = default;
};

}  // namespace netsplit::dynamo
