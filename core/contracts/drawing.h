#pragma once
#include <string_view>

// What people draw systems of, by everyday names, and what a line from one part to another means. Each family tells its own.
namespace netsplit {

/// Something that can be added.
struct PartKind {
  std::string_view id;      ///< "store"
  std::string_view label;   ///< "Database"
  std::string_view doc;     ///< one sentence
  std::string_view role;    ///< "raft.server"
  std::string_view name;    ///< of the first one: "db"
  int count = 1;            ///< how many stand together at first
  std::string_view config;  ///< JSON; "$" is the name of all of them: "db1..db3"
  int place = 0;            ///< among all parts: what is used most comes first
};

/// What a line from one part to another comes to in the scenario's text.
struct LineKind {
  std::string_view from;  ///< a role
  std::string_view to;    ///< what the other one's role answers: "kv"
  std::string_view verb;  ///< "writes to"
  /// Where it is written: the option that names whom is asked; or "steps", where each has what it does.
  std::string_view option;
  std::string_view action = {};   ///< of a step: "write"
  std::string_view details = {};  ///< of a step at first, as JSON fields
  /// Options that say how patient it is; without a name there is none.
  std::string_view timeout = {};
  std::string_view attempts = {};
  int first_attempt = 0;  ///< 1 where the option counts only those after the first
  /// Who asks nobody yet takes on this role for it: people who ask a store.
  std::string_view becomes = {};
  std::string_view becomes_with = {};  ///< a JSON object of options that are set together with the new role
};

}  // namespace netsplit
