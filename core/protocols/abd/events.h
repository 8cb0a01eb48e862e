#pragma once
#include <cstdint>
#include <string>
#include <string_view>

#include "core/protocols/abd/messages.h"

// What a server emits for its monitors.
namespace netsplit::abd {

/// A server has taken a client's read or write.
struct OperationBegan {
  static constexpr std::string_view kName = "abd.operation_began";
  std::uint64_t task = 0;
  std::string key;
  void describe(Describer& d) const { d.text("key", key); }
  bool operator==(const OperationBegan&) const = default;
};

/// A server has answered the client.
struct OperationEnded {
  static constexpr std::string_view kName = "abd.operation_ended";
  std::uint64_t task = 0;
  std::string key;
  Tag tag;
  bool writes = false;
  bool checked =
      false;  ///< false if it failed or repeated an earlier write: then its tag says nothing about the present
  void describe(Describer& d) const { d.text("key", key); }
  bool operator==(const OperationEnded&) const = default;
};

/// A server has told another one that this version is on its disk.
struct VersionConfirmed {
  static constexpr std::string_view kName = "abd.version_confirmed";
  std::string key;
  Tag tag;
  void describe(Describer& d) const { d.text("key", key); }
  bool operator==(const VersionConfirmed&) const = default;
};

}  // namespace netsplit::abd
