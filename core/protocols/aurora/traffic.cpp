#include "core/protocols/aurora/traffic.h"

#include "core/protocols/aurora/messages.h"

namespace netsplit::aurora {
namespace {

constexpr std::uint64_t kPageBytes = 16'384;
constexpr Duration kCheckpointEvery = 1s;

}  // namespace

void Traffic::count(const Records& boxcar, std::size_t copies, Time now) {
  const std::uint64_t size = kHeaderBytes + bytes_of(boxcar);
  ios += copies;
  bytes += copies * size;
  mirrored_ios += 2;
  mirrored_bytes += 2 * size;
  if (now - checkpoint >= kCheckpointEvery) {
    checkpoint = now;
    dirty.clear();
  }
  for (const Redo& record : boxcar) {
    commits += record.cpl;
    if (!dirty.insert(record.row->key).second) continue;
    mirrored_ios += 2;
    mirrored_bytes += 2 * kPageBytes;
  }
}

void Traffic::describe(Describer& d) const {
  const auto for_100 = [&](std::uint64_t n) { return commits == 0 ? 0 : as_number(100 * n / commits); };
  d.number("commits logged", as_number(commits));
  d.number("log bytes", as_number(bytes));
  d.number("I/Os for 100 commits", for_100(ios));
  d.number("mirrored bytes", as_number(mirrored_bytes));
  d.number("mirrored I/Os for 100 commits", for_100(mirrored_ios));
}

}  // namespace netsplit::aurora
