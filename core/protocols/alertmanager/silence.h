#pragma once
#include <optional>
#include <string>
#include <string_view>

#include "core/base/time.h"
#include "core/protocols/alertmanager/matchers.h"

namespace netsplit::alertmanager {

/// Times are on the wall clock of the server that made it, and every server compares them with its own.
struct Silence {
  Matchers matchers;
  Time starts{};
  Time ends{};
  Time updated = -kForever;  ///< Of two versions, the later one wins.

  bool is_active(Time now) const { return starts <= now && now < ends; }
  bool operator==(const Silence&) const = default;
};

/// Returns "found ..., expected ..." for matchers that no silence may have.
[[nodiscard]] std::optional<std::string> read_silence_matchers(std::string_view text, Matchers& into);

}  // namespace netsplit::alertmanager
