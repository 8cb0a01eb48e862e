#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/contracts/database.h"
#include "core/text/input_error.h"

// A session script: an exact interleaving of the statements of several database sessions, on one table of keys and values. It is
// written in a short form (`T1: write x 11`), in SQL (`update test set value = 11 where id = 1; -- T1`), or in both. See the manual.
namespace netsplit::sessions {

inline constexpr std::size_t kLongestScript = 65'536;  ///< bytes
inline constexpr std::size_t kMostStatements = 500;
inline constexpr std::size_t kMostSessions = 20;
inline constexpr std::size_t kMostKeys = 200;  ///< first rows, and keys in one statement

struct TransactionModes {
  std::optional<database::Level> level = {};
  std::optional<bool> read_only = {};
};

/// A statement as it is written. Whether it is in a transaction depends on the product, so only the player knows.
struct Step {
  /// skipped: it does not touch the table, as SHOW or SELECT SLEEP(5).
  enum class Kind : std::uint8_t { begin, commit, abort, set_modes, set_autocommit, skipped, data };
  enum class Aggregate : std::uint8_t { none, count, sum };
  /// SET TRANSACTION, SET SESSION TRANSACTION, or SET SESSION CHARACTERISTICS AS TRANSACTION.
  enum class Scope : std::uint8_t { transaction, session, characteristics };
  std::size_t line = 0;  ///< from 1
  std::string session;
  std::string text;  ///< as written, on one line
  Kind kind = Kind::data;
  database::Statement statement = {};  ///< of data: a row statement, or a write
  Aggregate aggregate = Aggregate::none;
  bool keys_only = false;            ///< of a select or RETURNING: it does not ask for the value
  bool returning = false;            ///< of a change: its answer has the rows
  TransactionModes modes = {};       ///< of begin and set_modes
  Scope scope = Scope::transaction;  ///< of set_modes
  bool autocommit = true;            ///< of set_autocommit
  bool takes_snapshot = false;       ///< WITH CONSISTENT SNAPSHOT, or a skipped select, which does so in PostgreSQL
};

struct Script {
  std::map<std::string, std::int64_t> first_rows;  ///< by stored key
  std::vector<Step> steps;
  bool sets_levels = false;
  bool case_sensitive = false;  ///< the key has such a collation, also in MySQL
  bool unsigned_value = false;
  std::optional<std::int64_t> least_value;  ///< by UNSIGNED or CHECK
  std::vector<std::string> texts;           ///< if the value column holds text: each value is an index into these
  std::vector<std::string> assumed;         ///< whole sentences
};

/// An error's path is "line 3", or empty.
Expected<Script> parse_script(std::string_view text);
/// Whether the text is meant as a session script, even if it has mistakes.
bool looks_like_script(std::string_view text);
/// A lost update, to begin with.
std::string_view example_script();

/// The key as the script has it. Numbers are stored with leading zeros, so that they sort as numbers.
std::string shown_key(std::string_view stored);
/// The value as the script has it.
std::string shown_value(const Script& script, std::int64_t stored);
/// "read committed"
std::string level_words(database::Level level);

}  // namespace netsplit::sessions
