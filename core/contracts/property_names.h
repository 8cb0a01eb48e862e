#pragma once
#include <cstdint>
#include <span>
#include <string_view>

// What a family says so that its roles can read the .properties files of the real system. The settings that are modelled are the
// options of these roles; all else that a reader of such files has to know stands here.
//
// A list of names is one text, with blanks between them.
namespace netsplit {

/// Some of those who have settings: a bit for each, in the order of PropertyNames::owners.
using Owners = unsigned;

struct PropertyOwner {
  std::string_view role;
  /// Another owner whose options the role declares, too. They count only where its option `embeds_with` is given.
  Owners embeds = 0;
  std::string_view embeds_with = {};
  std::string_view has_itself = {};  ///< those of them that count always
};

/// A setting in a coarser unit. The setting itself wins, and then the first of these.
struct CoarserName {
  std::string_view name;
  std::string_view setting;
  std::int64_t factor;
};

/// A name that is right elsewhere, and has no effect in a file.
struct MisplacedName {
  std::string_view name;
  std::string_view meant;
};

/// Settings that the real system has and the model doesn't. A name that ends in a dot stands for all that begin so.
struct UnmodelledNames {
  Owners owners;
  std::string_view names;
};

struct PropertyNames {
  std::string_view system;    ///< as errors call it
  std::string_view example;   ///< a line of a file
  std::string_view scenario;  ///< where pasted settings go when no other scenario can take them
  /// The first keeps the names of lines that are nobody's.
  std::span<const PropertyOwner> owners;
  Owners servers = 0;  ///< They all read one kind of file. Each of the others, the clients, has its own.
  std::span<const CoarserName> coarser;
  std::span<const MisplacedName> misplaced;
  std::span<const UnmodelledNames> unmodelled;
  std::string_view without_dot;        ///< An option of a role is a setting if it has a dot, or is one of these.
  std::string_view of_one_node;        ///< No two nodes may have the same value.
  std::string_view negative_is_never;  ///< Any negative value stands for -1.

  constexpr Owners all() const { return (1U << owners.size()) - 1; }
  constexpr Owners clients() const { return all() & ~servers; }
};

}  // namespace netsplit
