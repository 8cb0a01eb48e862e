#include "core/protocols/exhibit.h"
#include "core/protocols/family.h"

namespace netsplit {

std::vector<Exhibit> exhibits_of(const ExhibitSource& source) {
  constexpr std::size_t kMostNodes = 16;
  constexpr std::size_t kMostExhibits = 3;
  if (source.world.nodes() > kMostNodes) return {};
  std::vector<Exhibit> all;
  for (const Family* family : families()) {
    if (!family->exhibits) continue;
    const std::size_t before = all.size();
    family->exhibits(source, all);
    if (all.size() > kMostExhibits || (before > 0 && all.size() > before)) return {};
  }
  return all;
}

std::string in_milliseconds(Duration d) {
  const std::int64_t tenths = (std::chrono::abs(d) + us(50)) / us(100);
  return (d < Duration{} && tenths > 0 ? "-" : "") + std::to_string(tenths / 10) +
         (tenths % 10 == 0 ? "" : "." + std::to_string(tenths % 10)) + " ms";
}

}  // namespace netsplit
