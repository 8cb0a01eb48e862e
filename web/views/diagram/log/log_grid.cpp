#include "web/views/diagram/log/log_grid.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>

namespace netsplit::diagram::logs {
namespace {

constexpr float kFooter = 20;
constexpr float kClientLine = 22;
constexpr float kLeastRow = 15;
constexpr float kBandName = 14;
constexpr float kBandGap = 4;
constexpr float kShortLog = 16;

/// So many columns, up to the limit. What lies too far back is given up, and the columns widen again.
double within(double back, double limit) { return std::min(back, limit - 2 * (back - limit)); }

class Layout {
 public:
  Layout(const Subject& subject, const Moment& moment, const Canvas& canvas)
      : subject_(subject), moment_(moment), canvas_(canvas), room_(canvas.room()) {}

  Grid make(const LogHistory& history, const LogTraffic& traffic) {
    choose(history, traffic);
    if (grid_.blocks.empty()) return {};
    grid_.has_column = !canvas_.is_narrow() && !grid_.clients.empty();
    grid_.has_list = canvas_.is_narrow() && is_default(subject_) && room_.size().y >= 320;
    if (grid_.has_list) keep_clients(room_.size().y * 0.35f / kClientLine);
    const std::size_t lines = grid_.has_list ? grid_.clients.size() : grid_.has_column || grid_.clients.empty() ? 0 : 1;
    top_ = room_.min.y + kClientLine * static_cast<float>(lines);
    if (is_default(subject_)) grid_.usual_group = usual_group();
    thin_out();
    const bool all_plain =
        std::all_of(grid_.blocks.begin(), grid_.blocks.end(), [](const Block& block) { return block.is_plain; });
    const float labels = canvas_.is_narrow()              ? 118.0f
                         : all_plain || row_height() < 32 ? 132.0f
                         : is_large()                     ? 188.0f
                                                          : 172.0f;
    for (const Block& block : grid_.blocks)
      for (const Row& each : block.rows)
        if (each.copy->snapshot.at_or(moment_.now, 0) > 0) grid_.snapshots = canvas_.is_narrow() ? 48 : 64;
    grid_.left = room_.min.x + std::min(labels, room_.size().x / 2) + grid_.snapshots;
    const float row = place_rows(all_plain);
    place_clients();
    const float tallest = canvas_.is_narrow() ? 34.0f : is_wide() ? 64.0f : is_large() && !all_plain ? 56.0f : 46.0f;
    const float height = std::min(tallest, row - std::clamp(row / 4 - 2, 3.0f, 12.0f));
    const float gap = is_wide() && height >= 40 ? 9 : 5;
    const float plain_pitch = height > 46 ? 52.0f : is_large() ? 34.0f : 28.0f;
    place_columns(all_plain ? plain_pitch : std::max(height + 2 * gap - 6, 22.0f), !all_plain && height < 28);
    grid_.cell = {grid_.pitch - std::clamp(grid_.pitch / 8, 1.0f, gap), height};
    return std::move(grid_);
  }

 private:
  bool is_large() const { return room_.size().x >= 680 && room_.size().y >= 320; }
  /// As in the workbench, where more room should give larger cells and not more of them.
  bool is_wide() const { return is_large() && room_.size().x >= 1040; }

  void keep_clients(float count) {
    const std::size_t kept = std::min(grid_.clients.size(), static_cast<std::size_t>(std::max(1.0f, count)));
    grid_.left_out += grid_.clients.size() - kept;
    grid_.clients.resize(kept);
  }

  std::optional<std::string> usual_group() const {
    std::string group;
    for (const Block& block : grid_.blocks)
      for (const Row& row : block.rows) {
        const double first = row.copy->end.at_or(moment_.now, 0) - static_cast<double>(kShortLog);
        for (const LogHistory::Cell& cell : row.copy->recent(moment_.now)) {
          const std::string& own = cell.entry.short_group;
          if (own.empty() || static_cast<double>(cell.entry.position) < first) continue;
          if (!group.empty() && own != group) return std::nullopt;
          group = own;
        }
      }
    return group;
  }

  void complete(Block& block, const LogTraffic& traffic) const {
    const LogHistory::Log& log = *block.log;
    block.is_plain = block.rows.size() == 1 && !log.name.empty();
    for (const LogTraffic::Group& group : traffic.groups())
      if (group.log == log.name && group.since <= moment_.now && subject_.shows("readers") && block.groups.size() < 3)
        block.groups.push_back(&group);
    for (const LogHistory::Loss& loss : log.losses)
      if (loss.at <= moment_.now && moment_.now < loss.until && !moment_.withholds && subject_.shows("losses"))
        block.losses.push_back(&loss);
  }

