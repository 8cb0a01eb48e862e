#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "core/scenario/teaching/lesson_picture.h"

namespace netsplit {

/// One thing that a chart follows over time.
struct ChartSeries {
  enum class Form : std::uint8_t {
    curve,   ///< The value, or else the rate of the records.
    rate,    ///< How fast the value, or else the count of the records, grows.
    total,   ///< The count of the records so far.
    held,    ///< How long the condition has held without a break.
    limit,   ///< The value, as a dashed line.
    band,    ///< Shading while the condition holds.
    faults,  ///< Shading while the node, or any node, is down, frozen, slowed or cut off.
    marks,   ///< One mark for each record.
  };
  Form form = Form::curve;
  LessonPicture::Entry entry = {};  ///< Also its label, its tone, its condition and the node whose fields it reads.
  std::string value = {};           ///< An expression. With one, records do not count.
  std::string row = {};             ///< Series with the same row share a scale.
  std::string top = {};             ///< The least that the scale of its row reaches: a number or a duration.
  std::string icon = {};            ///< Of its marks.
  std::int64_t hue = 0;             ///< From 1. With 0, it goes by the tone or by the order.
};

/// The options of a chart, and of the form of a timeline that draws spans.
struct ChartSpec {
  static constexpr std::size_t kMostSeries = 12;
  std::string title = {};
  std::vector<ChartSeries> series = {};  ///< Empty: the requests that were served and that failed, and the faults.
  Duration window{};                     ///< Over which a rate is averaged. 0: a share of the time axis.
  Duration longest{};                    ///< The least that the axis of a histogram or of spans covers.
  bool histogram = false;
  bool spans = false;
  bool logs = false;
  /// As on a card: a record counts only for the first series that it fits, and a rate is by the window and not by the second.
  bool is_card = false;
};

}  // namespace netsplit
