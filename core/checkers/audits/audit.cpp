#include "core/checkers/audits/audit.h"

#include <fmt/format.h>

namespace netsplit::checkers {

std::string in_seconds(Duration duration) {
  const bool negative = duration < Duration::zero();
  const std::int64_t micros = (negative ? -duration.count() : duration.count()) / 1000;
  std::string text = fmt::format("{}{}", negative ? "-" : "", micros / 1'000'000);
  if (micros % 1'000'000 != 0) {
    text += fmt::format(".{:06}", micros % 1'000'000);
    text.erase(text.find_last_not_of('0') + 1);
  }
  return text + " s";
}

std::string percent(Ratio share) {
  std::string text = fmt::format("{}.{:07}", share.ppb / (Ratio::kOne / 100), share.ppb % (Ratio::kOne / 100));
  text.erase(text.find_last_not_of('0') + 1);
  if (text.back() == '.') text.pop_back();
  return text + " %";
}

}  // namespace netsplit::checkers
