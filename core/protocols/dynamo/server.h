#pragma once
#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/protocols/dynamo/config.h"
#include "core/protocols/dynamo/events.h"
#include "core/protocols/dynamo/merkle_tree.h"
#include "core/protocols/dynamo/messages.h"
#include "core/protocols/dynamo/placement.h"
#include "core/sim/role.h"

// A key-value store in which any node takes any request, and which would rather answer than be right: DeCandia and others,
// "Dynamo: Amazon's highly available key-value store", SOSP 2007. N nodes around a ring keep a key, R of them answer a read and W
// a write; what a copy missed reaches it by reads, by hints and by comparing trees.
// Simplified: who is on the ring never changes; a client without a context (the kv contract knows none) counts as knowing what
// its coordinator reads first; what a node has kept for another one stays with it afterwards, so that no version that it has made
// is ever forgotten; requests that are sent twice are done twice; what is erased leaves a version behind.
namespace netsplit::dynamo {

struct Server {
  using Config = dynamo::Config;
  struct Disk {
    static constexpr std::string_view kName = "dynamo disk";
    std::map<std::uint32_t, MerkleTree> parts;      ///< by part of the ring
    std::map<NodeId, std::set<std::string>> hints;  ///< keys that were written here instead of there
    std::uint64_t made = 0;                         ///< the number of the last version that was made here
    void describe(Describer& d) const;
    bool operator==(const Disk&) const = default;
  };
  struct Caller {
    NodeId client = kNobody;
    NodeId through = kNobody;  ///< the node that has relayed it
    bool informed = false;
    bool operator==(const Caller&) const = default;
  };
  /// A node that was asked for its part in a task.
  struct Asked {
    NodeId node = kNobody;
    NodeId instead_of = kNobody;
    bool answered = false;
    bool replaced = false;  ///< by somebody who answers faster
    Object has;             ///< a read: what it said
    bool operator==(const Asked&) const = default;
  };
  /// What a coordinator is about.
  struct Task {
    enum class Phase : std::uint8_t { reading, repairing, writing };
    Caller caller;
    kv::Request request;
    Phase phase = Phase::reading;
    bool told = false;  ///< the client has its answer; the rest is for the copies
    std::uint32_t part = 0;
    VectorClock context;
    Object object;  ///< read so far, or to be written
    Dot dot;        ///< of what is written
    kv::Result result;
    std::vector<Asked> asked;
    std::int64_t answers = 0;
    /// Nobody is left who might still answer.
    bool settled() const {
      return std::all_of(asked.begin(), asked.end(), [](const Asked& a) { return a.answered || a.replaced; });
    }
    bool operator==(const Task&) const = default;
  };
  struct Unsaid {
    std::uint32_t after = 0;  ///< the write to the disk that has to be done before
    NodeId to = kNobody;
    Value message;
    bool operator==(const Unsaid&) const = default;
  };

  Config config;
  Disk disk;
  NodeId self = kNobody;
  Placement placement;
  std::map<std::uint32_t, Task> tasks;
  std::uint32_t last_task = 0;
  std::vector<Unsaid> unsaid;
  std::uint32_t syncs = 0;  ///< asked for
  std::uint32_t saved = 0;  ///< done
  bool offers = false;      ///< the timer for hints is armed
  Membership membership;
  std::uint64_t reads_done = 0;
  std::uint64_t writes_done = 0;
  std::uint64_t without_quorum = 0;
  std::uint64_t repaired = 0;  ///< copies that a read has brought up to date
  std::uint64_t handed_over = 0;
  std::uint64_t compared = 0;   ///< branches of trees
  std::uint64_t exchanged = 0;  ///< keys that were sent because trees differed

  void start(Outbox& out);
  bool receive(NodeId from, const Value& message, Outbox& out);
  void timeout(Timer timer, Outbox& out);
  void describe(Describer& d) const;
  bool operator==(const Server&) const = default;

  const Object* find(const std::string& key) const;
  std::uint64_t keys() const;

 private:
  // coordinator.cpp
  void ask(const Caller& caller, const Value& question, Outbox& out);
  void relay(const std::vector<Asked>& chosen, Relay request, Outbox& out) const;
  void begin(Task task, Outbox& out);
  std::vector<Asked> first_choice(std::uint32_t part) const;
  void send_part(std::uint32_t number, const Task& task, const Asked& asked, Outbox& out);
  void on_fetched(NodeId from, const Fetched& m, Outbox& out);
  void on_stored(NodeId from, const Stored& m, Outbox& out);
  void have_read(std::uint32_t number, Task& task, Outbox& out);
  void change(std::uint32_t number, Task& task, Outbox& out);
  void write(std::uint32_t number, Task& task, Version version, Outbox& out);
  void make_here(Task& task, Version version, Outbox& out);
  std::int64_t seen_by_all_reads() const;
  void answer(Task& task, kv::Status status, Outbox& out);
  void replace_silent(std::uint32_t number, Outbox& out);
  void give_up(std::uint32_t number, Outbox& out);
  void end(std::uint32_t number, Outbox& out);
  // server.cpp
  bool take_in(const std::string& key, const Object& object, Outbox& out);
  void put(const std::string& key, Object object, Outbox& out);
  void on_store(NodeId from, const Store& m, Outbox& out);
  void say(NodeId to, Value message, Outbox& out);
  void say_now(NodeId to, Value message, Outbox& out);
  void have_saved(std::uint32_t sync, Outbox& out);
  // repair.cpp
  void compare_trees(Outbox& out);
  MerkleTree::Summary summary_of(std::uint32_t part, const MerkleTree::Place& place) const;
  void add_keys(const Branch& branch, Entries& entries) const;
  void on_compare(NodeId from, const Compare& m, Outbox& out);
  void on_entries(NodeId from, const Entries& m, Outbox& out);
  void hand_over(Outbox& out);
  void drop_hint(NodeId from, const Stored& m, Outbox& out);
};

}  // namespace netsplit::dynamo
