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
  // Loading asks once for each step of a route, and a draft builds a whole role.
  // The drafts are never destroyed, because they may hold memory from the pool of a thread that has ended.
  static const auto& drafts = *[] {
    auto all = std::make_unique<std::vector<std::unique_ptr<const RoleDraft>>>();
    for (const RoleEntry& entry : catalog()) all->push_back(entry.draft());
    return all.release();
  }();
  const auto found = std::find_if(drafts.begin(), drafts.end(), [&](const auto& draft) { return draft->makes(role); });
  assert(found != drafts.end());
  return catalog()[static_cast<std::size_t>(found - drafts.begin())];
}

const NoteWords* find_note_words(const Label& label) {
  for (const Family* family : families())
    for (const NoteWords& note : family->notes)
      if (note.label == label.name) return &note;
  return nullptr;
}

}  // namespace netsplit
