#pragma once
#include <string>
#include <string_view>

#include "core/base/value.h"
#include "core/script/event.h"

namespace netsplit {

/// A message of a user's program or of its clients. Its label is the `type` of its body, so read it with Value::as_named.
struct JsonMessage {
  static constexpr std::string_view kName = "json.message";
  std::string source;
  std::string destination;
  std::string body;            ///< A JSON object.
  script::CallSite site = {};  ///< Where a script sent it.

  void describe(Describer& d) const;
  std::size_t wire_bytes() const { return 30 + body.size(); }
  bool operator==(const JsonMessage&) const = default;
};

/// The type of a JsonMessage with this label, which lives as long as the process. Any thread may call it. Names are cut to 40 bytes,
/// and from the 30,000th on, new ones share one label.
const ValueType& json_message_type(std::string_view name);

/// "node.js:12, from line 40", where line 40 made the call; empty if the place is not known.
std::string site_text(const script::CallSite& site);
/// Its fields without type and ids, shortened: `{"message":3}`. Empty if there are none.
std::string payload_text(const JsonMessage& message);

}  // namespace netsplit