  void choose(const LogHistory& history, const LogTraffic& traffic) {
    constexpr std::size_t kMostRowsOfLog = 48;
    std::vector<Block>& blocks = grid_.blocks;
    for (const NodeId node : subject_.nodes(moment_.world())) {
      if (moment_.world().state(node) == HostState::absent) continue;
      bool has_row = false;
      for (const LogHistory::Log& log : history.logs())
        for (const LogHistory::Copy& copy : log.copies) {
          if (copy.node != node || copy.since > moment_.now || copy.is_sender || !subject_.includes(log.name)) continue;
          auto block = std::find_if(blocks.begin(), blocks.end(), [&](const Block& b) { return b.log == &log; });
          if (block == blocks.end()) block = blocks.insert(block, Block{&log});
          if (block->rows.size() < kMostRowsOfLog)
            block->rows.push_back({&copy});
          else
            ++grid_.left_out;
          has_row = true;
        }
      if (!has_row) grid_.clients.push_back({node});
    }
    for (Block& block : blocks) complete(block, traffic);
  }

  /// The zone, or else the region.
  const std::string& place_of(NodeId node) const {
    const HostSpec& host = moment_.world().host(node);
    const std::vector<Row>& rows = grid_.blocks.front().rows;
    const bool one_region = std::all_of(rows.begin(), rows.end(), [&](const Row& row) {
      return moment_.world().host(row.copy->node).region == moment_.world().host(rows.front().copy->node).region;
    });
    return one_region ? host.zone : host.region;
  }

  /// 0 unless the copies of the only log stand in several places.
  float count_bands() const {
    const std::vector<Row>& rows = grid_.blocks.front().rows;
    float changes = 0;
    for (std::size_t i = 1; grid_.blocks.size() == 1 && i < rows.size(); ++i)
      if (place_of(rows[i].copy->node) != place_of(rows[i - 1].copy->node)) ++changes;
    return changes > 0 ? changes + 1 : 0;
  }

  static float above(const Block& block) {
    return !block.is_plain || block.log->kind == LogHistory::Kind::jobs ? kTextLine - 2 : 0;
  }
  static float below(const Block& block) {
    const bool has_notes = block.log->kind >= LogHistory::Kind::jobs;
    return kTextLine * static_cast<float>(block.groups.size() + (has_notes ? 1 : 0));
  }
  /// In rows. The tray opens as its first entry falls in.
  float tray_of(const Block& block) const {
    return block.losses.empty() ? 0 : 0.8f * moment_.progress(block.losses.front()->at);
  }

  float row_height() const {
    float rows = 0;
    float free = room_.max.y - top_ - kFooter - count_bands() * (kBandGap + (grid_.names_bands ? kBandName : 0));
    for (const Block& block : grid_.blocks) {
      rows += static_cast<float>(block.rows.size()) + tray_of(block);
      free -= above(block) + below(block);
    }
    return free / rows;
  }

  /// Where there are too many rows, each log keeps only its leader's. Then the last ones go, empty logs first.
  void thin_out() {
    std::vector<Block>& blocks = grid_.blocks;
    if (blocks.size() > 1 && row_height() < kLeastRow + 5)
      for (Block& block : blocks) {
        const auto leader = std::find_if(block.rows.begin(), block.rows.end(),
                                         [&](const Row& row) { return row.copy->part.at_or(moment_.now, {}).leads; });
        block.rows = {leader == block.rows.end() ? block.rows.front() : *leader};
        block.is_plain = !block.log->name.empty();
      }
    while (row_height() < kLeastRow && (blocks.size() > 1 || blocks.front().rows.size() > 1)) {
      const auto empty = std::find_if(blocks.rbegin(), blocks.rend(), [&](const Block& block) {
        return block.rows.front().copy->end.at_or(moment_.now, 0) == 0;
      });
      const auto last = std::prev(empty == blocks.rend() ? blocks.end() : empty.base());
      last->rows.pop_back();
      ++grid_.left_out;
      if (last->rows.empty()) blocks.erase(last);
    }
    grid_.names_bands = true;
    grid_.names_bands = row_height() >= kLeastRow + 5;
  }

