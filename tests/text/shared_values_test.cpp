// A patch of YAML with anchors, aliases and merges changes only what it names.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <catch2/catch_test_macros.hpp>

#include "core/base/rng.h"
#include "core/text/document.h"
#include "core/text/patch.h"
#include "core/text/yaml_anchors.h"
#include "tests/thorough.h"

namespace netsplit::shared_values_test {
namespace {

std::string edited(std::string_view document, const Edit& edit) {
  const auto text = patched_text(document, {edit});
  return std::holds_alternative<std::string>(text) ? std::get<std::string>(text) : "refused";
}

/// Few names, so that fields shadow each other and anchors are defined again.
class RandomYaml {
 public:
  explicit RandomYaml(Rng& rng) : rng_(rng) {}
  std::string document() { return map(0, "\n").substr(1) + '\n'; }

 private:
  /// `margin` is empty in flow style.
  std::string map(int depth, const std::string& margin) {
    std::string text;
    const auto begin = [&] { text += !margin.empty() ? margin : text.empty() ? "" : ", "; };
    if (!alias(true).empty() && rng_.below(2) == 0) {
      begin();
      text += rng_.below(3) == 0 ? fmt::format("<<: [{}, {}]", alias(true), alias(true)) : "<<: " + alias(true);
    }
    for (const char key : std::string_view(depth == 0 ? "abcdefg" : "abcd")) {
      if (depth > 0 && rng_.below(2) == 0 && (key != 'd' || !text.empty())) continue;
      begin();
      text += fmt::format("{}:{}", key, value(depth + 1, margin));
    }
    return margin.empty() ? " {" + text + '}' : text;
  }

  std::string list(int depth, const std::string& margin) {
    std::string text;
    for (std::uint64_t left = 1 + rng_.below(3); left > 0; --left)
      text += (!margin.empty() ? margin + '-' : text.empty() ? "" : ",") + value(depth + 1, margin);
    return margin.empty() ? " [" + text + ']' : text;
  }

  std::string value(int depth, const std::string& margin) {
    if (!alias(false).empty() && rng_.below(4) == 0) return ' ' + alias(false);
    const std::uint64_t kind = depth > 3 ? 0 : rng_.below(5);
    const std::string inner = margin.empty() || rng_.below(3) == 0 ? "" : margin + "  ";
    const std::string name = rng_.below(2) == 0 ? "" : fmt::format("n{}", rng_.below(6));
    // No value may repeat itself.
    std::erase_if(anchors_, [&](const Anchor& anchor) { return anchor.name == name; });
    const bool defines = !name.empty() && std::count(open_.begin(), open_.end(), name) == 0;
    open_.push_back(name);
    const std::string text = kind < 2    ? fmt::format(" {}", rng_.below(3))
                             : kind == 2 ? list(depth, inner)
                                         : map(depth, inner);
    open_.pop_back();
    if (defines) anchors_.push_back({name, kind > 2});
    return defines ? " &" + name + text : text;
  }

  /// Empty if there is no anchor.
  std::string alias(bool of_map) {
    std::vector<std::string> names;
    for (const Anchor& anchor : anchors_)
      if (anchor.is_map || !of_map) names.push_back(anchor.name);
    return names.empty() ? "" : '*' + names[static_cast<std::size_t>(rng_.below(names.size()))];
  }

