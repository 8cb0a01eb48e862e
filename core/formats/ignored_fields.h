#pragma once
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>

// Fields of an event, or columns of a table, that a reader does not know. Most are remarks. Some hold the key, the value, the
// outcome or the time under another name, and a verdict without them would be about another history.
namespace netsplit {

/// The letters of a name in lower case, without a unit in brackets: "Start time (ms)" is starttime.
std::string plain_name(std::string_view heading);
/// Whether a text is a common HTTP status of 400 or more.
bool is_http_error(std::string_view text);
/// Whether a text has a word such as "failed", "rejected" or "rolled back".
bool tells_of_failure(std::string_view text);
/// Whether a name is known to be that of a remark, such as "node" or "latency".
bool names_a_remark(std::string_view name);

class IgnoredFields {
 public:
  /// What the reader understood of an event or a row.
  struct Event {
    std::uint32_t line = 0;
    bool succeeded = false;       ///< it is taken for an operation that happened
    bool outcome_stated = false;  ///< a known field says so
    bool has_key = false;
    bool has_time = false;
    bool has_date = true;  ///< false: its time may begin anew each day
    bool reads = false;    ///< it is the answer to a read
    bool writes = false;   ///< it is an update that needs a value
    bool has_value = false;
    std::string_view value{};  ///< empty also for a collection
  };

  /// `noun`: "field" or "column".
  explicit IgnoredFields(std::string_view noun) : noun_(noun) {}

  /// For every event, also one without unknown fields.
  void see(const Event& event) {
    any_value_read_ |= event.reads && event.has_value;
    any_value_written_ |= event.writes && event.has_value;
  }
  /// One unknown field of the event. `text` is empty for a collection; `filled` is false for nil and for an empty cell.
  void see(const Event& event, std::string_view name, std::string_view text, bool filled);

  /// "these fields are ignored: ..."; empty when there are none.
  std::string assumption() const;
  /// Which of them may decide the verdict, and what to do about it; empty when none seems to.
  std::string not_understood() const;

 private:
  /// What a name suggests.
  enum class Suggests : std::uint8_t { nothing, remark, key, part_of_key, value, outcome, time, date };
  struct Field {
    Suggests suggests = Suggests::nothing;
    bool suggests_value = false;                 ///< "result" suggests both an outcome and a value
    std::set<std::string, std::less<>> texts{};  ///< the first few different ones
    std::string outcome{};                       ///< in the first event that succeeded
    bool has_outcome = false;
    std::string last_time{};
    bool repeats = false;
    bool only_http_codes = true;
    std::uint32_t http_error = 0;           ///< the first line with such a code
    std::uint32_t read_without_value = 0;   ///< the first such line in which the field is filled
    std::uint32_t write_without_value = 0;  ///< the same
    std::uint32_t differs = 0;              ///< the first line without a key that has a second text
  };

  static Field field_named(std::string_view name);
  static bool may_be_outcome(Field& field, const Event& event, std::string_view text);
  static bool may_be_key(Field& field, const Event& event, std::string_view text);
  static bool may_be_time(Field& field, const Event& event, std::string_view text);
  std::string doubt(std::string_view name, Suggests what, std::uint32_t line) const;

  std::string_view noun_;
  std::map<std::string, Field, std::less<>> fields_;
  std::string doubt_;
  bool any_value_read_ = false;
  bool any_value_written_ = false;
};

}  // namespace netsplit
