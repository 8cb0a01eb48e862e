#include "core/protocols/kubernetes/messages.h"

#include <array>

namespace netsplit::kubernetes {
namespace {

void describe_filter(const Filter& filter, Describer& d) {
  std::string kinds;
  for (std::size_t i = 0; i < kKinds; ++i)
    if (filter.kinds >> i & 1) kinds.append(kinds.empty() ? "" : " ").append(names_of(static_cast<Kind>(i)).resource);
  d.text("of", filter.kinds == kAllKinds ? "everything" : kinds);
  if (!filter.node.empty()) d.text("on node", filter.node);
}

}  // namespace

std::string_view name_of(Status status) {
  static constexpr std::array<std::string_view, 10> kStatusNames{
      "OK",        "NotFound",        "AlreadyExists", "Conflict",           "Invalid",
      "Forbidden", "TooManyRequests", "InternalError", "ServiceUnavailable", "Timeout"};
  return kStatusNames[static_cast<std::size_t>(status)];
}

Request request_for(Verb verb, Key key) { return {verb, Ref(Object{.key = std::move(key)})}; }

Request patch(Verb verb, Object object) {
  object.revision = 0;
  return {verb, Ref(std::move(object))};
}

void Request::describe(Describer& d) const {
  static constexpr std::array<std::string_view, 9> kVerbs{"get",   "create", "apply", "update", "update status",
                                                          "scale", "delete", "bind",  "evict"};
  d.text("verb", kVerbs[static_cast<std::size_t>(verb)]);
  d.text("object", object->key.text());
  if (verb == Verb::bind) d.text("node", object->node);
  if (verb == Verb::scale) d.number("replicas", object->replicas);
  if (object->revision != 0) d.number("if at revision", object->revision);
}

std::uint32_t Request::wire_bytes() const {
  return verb >= Verb::create && verb <= Verb::update_status ? 100 + bytes_of(*object) : 100;
}

void Response::describe(Describer& d) const {
  d.text("status", name_of(status), status == Status::ok ? Tone::good : Tone::bad);
  if (object) d.text("object", object->key.text());
  if (revision != 0) d.number("revision", revision);
  if (!message.empty()) d.text("message", message);
}

bool Filter::passes(const Object& object) const {
  if ((kinds & bit(object.key.kind)) == 0) return false;
  if (node.empty()) return true;
  return object.key.kind == Kind::pod ? object.node == node : object.key.kind != Kind::node || object.key.name == node;
}

void List::describe(Describer& d) const {
  describe_filter(filter, d);
  if (consistent)
    d.flag("consistent", true);
  else
    d.number("not older than", not_older_than);
}

void Listed::describe(Describer& d) const {
  d.text("status", name_of(status), status == Status::ok ? Tone::good : Tone::bad);
  d.number("objects", as_number(objects.size()));
  d.number("revision", revision);
}

std::uint32_t Listed::wire_bytes() const {
  std::uint32_t bytes = 100;
  for (const Ref& object : objects) bytes += bytes_of(*object);
  return bytes;
}

void Watch::describe(Describer& d) const {
  describe_filter(filter, d);
  d.number("after revision", after);
}

void WatchEvents::describe(Describer& d) const {
  if (end != End::none) return d.text("ended", end == End::gone ? "410 Gone" : "closed", Tone::bad);
  d.text("event", changes.empty()     ? "BOOKMARK"
                  : !changes[0].after ? "DELETED"
                  : changes[0].before ? "MODIFIED"
                                      : "ADDED");
  if (!changes.empty()) d.text("object", changes[0].object().key.text());
  if (changes.size() > 1) d.number("further events", as_number(changes.size() - 1));
  d.number("revision", revision);
}

std::uint32_t WatchEvents::wire_bytes() const {
  std::uint32_t bytes = 50;
  for (const Change& change : changes) bytes += bytes_of(change.object());
  return bytes;
}

}  // namespace netsplit::kubernetes
