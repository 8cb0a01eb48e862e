// Descriptors stay real. Netsplit writes only between turns, so whether one is ready is the same in every run.
#include <fcntl.h>
#include <sys/epoll.h>
#include <sys/select.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <sys/uio.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdio>

#include "core/cli/adapters/preload/interpose.h"
#include "core/cli/adapters/preload/scheduler.h"

using namespace netsplit::preload;

namespace {

Nanoseconds deadline_after_ms(int timeout_ms) {
  return timeout_ms < 0 ? kNever : local_time() + timeout_ms * kMillisecond;
}

int poll_until(std::span<pollfd> descriptors, Nanoseconds deadline) {
  for (const pollfd& descriptor : descriptors)
    if (!is_node()) claim_input(descriptor.fd);
  for (;;) {
    if (const int ready = REAL(poll)(descriptors.data(), descriptors.size(), 0)) return ready;
    if (!block({.descriptors = descriptors, .deadline = deadline})) return 0;
  }
}

bool poll_readable(int descriptor, Nanoseconds deadline) {
  pollfd wanted{descriptor, POLLIN, 0};
  return poll_until({&wanted, 1}, deadline) != 0;
}

void before_read(int descriptor) {
  // A lone thread that reads anything but messages waits for another process, which takes no virtual time.
  if (!is_scheduled() || !(claim_input(descriptor) || has_other_threads())) return;
  if (fcntl(descriptor, F_GETFL) & O_NONBLOCK)
    count_spin();
  else
    poll_readable(descriptor, kNever);
}

/// The C library's own calls of read() cannot be replaced, so a stream waits before it refills its buffer.
void before_read(FILE* stream) {
  if (stream == stdin && stream->_IO_read_ptr >= stream->_IO_read_end) before_read(STDIN_FILENO);
}

bool is_random_device(int descriptor) {
  struct stat status {};
  return fstat(descriptor, &status) == 0 && S_ISCHR(status.st_mode) &&
         (status.st_rdev == makedev(1, 8) || status.st_rdev == makedev(1, 9));
}

}  // namespace

INTERPOSE ssize_t read(int descriptor, void* buffer, size_t size) {
  if (is_scheduled() && is_random_device(descriptor)) return thread_random().fill(buffer, size);
  before_read(descriptor);
  return REAL(read)(descriptor, buffer, size);
}

INTERPOSE ssize_t readv(int descriptor, const iovec* buffers, int count) {
  before_read(descriptor);
  return REAL(readv)(descriptor, buffers, count);
}

INTERPOSE ssize_t recv(int descriptor, void* buffer, size_t size, int flags) {
  if (!(flags & MSG_DONTWAIT)) before_read(descriptor);
  return REAL(recv)(descriptor, buffer, size, flags);
}

INTERPOSE int getc(FILE* stream) {
  before_read(stream);
  return REAL(getc)(stream);
}

INTERPOSE int fgetc(FILE* stream) { return getc(stream); }
INTERPOSE int getchar() { return getc(stdin); }

INTERPOSE char* fgets(char* line, int size, FILE* stream) {
  before_read(stream);
  return REAL(fgets)(line, size, stream);
}

INTERPOSE ssize_t getdelim(char** line, size_t* size, int delimiter, FILE* stream) {
  before_read(stream);
  return REAL(getdelim)(line, size, delimiter, stream);
}

INTERPOSE ssize_t getline(char** line, size_t* size, FILE* stream) {
  before_read(stream);
  return REAL(getline)(line, size, stream);
}

/// What getline() becomes in an optimised program.
INTERPOSE ssize_t __getdelim(char** line, size_t* size, int delimiter, FILE* stream) {
  before_read(stream);
  return REAL(__getdelim)(line, size, delimiter, stream);
}

INTERPOSE int poll(pollfd* descriptors, nfds_t count, int timeout_ms) {
  if (!is_scheduled()) return REAL(poll)(descriptors, count, timeout_ms);
  return poll_until({descriptors, count}, deadline_after_ms(timeout_ms));
}

INTERPOSE int ppoll(pollfd* descriptors, nfds_t count, const timespec* timeout, const sigset_t* mask) {
  if (!is_scheduled()) return REAL(ppoll)(descriptors, count, timeout, mask);
  return poll_until({descriptors, count}, deadline_after(timeout));
}

INTERPOSE int select(int count, fd_set* readable, fd_set* writable, fd_set* urgent, timeval* timeout) {
  if (!is_scheduled()) return REAL(select)(count, readable, writable, urgent, timeout);
  std::array<pollfd, FD_SETSIZE> descriptors;
  std::size_t used = 0;
  for (int descriptor = 0; descriptor < std::min(count, FD_SETSIZE); ++descriptor) {
    const auto if_in = [&](const fd_set* set, int event) { return set && FD_ISSET(descriptor, set) ? event : 0; };
    if (const int events = if_in(readable, POLLIN) | if_in(writable, POLLOUT) | if_in(urgent, POLLPRI))
      descriptors[used++] = {descriptor, static_cast<short>(events), 0};
  }
  const timespec duration = timeout ? timespec{timeout->tv_sec, timeout->tv_usec * kMicrosecond} : timespec{};
  const Nanoseconds deadline = timeout ? deadline_after(&duration) : kNever;
  poll_until({descriptors.data(), used}, deadline);
  const timespec left = to_timespec(std::max<Nanoseconds>(0, deadline - local_time()));
  if (timeout) *timeout = {left.tv_sec, left.tv_nsec / kMicrosecond};
  timeval at_once{};
  return REAL(select)(count, readable, writable, urgent, &at_once);
}

INTERPOSE int epoll_ctl(int epoll, int operation, int descriptor, epoll_event* event) noexcept {
  if (is_scheduled()) claim_input(descriptor);
  return REAL(epoll_ctl)(epoll, operation, descriptor, event);
}

INTERPOSE int epoll_pwait(int epoll, epoll_event* events, int most, int timeout_ms, const sigset_t* mask) {
  if (!is_scheduled()) return REAL(epoll_pwait)(epoll, events, most, timeout_ms, mask);
  return poll_readable(epoll, deadline_after_ms(timeout_ms)) ? REAL(epoll_pwait)(epoll, events, most, 0, mask) : 0;
}

INTERPOSE int epoll_wait(int epoll, epoll_event* events, int most, int timeout_ms) {
  return epoll_pwait(epoll, events, most, timeout_ms, nullptr);
}
