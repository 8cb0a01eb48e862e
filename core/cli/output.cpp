#include "core/cli/output.h"

#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <new>

#include "core/cli/files.h"
#include "core/cli/program.h"
#include "core/text/credentials.h"

#ifdef __EMSCRIPTEN__
extern "C" int node_isatty(int descriptor);  // In web/toolchain/node_library.js.
#endif

namespace netsplit::cli {
namespace {

void write(std::string_view text) {
  errno = 0;
  if (std::fwrite(text.data(), 1, text.size(), stdout) != text.size()) throw CannotWrite{errno};
}

/// A write that failed in a flush or in a library leaves no error number. On a pipe it can only have been this.
bool reader_is_gone(const CannotWrite& failed) {
  struct stat output {};
  return failed.error == EPIPE || (failed.error == 0 && fstat(STDOUT_FILENO, &output) == 0 && S_ISFIFO(output.st_mode));
}

/// 0 if standard output is no terminal, or does not say.
std::size_t terminal_columns() {
  winsize size{};
  return to_terminal() && ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 ? size.ws_col : 0;
}

}  // namespace

#ifdef __EMSCRIPTEN__
bool is_terminal(int descriptor) { return node_isatty(descriptor) == 1; }
#else
bool is_terminal(int descriptor) { return isatty(descriptor) == 1; }
#endif

bool to_terminal() { return is_terminal(STDOUT_FILENO); }
void print(std::string_view text) { to_terminal() ? write(printable(text)) : write(text); }
void say_lines(std::string_view lines) { write(printable(lines)); }

void say_wrapped(std::string_view lead, std::string_view text) {
  constexpr std::size_t kLeastRoom = 20;
  const std::size_t columns = terminal_columns();
  const std::size_t room = columns == 0 ? SIZE_MAX : std::max(columns, lead.size() + kLeastRoom) - lead.size();
  const std::string line = one_line(text, std::string_view::npos);
  std::string_view rest = line;
  std::string indent(lead);
  while (rest.size() > room) {
    // A word that is longer than the room, such as a link, stays whole.
    const std::size_t last_fit = rest.rfind(' ', room);
    const std::size_t space = last_fit == std::string_view::npos ? rest.find(' ') : last_fit;
    if (space == std::string_view::npos) break;
    write(fmt::format("{}{}\n", indent, rest.substr(0, space)));
    rest.remove_prefix(space + 1);
    indent.assign(lead.size(), ' ');
  }
  write(fmt::format("{}{}\n", indent, rest));
}

void complain(std::string_view lines) { steer_terminal(printable(lines)); }

void steer_terminal(std::string_view text) {
  std::fwrite(text.data(), 1, text.size(), stderr);
  std::fflush(stderr);
}

int bad_input(std::string_view what, const InputError& found) {
  // What a reader missed in a file of another tool would not help.
  const InputError error = never_read(std::string(what)).value_or(found);
  constexpr std::size_t kLongestName = 200;
  const std::string place = error.path.empty() ? "" : error.path + ": ";
  complain(fmt::format("{}: {}\n", one_line(what == kStandardInput ? "standard input" : what, kLongestName),
                       one_line(without_credentials(place + error.message), std::string_view::npos)));
  return kBadInput;
}

int guarded(const std::function<int()>& work) {
  // A write to a closed pipe then fails like one to a full disk, and the work unwinds.
  std::signal(SIGPIPE, SIG_IGN);
  try {
    const int status = work();
    errno = 0;
    if (std::fflush(stdout) != 0 || std::ferror(stdout) != 0) throw CannotWrite{errno};
    return status;
  } catch (const CannotWrite& failed) {
    if (reader_is_gone(failed)) return kBadInput;
    return bad_input("netsplit", {"", fmt::format("the output could not be written: {}",
                                                  std::strerror(failed.error != 0 ? failed.error : EIO))});
  } catch (const std::bad_alloc&) {
    return bad_input("netsplit", {"", "out of memory; try a shorter run, or fewer nodes and clients"});
  }
}

}  // namespace netsplit::cli
