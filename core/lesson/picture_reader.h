#pragma once
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/contracts/facts/table.h"
#include "core/lesson/run_values.h"
#include "core/scenario/teaching/lesson_picture.h"

namespace netsplit::lesson {

using ShownText = facts::Table::Text;

/// A card at one moment.
struct ShownCard {
  struct Slot {
    ShownText content;
    bool filled = false;
    std::uint64_t position = 0;  ///< In a log, or on a ring of 2^64 places.
    NodeId owner = kNobody;      ///< On a ring.
    bool is_owner = false;       ///< On a ring: it is the place of its owner, and not of something owned.
  };
  struct Bar {
    double share = 0;
    Tone tone = Tone::active;
  };
  struct Row {
    std::string label;
    NodeId node = kNobody;
    std::vector<ShownText> cells = {};  ///< One, except in a table.
    std::vector<Slot> slots = {};
    std::vector<Bar> bars = {};       ///< End to end.
    std::optional<double> mark = {};  ///< The quorum or the limit, as a share of the row.
    bool off = false;                 ///< Its node is down.
  };
  struct Series {
    ShownText name;
    std::vector<std::int64_t> counts = {};  ///< One for each bar of a chart.
  };

  LessonPicture::Card::Kind kind{};
  std::string title;
  std::size_t room = 0;  ///< The rows to keep room for, so that the stage stays still.
  std::vector<Row> rows = {};
  std::vector<Series> series = {};  ///< Also the legend of slots.
  Time from{};
  Time to{};
  std::optional<ShownText> note = {};
};

struct ShownNode {
  std::vector<ShownText> captions;
  std::optional<double> timer;  ///< The share that is left.
  ShownText callout;
  std::optional<std::int64_t> queue;
};

struct ShownPicture {
  std::vector<ShownCard> cards;
  std::map<NodeId, ShownNode> nodes;
};

/// Fills a picture with the values of a run. It reads each record once, unless time goes back.
class PictureReader {
 public:
  explicit PictureReader(std::shared_ptr<const LessonPicture> picture)
      : picture_(std::move(picture)), words_(picture_->words) {}

  /// REQUIRES: the same run as in earlier calls, at any moment.
  ShownPicture read(const Scenario& scenario, const Timeline& timeline);
  /// In place of `read`, for a caller that only asks about messages and expressions.
  void look_at(const Scenario& scenario, const Timeline& timeline);
  /// False if the last read ran out of its budget for records. The next one continues.
  bool up_to_date() const { return budget_ > 0; }
  /// At the moment that was read last. Nothing if the message is hidden, and an empty text if it is dimmed.
  std::optional<ShownText> content_of(const Packet& packet);
  /// Whether the entry of `messages` that fits it asks for slow motion.
  bool is_slow(const Packet& packet);
  /// The value in the lesson's words.
  ShownText reworded(std::string_view value) const;
  const RunValues& values() const { return values_; }
  RunValues& values() { return values_; }

 private:
  /// What the records so far add up to in a ledger or a chart.
  struct Totals {
    std::vector<std::pair<const LessonPicture::Entry*, Record>> lines;
    std::vector<std::vector<std::int64_t>> counts;  ///< By entry and bar.
    std::int64_t sum = 0;
  };
  struct Countdown {
    Duration left{};
    Duration whole{};
  };

  // picture_reader.cpp
  void read_words();
  const LessonPicture::Message* entry_for(const Packet& packet, std::optional<Scope>& scope);
  bool applies(const LessonPicture::Text& text, const Scope& scope);
  ShownText filled(std::string_view text, const Scope& scope);
  ShownText filled(const LessonPicture::Text& text, const Scope& scope);
  std::int64_t number(std::string_view expression, const Scope& scope);
  std::optional<Countdown> timer_of(NodeId node, const std::string& label);
  bool matches(const LessonPicture::Entry& entry, const Record& record);
  void count(const LessonPicture::Card& card, const Record& record, Totals& totals);
  void follow_records();
  std::size_t bars_of(const LessonPicture::Card& card) const;
  // picture_cards.cpp
  ShownCard read_card(const LessonPicture::Card& card, const Totals& totals);
  void read_table(const LessonPicture::Card& card, ShownCard& shown);
  void read_row(const LessonPicture::Row& row, ShownCard& card);
  void read_ring(const LessonPicture::Row& row, ShownCard::Row& shown);
  void read_slots(const LessonPicture::Row& row, ShownCard& card);
  void read_countdown(const LessonPicture::Row& row, ShownCard::Row& shown);

  std::shared_ptr<const LessonPicture> picture_;
  const Timeline* timeline_ = nullptr;
  Time until_{};
  RunValues values_;
  std::vector<LessonPicture::Word> words_;  ///< Those of a node's lists are spelt out.
  RecordId seen_ = 0;
  std::int64_t budget_ = 1;
  std::vector<Totals> totals_;  ///< By card.
  std::map<const LessonPicture::Row*, Time> since_;
};

/// One line for each card, caption and callout.
std::vector<std::string> picture_lines(const ShownPicture& picture, const World& world);

}  // namespace netsplit::lesson