  /// Puts the row that begins at `y` into its band, and returns where it begins then.
  float join_band(NodeId node, float y, float row) {
    if (grid_.bands.empty() || grid_.bands.back().name != place_of(node)) {
      grid_.bands.push_back({place_of(node), {{room_.min.x, y + kBandGap}, {room_.max.x, y}}, node});
      y += kBandGap + (grid_.names_bands ? kBandName : 0);
    }
    grid_.bands.back().box.max.y = y + row;
    return y;
  }

  /// Returns the height of a row.
  float place_rows(bool all_plain) {
    const bool banded = count_bands() > 0;
    const float row = std::clamp(row_height(), 8.0f, all_plain && !is_wide() ? 56.0f : is_large() ? 96.0f : 76.0f);
    float rows = 0;
    for (const Block& block : grid_.blocks) rows += static_cast<float>(block.rows.size()) + tray_of(block);
    float spare = std::max(0.0f, (row_height() - row) * rows);
    const auto gaps = static_cast<float>(grid_.blocks.size() - 1);
    const float gap = std::min(is_large() ? 64.0f : 40.0f, spare / (gaps + 1));
    spare -= gap * gaps;
    float y = top_ + spare / 2 - gap;
    // The strip left of the labels is for messages between the copies.
    const float label_left = room_.min.x + (all_plain ? 0 : canvas_.is_narrow() ? 8.0f : 20.0f);
    for (Block& block : grid_.blocks) {
      block.top = y += gap;
      y += above(block);
      for (Row& each : block.rows) {
        if (banded) y = join_band(each.copy->node, y, row);
        each.y = std::round(y + row / 2);
        const float half = std::min(block.is_plain ? 20.0f : row, row / 2 - 1);
        each.label = {{label_left, each.y - half}, {grid_.left - grid_.snapshots - 4, each.y + half}};
        y += row;
      }
      y += below(block);
      block.tray = y + row * 0.4f - (block.groups.empty() ? below(block) : 0);
      y += row * tray_of(block);
    }
    grid_.footer = {{label_left, y}, {room_.max.x, y + kFooter}};
    return row;
  }

  /// Spreads the clients that `fits` over the height from `top` to `bottom`.
  template <class Fits>
  void stack_clients(float top, float bottom, float width, const Fits& fits) {
    const auto count = static_cast<float>(std::count_if(grid_.clients.begin(), grid_.clients.end(), fits));
    const float slot = (bottom - top) / std::max(1.0f, count);
    float y = top + slot / 2;
    for (Grid::Client& client : grid_.clients)
      if (fits(client))
        client.box = box_around({room_.max.x - width / 2 - 3, std::round(std::exchange(y, y + slot))},
                                {width, std::min(40.0f, slot - 5)});
  }

  void place_clients() {
    constexpr float kLeastClient = 23;
    std::vector<Grid::Client>& clients = grid_.clients;
    grid_.right = room_.max.x - 3;
    if (!grid_.has_column) return;
    const float needed = std::min(room_.size().y, 46 * static_cast<float>(clients.size()));
    const float bottom = std::max(grid_.footer.min.y, room_.min.y + needed - kFooter);
    const float top = std::clamp(bottom - needed, room_.min.y, grid_.blocks.front().top + above(grid_.blocks.front()));
    keep_clients((bottom - top) / kLeastClient);
    const bool is_small = clients.size() == 1 && !grid_.blocks.front().is_plain && !is_default(subject_) &&
                          moment_.live.of(clients.front().node).captions.empty();
    const float width = is_wide() ? 140 : is_small ? 68 : 98;
    grid_.right -= width + (is_wide() ? 72.0f : clients.size() == 1 ? 24.0f : 46.0f);
    stack_clients(top, bottom, width, [](const Grid::Client&) { return true; });
    // They stand in their own zones, if all of them find room there.
    const std::vector<Grid::Client> spread = clients;
    for (Grid::Client& client : clients) client.box = {};
    for (const Grid::Band& band : grid_.bands)
      stack_clients(band.box.min.y, band.box.max.y, width,
                    [&](const Grid::Client& client) { return place_of(client.node) == band.name; });
    if (std::any_of(clients.begin(), clients.end(), [](const auto& client) { return client.box.size().y < 30; })) {
      clients = spread;
      for (Grid::Band& band : grid_.bands) band.box.max.x = grid_.right + 3;
    }
  }

