#pragma once
#include <cstddef>
#include <cstdint>
#include <string>

namespace netsplit::request {

/// A system of one's own: one of the templates, by its name, or an empty stage.
struct NewSystem {
  std::string of;
};
/// The system itself is changed, as it is drawn (web/model/draw/drawing.h).
struct Draw {
  enum class What : std::uint8_t {
    begin,
    end,
    add,         ///< a part of the kind `text`, in touch with `part` if there is one
    remove,      ///< `part`
    rename,      ///< `part`, to `text`
    count,       ///< so many of `part`
    connect,     ///< `part` with the part `other`
    disconnect,  ///< the line `other` of `part`; so are those that follow
    timeout,     ///< `amount` in nanoseconds
    attempts,
    action,  ///< another kind of step: `text`, such as "read"
    title,
    write,  ///< all of its JSON text
  };
  static constexpr std::size_t kNone = static_cast<std::size_t>(-1);
  What what{};
  std::size_t part = kNone;
  std::size_t other = kNone;
  std::int64_t amount = 0;
  std::string text;
};
/// To where the script of the run does something for the first time.
struct ToFirstFault {};

}  // namespace netsplit::request
