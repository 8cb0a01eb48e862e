#pragma once
#include <fmt/format.h>

#include <functional>
#include <string>
#include <string_view>
#include <type_traits>

#include "core/text/plain_text.h"

// All that the program says goes through here. Text that came from a file or a link cannot steer a terminal or pass for a line of
// the program's own, and what could not be written is never taken for said.
namespace netsplit::cli {

/// Thrown when standard output takes no more: the disk is full, or whoever read it is gone.
struct CannotWrite {
  int error = 0;  ///< errno
};

bool is_terminal(int descriptor);
/// Somebody reads standard output as it comes.
bool to_terminal();

/// Writes data, such as JSON, as it is; to a terminal without what would steer it.
void print(std::string_view text);

namespace detail {
template <class T>
using Said = std::conditional_t<std::is_convertible_v<const T&, std::string_view>, std::string, T>;
template <class T>
Said<T> said(const T& part) {
  if constexpr (std::is_convertible_v<const T&, std::string_view>)
    return one_line(std::string_view(part), std::string_view::npos);
  else
    return part;
}
}  // namespace detail

/// Writes what the format says; each text among the parts stays in its line.
template <class... T>
void say(fmt::format_string<detail::Said<T>...> format, const T&... parts) {
  print(printable(fmt::format(format, detail::said(parts)...)));
}
/// Writes lines that were put together elsewhere, of parts that are one line each.
void say_lines(std::string_view lines);
/// Writes `lead` and the text. At a terminal, the text is wrapped to its width and indented like its first line.
void say_wrapped(std::string_view lead, std::string_view text);

/// Writes lines to standard error, where there is one, without what would steer a terminal.
void complain(std::string_view lines);
/// Writes the program's own control characters there.
void steer_terminal(std::string_view text);

/// Runs the program's work and returns its exit status. That is kBadInput, with one line, if the output could not be written or the
/// memory ran out. If the reader closed the pipe, as `head` does, there is no line.
int guarded(const std::function<int()>& work);

}  // namespace netsplit::cli
