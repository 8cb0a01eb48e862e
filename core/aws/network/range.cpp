#include "core/aws/network/range.h"

#include <fmt/format.h>

#include <algorithm>
#include <bit>
#include <charconv>

#include "core/aws/iam/operands.h"
#include "core/base/ascii.h"

namespace netsplit::aws::network {
namespace {

constexpr Range block_at(std::uint32_t address, std::uint32_t bits) {
  const std::uint32_t hosts = bits == 32 ? 0 : 0xffffffffu >> bits;
  return {address & ~hosts, address | hosts};
}

std::string dotted(std::uint32_t a) {
  return fmt::format("{}.{}.{}.{}", a >> 24, a >> 16 & 255, a >> 8 & 255, a & 255);
}

}  // namespace

std::optional<std::uint32_t> parse_number(std::string_view text, std::uint32_t most) {
  std::uint32_t number = 0;
  const char* end = text.data() + text.size();
  const auto read = std::from_chars(text.data(), end, number);
  if (read.ec != std::errc{} || read.ptr != end || number > most) return std::nullopt;
  return number;
}

std::optional<Range> parse_address(std::string_view text) { return parse_cidr(std::string(text) + "/32"); }

std::optional<Range> parse_cidr(std::string_view text) {
  const auto block = parse_ip_block(text);
  if (!block || block->is_v6 || text.find('/') == std::string_view::npos) return std::nullopt;
  const auto number = [](const IpBlock::Bytes& b) { return ((b[0] * 256u + b[1]) * 256u + b[2]) * 256u + b[3]; };
  return Range{number(block->first), number(block->last)};
}

std::optional<Range> parse_ports(std::string_view text) {
  const std::size_t dash = text.find('-');
  const auto first = parse_number(text.substr(0, dash), kLastPort);
  const auto last = dash == std::string_view::npos ? first : parse_number(text.substr(dash + 1), kLastPort);
  if (!first || !last || *first > *last) return std::nullopt;
  return Range{*first, *last};
}

std::optional<int> parse_protocol(std::string_view text) {
  const std::string name = lower_case(text);
  if (name == "-1" || name == "all") return kAnyProtocol;
  if (name == "icmpv6") return 58;
  for (const int protocol : {kIcmp, kTcp, kUdp})
    if (name == format_protocol(protocol)) return protocol;
  if (const auto number = parse_number(name, 255)) return static_cast<int>(*number);
  return std::nullopt;
}

std::string format_cidr(Range block) {
  return fmt::format("{}/{}", dotted(block.first), std::countl_zero(block.first ^ block.last));
}

std::string format_addresses(Range range) {
  if (range.is_single()) return dotted(range.first);
  const auto bits = static_cast<std::uint32_t>(std::countl_zero(range.first ^ range.last));
  return block_at(range.first, bits) == range ? format_cidr(range) : dotted(range.first) + '-' + dotted(range.last);
}

std::string format_ports(Range range) {
  return range.is_single() ? fmt::to_string(range.first) : fmt::format("{}-{}", range.first, range.last);
}

std::string format_protocol(int protocol) {
  switch (protocol) {
    case kAnyProtocol: return "all traffic";
    case kIcmp: return "icmp";
    case kTcp: return "tcp";
    case kUdp: return "udp";
    default: return fmt::format("protocol {}", protocol);
  }
}

bool is_private(Range range) {
  constexpr Range kBlocks[] = {block_at(0, 8),           block_at(0x0a000000, 8),  block_at(0x64400000, 10),
                               block_at(0x7f000000, 8),  block_at(0xa9fe0000, 16), block_at(0xac100000, 12),
                               block_at(0xc0a80000, 16), block_at(0xc6120000, 15), block_at(0xe0000000, 3)};
  return std::any_of(std::begin(kBlocks), std::end(kBlocks), [&](Range block) { return block.contains(range); });
}

Range usable_addresses(Range subnet) {
  return subnet.last - subnet.first < 7 ? subnet : Range{subnet.first + 4, subnet.last - 1};
}

}  // namespace netsplit::aws::network
