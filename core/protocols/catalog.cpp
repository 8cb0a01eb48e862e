#include "core/protocols/catalog.h"

#include <algorithm>
#include <array>
#include <cassert>

#include "core/protocols/family.h"

namespace netsplit {

#define FAMILY(name)      \
  namespace name {        \
  const Family& family(); \
  }
#include "core/protocols/families.def"
#undef FAMILY

std::span<const Family* const> families() {
#define FAMILY(name) &name::family(),
  static const std::array all{
#include "core/protocols/families.def"
  };
#undef FAMILY
  return all;
}

std::string_view name_of(const Family& family) {
#define FAMILY(name) #name,
  static constexpr std::array kNames{
#include "core/protocols/families.def"
  };
#undef FAMILY
  const auto all = families();
  return kNames[static_cast<std::size_t>(std::find(all.begin(), all.end(), &family) - all.begin())];
}

std::span<const RoleEntry> catalog() {
  static const std::vector<RoleEntry> roles = [] {
    std::vector<RoleEntry> all;
    for (const Family* family : families()) all.insert(all.end(), family->roles.begin(), family->roles.end());
    return all;
  }();
  return roles;
}

const RoleEntry* find_role(std::string_view name) {
  for (const RoleEntry& entry : catalog())
    if (entry.name == name) return &entry;
  return nullptr;
}

const RoleEntry& entry_of(const Role& role) {
  const auto roles = catalog();
  const auto found =
      std::find_if(roles.begin(), roles.end(), [&](const RoleEntry& e) { return e.draft()->makes(role); });
  assert(found != roles.end());
  return *found;
}

const NoteWords* find_note_words(const Label& label) {
  for (const Family* family : families())
    for (const NoteWords& note : family->notes)
      if (note.label == label.name) return &note;
  return nullptr;
}

}  // namespace netsplit
