#pragma once
#include <fmt/format.h>

#include <cstdint>
#include <string>
#include <string_view>

namespace netsplit::kafka::lab {

/// The faults of a scenario, without their brackets. Times are in milliseconds.
struct Script {
  std::string faults;
  void add(std::uint64_t at, const std::string& what) {
    faults += fmt::format(R"({}{{"at": "{}ms", {}}})", faults.empty() ? "" : ", ", at, what);
  }
  void strike(std::uint64_t at, std::string_view verb, std::string_view node, std::uint64_t lasts) {
    add(at, fmt::format(R"("do": "{}", "node": "{}", "for": "{}ms")", verb, node, lasts));
  }
  /// `to`: empty for all others.
  void cut(std::uint64_t at, std::string_view from, std::string_view to, std::uint64_t lasts, bool one_way = false) {
    add(at, fmt::format(R"("do": "cut", "name": "cut{}", "from": "{}", {}"one_way": {}, "for": "{}ms")", faults.size(),
                        from, to.empty() ? "" : fmt::format(R"("to": "{}", )", to), one_way, lasts));
  }
  void tell(std::uint64_t at, std::string_view node, std::string_view request) {
    add(at, fmt::format(R"("do": "tell", "node": "{}", "request": {{{}}})", node, request));
  }
  void stop(std::uint64_t at, std::string_view broker, std::string_view signal, std::uint64_t lasts) {
    tell(at, broker, fmt::format(R"("stop": {{"signal": "{}", "for": "{}ms"}})", signal, lasts));
  }
};

}  // namespace netsplit::kafka::lab
