#include "core/aws/iam/operands.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <vector>
#include "core/text/calendar.h"

namespace netsplit::aws {
namespace {

constexpr std::int64_t kMillion = 1'000'000;

/// Takes numbers and separators from the start of a text. After the first mistake, `ok` stays false.
struct DigitReader {
  std::string_view rest;
  bool ok = true;

  bool take(char c) {
    if (!rest.starts_with(c)) return false;
    rest.remove_prefix(1);
    return true;
  }
  void expect(char c) { ok = take(c) && ok; }
  /// With `width`, exactly so many digits.
  std::int64_t number(std::uint64_t least, std::uint64_t most, std::size_t width = 0, int base = 10) {
    std::uint64_t value = 0;
    const std::size_t room = width == 0 ? rest.size() : std::min(width, rest.size());
    const auto read = std::from_chars(rest.data(), rest.data() + room, value, base);
    const auto length = static_cast<std::size_t>(read.ptr - rest.data());
    ok = ok && read.ec == std::errc{} && value >= least && value <= most && (width == 0 || length == width);
    rest.remove_prefix(length);
    return ok ? static_cast<std::int64_t>(value) : 0;
  }
  std::int64_t fraction() {
    std::int64_t millionths = 0;
    if (!take('.')) return 0;
    for (std::int64_t unit = kMillion / 10; !rest.empty() && rest[0] >= '0' && rest[0] <= '9'; unit /= 10)
      if (const std::int64_t digit = number(0, unit == 0 ? 0 : 9, 1); ok) millionths += digit * unit;
    return millionths;
  }
  bool ended() const { return ok && rest.empty(); }
};

std::int64_t time_of_day(DigitReader& in) {
  std::int64_t minutes = in.number(0, 23, 2) * 60;
  in.expect(':');
  minutes += in.number(0, 59, 2);
  std::int64_t microseconds = in.take(':') ? in.number(0, 59, 2) * kMillion : 0;
  microseconds += in.fraction();
  if (const int sign = in.take('+') ? -1 : in.take('-') ? 1 : 0) {
    minutes += sign * in.number(0, 23, 2) * 60;
    in.take(':');
    minutes += sign * in.number(0, 59, 2);
  } else {
    in.take('Z');
  }
  return minutes * 60 * kMillion + microseconds;
}

void read_v4(DigitReader& in, std::vector<std::uint8_t>& bytes) {
  for (int i = 0; i < 4; ++i) {
    if (i > 0) in.expect('.');
    bytes.push_back(static_cast<std::uint8_t>(in.number(0, 255)));
  }
}

/// The bytes of the groups on one side of an IPv6 address's `::`.
std::vector<std::uint8_t> read_groups(std::string_view text, bool& ok) {
  std::vector<std::uint8_t> bytes;
  DigitReader in{text};
  for (bool more = !text.empty(); more && in.ok && bytes.size() <= 16; more = in.take(':')) {
    if (in.rest.find('.') < in.rest.find(':')) {
      read_v4(in, bytes);
      break;
    }
    const std::int64_t group = in.number(0, 0xffff, 0, 16);
    bytes.push_back(static_cast<std::uint8_t>(group >> 8));
    bytes.push_back(static_cast<std::uint8_t>(group));
  }
  ok = ok && in.ended();
  return bytes;
}

std::string address_text(bool is_v6, const IpBlock::Bytes& b) {
  if (!is_v6) return fmt::format("{}.{}.{}.{}", b[0], b[1], b[2], b[3]);
  std::string text;
  for (std::size_t i = 0; i < 16; i += 2) text += fmt::format("{}{:x}", i == 0 ? "" : ":", b[i] << 8 | b[i + 1]);
  return text;
}

}  // namespace

std::optional<std::int64_t> parse_millionths(std::string_view text) {
  DigitReader in{text};
  const int sign = in.take('-') ? -1 : 1;
  std::int64_t number = in.number(0, 9 * kMillion * kMillion) * kMillion;
  number += in.fraction();
  return in.ended() ? std::optional(sign * number) : std::nullopt;
}

std::string format_millionths(std::int64_t number) {
  const std::int64_t size = std::max(number, -number);
  return fmt::format("{}{}.{:06}", number < 0 ? "-" : "", size / kMillion, size % kMillion);
}

std::optional<std::int64_t> parse_instant(std::string_view text) {
  if (text.size() < 4 || (text.size() > 4 && text[4] != '-')) return parse_millionths(text);
  DigitReader in{text};
  const std::int64_t year = in.number(1, 9999, 4);
  const std::int64_t month = in.take('-') ? in.number(1, 12, 2) : 1;
  const std::int64_t day = days_since_1970(year, month, 1) + (in.take('-') ? in.number(1, 31, 2) - 1 : 0);
  const std::int64_t instant = day * 86'400 * kMillion + (in.take('T') ? time_of_day(in) : 0);
  return in.ended() && day < days_since_1970(year, month + 1, 1) ? std::optional(instant) : std::nullopt;
}

std::optional<IpBlock> parse_ip_block(std::string_view text) {
  const std::string_view address = text.substr(0, text.find('/'));
  IpBlock block{.is_v6 = address.find(':') != std::string_view::npos};
  const std::size_t size = block.is_v6 ? 16 : 4;
  const std::size_t gap = address.find("::");
  DigitReader in{text.substr(address.size()), block.is_v6 || address.find('.') != std::string_view::npos};
  const auto head = read_groups(address.substr(0, gap), in.ok);
  const auto tail = read_groups(gap == std::string_view::npos ? "" : address.substr(gap + 2), in.ok);
  const auto prefix = in.take('/') ? static_cast<std::size_t>(in.number(0, size * 8)) : size * 8;
  if (!in.ended() || (gap == std::string_view::npos ? head.size() != size : head.size() + tail.size() >= size))
    return std::nullopt;
  std::copy(head.begin(), head.end(), block.first.begin());
  std::copy(tail.rbegin(), tail.rend(), block.first.rbegin());
  for (std::size_t i = 0; i < 16; ++i) {
    const int host_bits = 0xff >> (std::clamp(prefix, i * 8, i * 8 + 8) - i * 8);
    block.first[i] = static_cast<std::uint8_t>(block.first[i] & ~host_bits);
    block.last[i] = static_cast<std::uint8_t>(block.first[i] | host_bits);
  }
  return block;
}

std::string IpBlock::first_address() const { return address_text(is_v6, first); }

std::string IpBlock::next_address() const {
  Bytes next = last;
  for (auto byte = next.rbegin(); byte != next.rend(); ++byte)
    if (++*byte != 0) break;
  return address_text(is_v6, next);
}

}  // namespace netsplit::aws
