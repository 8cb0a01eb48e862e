#include "core/protocols/crdt/characters.h"

namespace netsplit::crdt {

std::u32string characters_of(std::string_view utf8) {
  std::u32string all;
  for (const char c : utf8) {
    const auto byte = static_cast<unsigned char>(c);
    if ((byte & 0xc0) == 0x80 && !all.empty())
      all.back() = (all.back() << 6 | (byte & 0x3f)) & 0x1fffff;
    else
      all.push_back(byte < 0x80 ? byte : byte < 0xe0 ? byte & 0x1f : byte < 0xf0 ? byte & 0x0f : byte & 0x07);
  }
  return all;
}

}  // namespace netsplit::crdt
