#pragma once
#include <string_view>

#include "core/protocols/clocks/stamp.h"

// What a time store emits for its monitors.
namespace netsplit::clocks {

/// A replica has given a client's write its stamp.
struct WriteAccepted {
  static constexpr std::string_view kName = "clocks.write_accepted";
  Stamp stamp;
  void describe(Describer& d) const { d.number("write", as_number(stamp.number())); }
  bool operator==(const WriteAccepted&) const = default;
};

/// A client has been told that its write is done.
struct WriteConfirmed {
  static constexpr std::string_view kName = "clocks.write_confirmed";
  Stamp stamp;
  void describe(Describer& d) const { d.number("write", as_number(stamp.number())); }
  bool operator==(const WriteConfirmed&) const = default;
};

/// A replica has discarded a write in favour of another one.
struct WriteLost {
  static constexpr std::string_view kName = "clocks.write_lost";
  Stamp loser;
  Stamp winner;
  void describe(Describer& d) const { d.number("write", as_number(loser.number())); }
  bool operator==(const WriteLost&) const = default;
};

}  // namespace netsplit::clocks