  struct Anchor {
    std::string name;
    bool is_map = false;
  };
  Rng& rng_;
  std::vector<Anchor> anchors_;
  std::vector<std::string> open_;
};

Edit random_edit(const Datum& document, Rng& rng) {
  const Datum* at = &document;
  std::string place;
  bool is_entry = false;
  while (!at->items.empty() && (place.empty() || rng.below(4) > 0)) {
    const auto index = static_cast<std::size_t>(rng.below(at->items.size()));
    is_entry = at->is_list();
    place += pointer_step(is_entry ? std::to_string(index) : at->items[index].key);
    at = &at->items[index];
  }
  const Datum value =
      constant_datum(std::array{"7", "1", R"({"a": [7]})", "[]", "{}"}.at(static_cast<std::size_t>(rng.below(5))));
  const std::uint64_t kind = rng.below(4);
  if (kind == 0 && !place.empty()) return Edit::remove(place);
  if (kind == 1 && is_entry) return Edit::insert(place, value);
  if (kind == 2 && at->is_list()) return Edit::append(place, value);
  return Edit::set((kind == 2 || place.empty()) && at->is_map() ? place + "/z" : place, value);
}

}  // namespace

TEST_CASE("an edit of an anchored value leaves its aliases as they were", "[shared values]") {
  CHECK(edited("a: &n 1  # one\nb: *n  # two\n", Edit::set("/a", 2)) == "a: 2  # one\nb: 1  # two\n");
  CHECK(edited("a: &same\n  b: 1\nc: *same\n", Edit::set("/a/b", 2)) == "a: &same\n  b: 2\nc:\n  b: 1\n");
  CHECK(edited("a: {b: &l [1]}\nc: {d: *l}\n", Edit::remove("/a")) == "c: {d: [1]}\n");
  CHECK(edited("a: &n 1\nb: &m 2\nc: [*n, *m]\n", Edit::set("/a", 3)) == "a: 3\nb: &m 2\nc: [1, *m]\n");
}

TEST_CASE("a map that merges an edited one keeps its values", "[shared values]") {
  const std::string text = "a: &base\n  x: 1\n  z: 1\nb:\n  <<: *base\n  z: 3\n";
  CHECK(edited(text, Edit::set("/a/x", 2)) == "a: &base\n  x: 2\n  z: 1\nb:\n  <<: *base\n  x: 1\n  z: 3\n");
  CHECK(edited(text, Edit::set("/a/z", 2)) == "a: &base\n  x: 1\n  z: 2\nb:\n  <<: *base\n  z: 3\n");
  CHECK(edited(text, Edit::set("/a/w", 2)) == "a: &base\n  w: 2\n  x: 1\n  z: 1\nb:\n  x: 1\n  z: 3\n");
  CHECK(edited(text, Edit::remove("/b/x")) == "a: &base\n  x: 1\n  z: 1\nb:\n  z: 3\n");
  CHECK(edited(text, Edit::set("/b/x", 2)).ends_with("b:\n  <<: *base\n  x: 2\n  z: 3\n"));
}

TEST_CASE("a shared value that cannot be split is not changed", "[shared values]") {
  CHECK(edited("a: &n 1\nb: [c: *n]\n", Edit::set("/a", 2)) == "refused");
  CHECK(edited("a: &n 1\nb:\n  <<:\n    # why\n    c: *n\n", Edit::set("/a", 2)) == "refused");
  CHECK(edited("a: 1\n---\na: 1\n", Edit::set("/a", 2)) == "refused");
}

TEST_CASE("random patches of random YAML with shared values give what they give without sharing", "[shared values]") {
  std::size_t sharing = 0;
  const std::size_t cases = thorough(30'000, 2'000);
  for (std::uint64_t seed = 0; seed < cases; ++seed) {
    Rng rng{seed};
    const std::string text = RandomYaml(rng).document();
    const Document given = Document::yaml(text);
    INFO(text);
    REQUIRE(!given.error);
    Datum wanted = given.values.at(0);
    Patch patch;
    for (std::uint64_t left = 1 + rng.below(3); left > 0; --left)
      REQUIRE(apply_edit(wanted, patch.emplace_back(random_edit(wanted, rng))));
    INFO("wanted: " << json_of(wanted));
    const auto patched = patched_text(text, patch);
    REQUIRE(std::holds_alternative<std::string>(patched));
    INFO(std::get<std::string>(patched));
    REQUIRE(Document::yaml(std::get<std::string>(patched)).values == std::vector{wanted});
    if (may_share_values(text)) ++sharing;
  }
  CHECK(sharing > cases / 2);
}

TEST_CASE("one of a thousand nodes that share their config changes alone", "[shared values]") {
  std::string text = "nodes:\n- name: n0\n  config: &all {lease: 1s, size: 3}\n";
  for (int i = 1; i < 1000; ++i) text += fmt::format("- name: n{}\n  config: {{<<: *all}}\n", i);
  const Datum nodes = Document::yaml(edited(text, Edit::set("/nodes/0/config/lease", "2s"))).values.at(0)["nodes"];
  REQUIRE(nodes.items.size() == 1000);
  for (const Datum& node : nodes.items) CHECK(node.at("/config/lease").text == (node["name"] == "n0" ? "2s" : "1s"));
}

TEST_CASE("only an anchor with an alias shares a value", "[shared values]") {
  CHECK(may_share_values("a: &n 1\nb: *n"));
  CHECK_FALSE(may_share_values("a: &n 1\nb: ['*', 'x && y', '*.org']"));
  CHECK(may_share_values("b: *n", "a: &n 1\nb: *n\nc: 1"));
  CHECK_FALSE(may_share_values("c: 1", "a: &n 1\nb: *n\nc: 1"));
}

}  // namespace netsplit::shared_values_test
