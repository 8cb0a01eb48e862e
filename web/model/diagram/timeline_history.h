#pragma once
#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/contracts/facts/call.h"
#include "core/scenario/teaching/diagram_spec.h"
#include "core/scenario/teaching/diagram_timeline.h"
#include "web/model/diagram/replay.h"
#include "web/model/diagram/track.h"

namespace netsplit::checkers {
class StoreWatch;
}

namespace netsplit::diagram::timeline {

/// The words of a mark, and what colours it.
struct Look {
  static constexpr int kNoHue = -1;
  std::string text;
  Tone tone = Tone::plain;
  std::array<int, 2> hues{kNoHue, kNoHue};  ///< Of the first two values that the text mentions.
  bool operator==(const Look&) const = default;
};

struct Arrow {
  RecordId id = kNoRecord;
  NodeId from = kNobody;
  NodeId to = kNobody;
  Time sent{};
  Time due{};  ///< As far as that was known when it was sent.
  Time ended = kForever;
  const Label* type = nullptr;
  std::uint16_t look = 0;  ///< For History::look.
  DropReason lost = DropReason::none;
  Value message = {};  ///< Only of the first ones of a run, and only if the picture has no words for messages.
};

struct Bar {
  enum class Kind : std::uint8_t { operation, call, state };
  Kind kind = Kind::operation;
  NodeId node = kNobody;
  Time begin{};
  Time end = kForever;
  std::size_t lane = 0;
  Look open = {};
  Look closed = {};
  Outcome outcome = Outcome::pending;
  Value request = {};  ///< Of an operation that no mark has words for.
  Value result = {};
  NodeId peer = kNobody;      ///< Of a call.
  std::uint32_t attempt = 1;  ///< Of a call.
  Time retried = kForever;    ///< Of a call that was refused.
};

struct Stamp {
  NodeId node = kNobody;  ///< Nobody: it concerns the whole run.
  Time at{};
  Look look;
  std::optional<std::pair<Time, Time>> interval = {};
  std::string detail = {};  ///< For its explanation.
  bool gives_away = false;  ///< It names a violation or a cause.
};

/// An arrow from one mark to another.
struct Link {
  struct End {
    NodeId node = kNobody;
    Time at{};                            ///< Its place on the axis.
    std::optional<std::size_t> bar = {};  ///< Its number, if it is a bar.
  };
  Time at{};
  End from;
  End to;
  Look look;
  bool is_witness = false;  ///< The linearizability checker has found it, and it has no words yet.
};

struct Line {
  Track<HostState> state;
  Track<Look> value;
  Track<std::string> region;
  Track<std::string> cut_from;  ///< Names.
  Track<Duration> clock_error;  ///< Only if a mark asks for it.
  bool has_calls = false;
};

/// All that a timeline draws, each with its time. Of each sort the older half is forgotten when there are too many.
class History {
 public:
  /// Both outlive it.
  History(const DiagramSpec& spec, const LessonPicture& picture);
  ~History();
  History(const History&) = delete;
  History& operator=(const History&) = delete;

  /// `shown`: the nodes that get a line. They are the same in each call.
  void observe(const Step& step, std::span<const NodeId> shown);

  /// Null for a node without a line.
  const Line* line(NodeId node) const;
  const Look& look(const Arrow& arrow) const { return looks_[arrow.look]; }
  const std::vector<Arrow>& arrows() const { return arrows_; }
  const std::vector<Bar>& bars() const { return bars_; }
  std::size_t first_bar() const { return first_bar_; }  ///< The number of bars().front().
  const std::vector<Stamp>& stamps() const { return stamps_; }
  const std::vector<Link>& links() const { return links_; }
  const std::vector<std::string>& values() const { return values_; }  ///< By hue.
  /// When the last mark until this moment began or ended.
  Time last_news(Time now) const { return news_.at_or(now, now); }
  /// Messages before this moment have been forgotten.
  Time kept_from() const { return kept_from_; }

 private:
  struct Lane {
    bool taken = false;
    std::optional<std::size_t> refused = {};  ///< A call whose next try belongs here.
    std::uint64_t operation = 0;
  };
  struct Watch {
    std::string text;
    std::optional<std::size_t> bar = {};
  };
  using CallKey = std::pair<NodeId, std::uint64_t>;

  // timeline_history.cpp
  void follow_hosts(const Step& step);
  void follow_cuts(const World& world);
  void follow_values(const Step& step);
  void take(const Step& step, RecordId id, const Record& record);
  void send(const Step& step, RecordId id, const Record& record);
  std::optional<lesson::ShownText> words_for(const Step& step, const Record& record, const Packet* packet) const;
  Arrow* arrow(RecordId id);
  Bar* bar(std::size_t number);
  std::size_t open_bar(Bar bar, std::uint64_t operation = 0);
  Bar* close_bar(std::size_t number, Time at, Outcome outcome);
  void add(Stamp stamp);
  void abandon(NodeId node, Time at);
  void follow_operation(const Step& step, RecordId id, const Record& record);
  void check_order(Time now);
  // timeline_marks.cpp
  Look look_of(lesson::ShownText text);
  Look filled(const Step& step, const LessonPicture::Text& text, const lesson::Scope& scope);
  const TimelineMark* mark_for(const Step& step, RecordId id, const Record& record, lesson::Scope& scope);
  void connect(const Step& step, const TimelineMark& mark, const lesson::Scope& scope, Tone tone, Link::End end);
  void stamp(const Step& step, const TimelineMark& mark, const lesson::Scope& scope);
  void watch(const Step& step, const TimelineMark& mark, NodeId node, Watch& last);
  void follow_marks(const Step& step);
  void send_call_part(const Step& step, const Packet& packet);
  void end_call(const Step& step, CallKey key, Outcome outcome);

  const LessonPicture& picture_;
  std::span<const TimelineMark> marks_;
  bool marks_judge_ = false;  ///< Then the marks say what went wrong, and the checkers keep quiet.
  std::vector<NodeId> shown_;
  std::vector<std::optional<Line>> lines_;  ///< By node.
  std::vector<std::vector<Lane>> lanes_;    ///< By node.
  std::vector<Arrow> arrows_;
  std::vector<Look> looks_{1};
  std::vector<Bar> bars_;
  std::size_t first_bar_ = 0;
  std::vector<Stamp> stamps_;
  std::vector<Link> links_;
  std::vector<std::string> values_;
  Time kept_from_{};
  std::size_t messages_kept_ = 0;
  Track<Time> news_;
  bool has_news_ = true;                                                ///< In this step.
  std::map<std::uint64_t, std::size_t> operations_;                     ///< Their bars.
  std::map<CallKey, std::size_t> calls_;                                ///< The bars of those that are open.
  std::map<std::uint64_t, std::pair<std::uint64_t, Outcome>> answers_;  ///< In flight, by record: the try and its end.
  std::map<std::string, Link::End> named_;
  std::vector<Watch> watches_;                   ///< By mark and line.
  std::unique_ptr<checkers::StoreWatch> order_;  ///< Null once it has found something, or has been given up.
};

}  // namespace netsplit::diagram::timeline
