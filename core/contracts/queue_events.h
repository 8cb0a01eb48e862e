#pragma once
#include <array>
#include <cstdint>
#include <string_view>

#include "core/contracts/queue.h"

namespace netsplit::queue {

/// What publishers, queues and consumers emit about a message. Monitors judge the claims about delivery by it.
struct MessageEvent {
  static constexpr std::string_view kName = "message event";
  enum class Kind : std::uint8_t {
    confirmed,  ///< The publisher has learned that the queue `peer` keeps the message.
    deleted,    ///< The queue has removed the message as done.
    received,   ///< A consumer has the message.
    abandoned,  ///< The consumer that had it will not process it.
    delegated,  ///< The consumer has asked a provider to carry it out.
    processed,  ///< The message has taken effect.
  };
  Kind kind = Kind::confirmed;
  MessageId message = 0;
  std::uint32_t group = 0;
  NodeId peer = kNobody;

  void describe(Describer& d) const {
    static constexpr std::array<std::string_view, 6> kKinds{"confirmed", "deleted",   "received",
                                                            "abandoned", "delegated", "processed"};
    d.text(kKinds[static_cast<std::size_t>(kind)], name_of(message, d));
  }
  bool operator==(const MessageEvent&) const = default;
};

/// Emitted by a queue or a consumer whose process starts or dies: the messages that it had only in memory are gone.
struct MemoryLost {
  static constexpr std::string_view kName = "memory lost";
  void describe(Describer&) const {}
  bool operator==(const MemoryLost&) const = default;
};

}  // namespace netsplit::queue
