#include "web/model/lesson/live_picture.h"

namespace netsplit {

void LivePicture::follow(const std::shared_ptr<const LessonPicture>& picture, const Scenario& scenario,
                         const Timeline& timeline, RunIndex::Edition edition) {
  constexpr std::size_t kMostMessages = 300;
  constexpr std::size_t kMostLines = 24;
  if (picture != picture_ || edition != edition_) {
    *this = {};
    picture_ = picture;
    edition_ = edition;
    if (picture) reader_.emplace(picture);
  }
  const World& world = timeline.world();
  const std::pair moment{world.now(), world.records()};
  if (!reader_ || (std::exchange(moment_, moment) == moment && up_to_date())) return;
  shown_ = reader_->read(scenario, timeline);
  lines_ = lesson::picture_lines(shown_, world);
  const auto before = std::exchange(contents_, {});
  const NodeNames names = names_in(world);
  world.for_each_packet([&](const Packet& packet) {
    if (contents_.size() == kMostMessages) return;
    const auto known = before.find(packet.id);
    const auto& content = contents_[packet.id] = known != before.end() ? known->second : reader_->content_of(packet);
    if (content && !content->text.empty() && lines_.size() < kMostLines)
      lines_.push_back(names(packet.from) + " → " + names(packet.to) + ": " + content->text);
  });
}

const lesson::ShownNode& LivePicture::of(NodeId node) const {
  static const lesson::ShownNode kPlain;
  const auto found = shown_.nodes.find(node);
  return found == shown_.nodes.end() ? kPlain : found->second;
}

const std::optional<lesson::ShownText>& LivePicture::content_of(RecordId packet) const {
  static const std::optional<lesson::ShownText> kUnnamed{lesson::ShownText{}};
  const auto found = contents_.find(packet);
  return found == contents_.end() ? kUnnamed : found->second;
}

}  // namespace netsplit
