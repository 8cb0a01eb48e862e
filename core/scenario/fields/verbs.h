#pragma once
#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "core/scenario/fields/commands.h"

// The commands that can be given to a run, as scenarios and links write them. A new verb needs only a row in this table.
namespace netsplit {

using Commands = std::vector<Command>;

struct Verb {
  enum class Scope : std::uint8_t { all, each_node, each_link };

  std::string_view name;
  std::string_view doc;
  void (*fields)(Fields& f, CommandDraft& d);
  Commands (*build)(const CommandDraft& d, std::size_t nodes);
  Commands (*undo)(const CommandDraft& d,
                   std::size_t nodes) = nullptr;  ///< the commands that end the fault after its duration
  Scope scope = Scope::all;
};

/// In the order of the variant AnyCommand.
std::span<const Verb> all_verbs();
/// REQUIRES: there is such a verb.
const Verb& find_verb(std::string_view name);

}  // namespace netsplit