  /// How many columns before its end a block has to show: as far back as its readers, its losses, its open jobs and, within
  /// limits, its slowest copy.
  double columns_wanted(const Block& block, double for_copies) const {
    constexpr double kContext = 3;
    constexpr double kForLosses = 48;
    const double end = moment_.sliding(block.log->end);
    double wanted = 0;
    for (const Row& row : block.rows)
      wanted = std::max(wanted, within(end - moment_.sliding(row.copy->end) + kContext, for_copies));
    for (const LogTraffic::Group* group : block.groups) {
      if (const facts::LogAssignment* assignment = group->assignment.at(moment_.now); assignment && assignment->saved)
        wanted = std::max(wanted, end - static_cast<double>(*assignment->saved) + 1);
      for (const auto& item : group->readers)
        if (item.second.reads.at_or(moment_.now, false))
          wanted = std::max(wanted, end - moment_.sliding(item.second.next) + kContext);
    }
    for (const LogHistory::Loss& loss : block.log->losses)
      wanted = std::max(wanted, within(end - static_cast<double>(loss.entry.position) + kContext, kForLosses) *
                                    static_cast<double>(moment_.progress(loss.at)));
    return block.log->kind >= LogHistory::Kind::table ? std::max(wanted, for_copies) : wanted;
  }

  static double origin_of(const Block& block) {
    std::uint64_t origin = std::numeric_limits<std::uint64_t>::max();
    for (const Row& row : block.rows) origin = std::min(origin, row.copy->origin);
    return static_cast<double>(origin);
  }

  /// Of the texts of the first few entries. A longer log has no room for wide cells.
  float widest_text() const {
    constexpr std::size_t kFew = 10;
    float widest = 0;
    for (const Block& block : grid_.blocks)
      for (const Row& row : block.rows)
        for (std::size_t i = 0; i < std::min(kFew, row.copy->cells.size()); ++i)
          if (const LogHistory::Cell& cell = row.copy->cells[i]; cell.added <= moment_.now)
            widest = std::max(widest, canvas_.width_of(moment_.worded(cell.entry.text), {0, 14, true}) *
                                          moment_.progress(cell.added));
    return widest;
  }

  /// `as_bars`: the rows are too low for their texts to matter, so the lengths of all copies are shown.
  void place_columns(float usual_pitch, bool as_bars) {
    constexpr float kPitchWithText = 28;
    constexpr float kLeastPitch = 7;
    constexpr float kPitchWithTerm = 14;
    const float width = grid_.right - grid_.left;
    const float widest = widest_text();
    const float wide_pitch =
        std::clamp(widest + (widest > 20 && usual_pitch < 36 ? 24.0f : 14.0f), usual_pitch, 120.0f);
    double longest = 0;
    double columns = 2;
    for (const Block& block : grid_.blocks) {
      const double length = moment_.sliding(block.log->end) - origin_of(block);
      const double wanted = columns_wanted(block, width / (as_bars ? kLeastPitch : kPitchWithText) - 1);
      const double spare = block.log->kind >= LogHistory::Kind::table ? 0 : 1;
      longest = std::max(longest, length + spare);
      columns = std::max(columns, spare + std::min(length, wanted));
    }
    columns = std::max(columns, std::clamp<double>(longest, std::floor(width / std::max(usual_pitch, wide_pitch)),
                                                   std::floor(width / usual_pitch)));
    if (!grid_.usual_group) columns = std::max(columns, within(longest, std::min(kShortLog, width / kPitchWithTerm)));
    columns = std::min<double>(columns, std::clamp<float>(width / kLeastPitch, 2, facts::LogCopy::kMostEntries));
    grid_.pitch = width / static_cast<float>(columns);
    for (Block& block : grid_.blocks) {
      const double spare = block.log->kind >= LogHistory::Kind::table ? 0 : 1;
      block.first = std::max(origin_of(block), moment_.sliding(block.log->end) + spare - columns);
      const float end = std::max(grid_.left + grid_.pitch, grid_.x(block, moment_.sliding(block.log->end) + 1));
      block.right = is_default(subject_) ? std::min(grid_.right, end) : grid_.right;
    }
  }

  const Subject& subject_;
  const Moment& moment_;
  const Canvas& canvas_;
  const Box room_;
  float top_ = 0;  ///< Under the line of clients.
  Grid grid_;
};

}  // namespace

Grid lay_out(const LogHistory& history, const LogTraffic& traffic, const Subject& subject, const Moment& moment,
             const Canvas& canvas) {
  return Layout(subject, moment, canvas).make(history, traffic);
}

}  // namespace netsplit::diagram::logs
