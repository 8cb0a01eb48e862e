#include "core/protocols/json_message.h"

#include <fmt/format.h>

#include <array>
#include <atomic>
#include <memory>
#include <utility>

#include "core/text/json_text.h"
#include "core/text/json_tree.h"
#include "core/text/plain_text.h"
#include "core/text/words.h"

namespace netsplit {
namespace {

struct InternedType {
  std::string name;
  ValueType type;
  InternedType(std::string text, const ValueType& like)
      : name(std::move(text)), type{Label{name}, like.size,     like.destroy,    like.equal,
                                    like.hash,   like.describe, like.wire_bytes, like.tampered} {}
};

template <class Visit>
void for_each_body_field(const JsonMessage& message, Visit visit) {
  const auto parsed = JsonTree::parse(message.body);
  if (const auto* tree = std::get_if<JsonTree>(&parsed)) tree->root().for_each(visit);
}

}  // namespace

const ValueType& json_message_type(std::string_view name) {
  constexpr std::size_t kMostTypes = 30'000;
  static std::array<std::atomic<const InternedType*>, 1 << 16> table{};
  static std::atomic<std::size_t> count{0};
  const std::string label = one_line(name, 40);
  for (auto at = static_cast<std::size_t>(fnv1a(label));; ++at) {
    auto& slot = table[at % table.size()];
    const InternedType* found = slot.load();
    if (!found) {
      if (count >= kMostTypes) return value_type<JsonMessage>();
      auto fresh = std::make_unique<InternedType>(label, value_type<JsonMessage>());
      if (slot.compare_exchange_strong(found, fresh.get())) {
        ++count;
        return fresh.release()->type;
      }
    }
    if (found->name == label) return found->type;
  }
}

void JsonMessage::describe(Describer& d) const {
  constexpr int kMostFields = 24;
  int fields = 0;
  for_each_body_field(*this, [&](Json field) {
    if (field.key() != "type" && ++fields <= kMostFields)
      d.text(one_line(field.key(), 40), one_line(std::move(JsonText().put({}, field)).take(), 300));
  });
  if (site.at.line != 0) d.text("sent by", site_text(site));
}

std::string site_text(const script::CallSite& site) {
  if (site.at.line == 0) return {};
  std::string text = fmt::format("{}:{}", one_line(site.at.file, 80), site.at.line);
  for (const std::uint32_t caller : site.callers)
    if (caller != 0) text += fmt::format(", from line {}", caller);
  return text;
}

std::string payload_text(const JsonMessage& message) {
  JsonText json;
  json.object();
  for_each_body_field(message, [&](Json field) {
    if (!field.key().empty() && !is_one_of(field.key(), "type msg_id in_reply_to")) json.put(field.key(), field);
  });
  const std::string text = std::move(json.end()).take();
  return text == "{}" ? "" : one_line(text, 110);
}

}  // namespace netsplit
