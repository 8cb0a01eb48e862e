#include "core/protocols/parts/agenda.h"

#include <tuple>

#include "core/base/binary_heap.h"

namespace netsplit {
namespace {

constexpr auto kIsLaterEntry = [](const Agenda::Entry& a, const Agenda::Entry& b) {
  if (a.at == b.at) [[unlikely]]
    return std::tie(a.what, a.slot, a.serial) > std::tie(b.what, b.slot, b.serial);
  return a.at > b.at;
};

}  // namespace

void Agenda::add(const Entry& entry) { add_to_heap(heap, entry, kIsLaterEntry); }
void Agenda::drop_earliest() { drop_front_of_heap(heap, kIsLaterEntry); }

}  // namespace netsplit
