#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace netsplit {

/// A value of a scenario that can be turned without writing any JSON: a number, a duration, a switch or one of some words.
struct Knob {
  enum class Kind : std::uint8_t { whole, duration, share, factor, bandwidth, bytes, flag, choice };

  std::string path;  ///< a JSON pointer, which is there or can be added
  std::string name;  ///< of the field: "attempts"
  std::string part;  ///< what it is a part of: "cpu", "call stock"; empty for the whole
  Kind kind = Kind::whole;
  std::int64_t value = 0;  ///< nanoseconds, parts per billion, bits a second, bytes, the number of a word
  std::int64_t at_least = 0;
  std::int64_t at_most = 0;
  std::vector<std::string> words;  ///< of a choice
  bool written = false;            ///< the scenario says so; else this is what holds without a word
  bool even = false;               ///< any value is as likely as another: a moment of the run, a seed
  std::string doc;                 ///< one plain sentence
};

/// The knobs of one thing.
struct KnobGroup {
  enum class Of : std::uint8_t { run, nodes, network, link, fault };
  Of of = Of::run;
  std::size_t first =
      0;  ///< the nodes of one entry, which are turned together; or the number of the link's rule, or of the fault
  std::size_t count = 0;
  std::string title;  ///< "api1..api3", "slow stock"
  std::vector<Knob> knobs;
  bool turns(std::size_t node) const { return of == Of::nodes && node >= first && node - first < count; }
};

/// All of them, from the declarations that the loader reads a scenario by. Nothing for a text that is no scenario.
std::vector<KnobGroup> knobs_of(std::string_view text);

}  // namespace netsplit
