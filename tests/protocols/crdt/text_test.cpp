// The text that several people type in: what one of them sees is what they typed, and words that were typed at one place at the
// same time stay whole.
#include "core/protocols/crdt/text.h"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <vector>

#include "core/base/rng.h"

namespace netsplit::crdt::text_test {
namespace {

struct Typist {
  NodeId self;
  Text text;
  std::uint64_t updates = 0;
  Text::Delta insert(const std::string& what, std::int64_t at = kAtTheEnd) {
    return text.edit({Edit::Do::insert, "", what, 1, at}, {{self, ++updates}, {}});
  }
  Text::Delta erase(std::int64_t at, std::int64_t count) {
    return text.edit({Edit::Do::erase, "", "", count, at}, {{self, ++updates}, {}});
  }
};

TEST_CASE("whoever types alone sees what a plain string would show", "[property]") {
  Rng rng = Rng::stream(1, "typing");
  Typist one{node_id(0), {}};
  std::string plain;
  for (int i = 0; i < 3000; ++i) {
    const std::size_t at = rng.below(plain.size() + 1);
    if (rng.below(4) == 0) {
      const std::size_t count = 1 + rng.below(5);
      one.erase(static_cast<std::int64_t>(at), static_cast<std::int64_t>(count));
      plain.erase(at, count);
    } else {
      const std::string word(1 + rng.below(6), static_cast<char>('a' + i % 26));
      one.insert(word, static_cast<std::int64_t>(at));
      plain.insert(at, word);
    }
    if (i % 100 == 0) REQUIRE(one.text.text() == plain);
  }
  CHECK(one.text.text() == plain);
  CHECK(one.text.length() == plain.size());
}

TEST_CASE("a character of a long text takes about 30 bytes of memory") {
  Rng rng = Rng::stream(1, "long text");
  Typist one{node_id(0), {}};
  while (one.text.length() < 20'000) {
    const auto at = static_cast<std::int64_t>(rng.below(one.text.length() + 1));
    for (std::int64_t i = 0; i < 30; ++i) one.insert("e", at + i);
  }
  const double bytes = static_cast<double>(one.text.footprint()) / static_cast<double>(one.text.length());
  CHECK((bytes > 24 && bytes < 36));
}

TEST_CASE("words typed at one place at the same time stay whole, forwards and backwards") {
  for (const bool backwards : {false, true}) {
    Typist anna{node_id(0), {}};
    Typist ben{node_id(1), {}};
    ben.text.merge(anna.insert("<>"));
    const auto type = [&](Typist& who, std::string word) {
      Text::Delta all;
      if (backwards) std::reverse(word.begin(), word.end());
      for (std::size_t i = 0; i < word.size(); ++i)
        all.merge(who.insert(word.substr(i, 1), backwards ? 1 : 1 + static_cast<std::int64_t>(i)));
      return all;
    };
    const Text::Delta hers = type(anna, "milk ");
    const Text::Delta his = type(ben, "bread ");
    anna.text.merge(his);
    ben.text.merge(hers);
    CHECK(anna.text == ben.text);
    CHECK(anna.text.text() == "<milk bread >");
  }
}

TEST_CASE("what was erased stays away, and what others typed beside it stays") {
  Typist anna{node_id(0), {}};
  Typist ben{node_id(1), {}};
  ben.text.merge(anna.insert("Grüße an alle"));
  const Text::Delta hers = anna.erase(5, 8);
  const Text::Delta his = ben.insert(" und Küsse", 5);
  anna.text.merge(his);
  ben.text.merge(hers);
  CHECK(anna.text.text() == "Grüße und Küsse");
  CHECK(anna.text == ben.text);
  CHECK(anna.text.size().tombstones == 8);
  Text third;
  third.merge(ben.text);
  CHECK(third == anna.text);
}

TEST_CASE("three people who type anywhere end with one text, also over many chunks", "[property]") {
  for (std::uint64_t seed = 1; seed <= 5; ++seed) {
    INFO("seed " << seed);
    Rng rng = Rng::stream(seed, "three typists");
    std::vector<Typist> people{{node_id(0), {}}, {node_id(1), {}}, {node_id(2), {}}};
    for (int round = 0; round < 40; ++round) {
      std::vector<Text::Delta> told(people.size());
      for (std::size_t who = 0; who < people.size(); ++who)
        for (std::uint64_t i = rng.below(20); i-- > 0;) {
          const std::uint64_t anywhere = rng.below(people[who].text.length() + 1);
          const auto at = static_cast<std::int64_t>(rng.below(3) == 0 ? 0 : anywhere);  // often at the same place
          const std::string word(1 + rng.below(4), static_cast<char>('a' + rng.below(26)));
          told[who].merge(rng.below(5) == 0 ? people[who].erase(at, 2) : people[who].insert(word, at));
        }
      for (std::size_t who = 0; who < people.size(); ++who)
        for (std::size_t other = people.size(); other-- > 0;)
          if (other != who) people[who].text.merge(told[other]);
      REQUIRE(people[0].text == people[1].text);
      REQUIRE(people[0].text == people[2].text);
    }
    CHECK(people[0].text.length() > 1000);
  }
}

TEST_CASE("long texts that merge by state become what merging each edit makes of them", "[property]") {
  Rng rng = Rng::stream(2, "typing");
  std::vector<Typist> typists{{node_id(0), {}}, {node_id(1), {}}, {node_id(2), {}}};
  Text by_edits;
  std::vector<std::pair<Text, std::string>> images;
  for (int i = 0; i < 1500; ++i) {
    Typist& one = typists[rng.below(3)];
    const auto at = static_cast<std::int64_t>(rng.below(5) == 0 ? 0 : rng.below(one.text.length() + 1));
    by_edits.merge(rng.below(3) == 0 ? one.erase(at, 3) : one.insert(i % 2 == 0 ? "caf\xc3\xa9" : "bread", at));
    if (rng.below(4) == 0) one.text.merge(Text(typists[rng.below(3)].text));
    REQUIRE((one.text.fingerprint() == 0) == (one.text.length() == 0));
    if (i % 250 == 0) images.emplace_back(one.text, one.text.text());
  }
  Text by_states;
  for (const Typist& one : typists) by_states.merge(one.text);
  CHECK(by_states == by_edits);
  CHECK(by_states.fingerprint() == by_edits.fingerprint());
  for (const auto& [image, shown] : images) {
    CHECK(image.text() == shown);
    CHECK(image.size().content == shown.size());
    Typist copyist{node_id(7), {}};
    copyist.insert(shown);
    CHECK(copyist.text.fingerprint() == image.fingerprint());
  }
}

TEST_CASE("texts with the same characters in another order have other fingerprints") {
  Typist one{node_id(0), {}};
  Typist other{node_id(0), {}};
  one.insert("listen");
  other.insert("silent");
  CHECK(one.text.fingerprint() != other.text.fingerprint());
}

}  // namespace
}  // namespace netsplit::crdt::text_test
