#include "core/cli/output.h"

#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <new>

#include "core/cli/program.h"

namespace netsplit::cli {
namespace {

void write(std::string_view text) {
  errno = 0;
  if (std::fwrite(text.data(), 1, text.size(), stdout) != text.size()) throw CannotWrite{errno};
}

}  // namespace

bool to_terminal() { return isatty(STDOUT_FILENO) == 1; }
void print(std::string_view text) { to_terminal() ? write(printable(text)) : write(text); }
void say_lines(std::string_view lines) { write(printable(lines)); }

void complain(std::string_view text) {
  std::fwrite(text.data(), 1, text.size(), stderr);
  std::fflush(stderr);
}

int guarded(const std::function<int()>& work) {
  // A write to somebody who is gone fails then, like one to a full disk.
  std::signal(SIGPIPE, SIG_IGN);
  try {
    const int status = work();
    errno = 0;
    if (std::fflush(stdout) != 0 || std::ferror(stdout) != 0) throw CannotWrite{errno};
    return status;
  } catch (const CannotWrite& failed) {
    return bad_input("standard output",
                     {"", fmt::format("found no way to write all of it ({}), expected room and a reader",
                                      std::strerror(failed.error != 0 ? failed.error : EIO))});
  } catch (const std::bad_alloc&) {
    return bad_input("netsplit", {"", "found too little memory for this, expected more, or less to do"});
  }
}

}  // namespace netsplit::cli
