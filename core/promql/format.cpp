#include "core/promql/format.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdlib>
#include <limits>

#include "core/base/ascii.h"
#include "core/text/words.h"

namespace netsplit::promql {
namespace {

struct DurationUnit {
  std::string_view name;
  Millis length;
};
constexpr Millis kDayMillis = 86'400'000;
constexpr std::array<DurationUnit, 7> kDurationUnits{{{"y", 365 * kDayMillis},
                                                      {"w", 7 * kDayMillis},
                                                      {"d", kDayMillis},
                                                      {"h", 3'600'000},
                                                      {"m", 60'000},
                                                      {"s", 1000},
                                                      {"ms", 1}}};

/// A positive number as d.ddd × 10^exponent, in the fewest digits that read back.
struct ShortestDigits {
  std::string digits;
  int exponent = 0;

  explicit ShortestDigits(double value) : digits(fmt::format("{}", value)) {
    if (const std::size_t e = digits.find('e'); e != std::string::npos) {
      exponent = static_cast<int>(std::strtol(digits.c_str() + e + 1, nullptr, 10));
      digits.resize(e);
    }
    const std::size_t point = std::min(digits.find('.'), digits.size());
    digits.erase(point, 1);
    const std::size_t zeros = digits.find_first_not_of('0');
    exponent += static_cast<int>(point) - 1 - static_cast<int>(zeros);
    digits = digits.substr(zeros, digits.find_last_not_of('0') + 1 - zeros);
  }

  std::string fixed() const {
    if (exponent < 0) return "0." + std::string(-exponent - 1, '0') + digits;
    const std::size_t whole = exponent + 1;
    if (whole >= digits.size()) return digits + std::string(whole - digits.size(), '0');
    return digits.substr(0, whole) + "." + digits.substr(whole);
  }

  std::string scientific() const {
    return fmt::format("{}{}{}e{:+03}", digits[0], digits.size() > 1 ? "." : "", digits.substr(1), exponent);
  }
};

/// Takes the digits at the front of `text`, among which single underscores may stand.
std::string take_digits(std::string_view& text, bool hex) {
  const auto digit_at = [&](std::size_t i) {
    return i < text.size() && (is_digit(text[i]) || (hex && text[i] >= 'a' && text[i] <= 'f'));
  };
  std::string digits;
  for (; digit_at(0) || (!digits.empty() && digit_at(1) && text[0] == '_'); text.remove_prefix(1))
    if (text[0] != '_') digits += text[0];
  return digits;
}

bool take_prefix(std::string_view& text, std::string_view prefix) {
  if (!text.starts_with(prefix)) return false;
  text.remove_prefix(prefix.size());
  return true;
}

/// True for a minus.
bool take_sign(std::string_view& text) { return !take_prefix(text, "+") && take_prefix(text, "-"); }

std::optional<double> parse_magnitude(std::string_view text) {
  const bool hex = take_prefix(text, "0x_") || take_prefix(text, "0x");
  const std::string whole = take_digits(text, hex);
  const std::string fraction = take_prefix(text, ".") ? take_digits(text, hex) : "";
  if (whole.empty() && fraction.empty()) return {};
  std::int64_t exponent = 0;
  if (take_prefix(text, hex ? "p" : "e")) {
    const bool negative = take_sign(text);
    const std::string digits = take_digits(text, false);
    if (digits.empty()) return {};
    for (const char c : digits) exponent = std::min<std::int64_t>(10 * exponent + (c - '0'), 100'000'000);
    if (negative) exponent = -exponent;
  } else if (hex) {
    return {};
  }
  if (!text.empty()) return {};
  // Without a decimal point, strtod does not depend on the locale.
  exponent -= static_cast<std::int64_t>(fraction.size()) * (hex ? 4 : 1);
  const std::string plain = fmt::format("{}{}{}{}{}", hex ? "0x" : "", whole, fraction, hex ? 'p' : 'e', exponent);
  const double value = std::strtod(plain.c_str(), nullptr);
  if (std::isinf(value)) return {};
  return value;
}

/// Control characters, unusual spaces and marks of direction.
bool is_invisible(std::uint32_t code) {
  return (code >= 0x80 && code <= 0xa0) || code == 0xad || code == 0x61c || (code >= 0x2000 && code <= 0x200f) ||
         (code >= 0x2028 && code <= 0x202f) || (code >= 0x205f && code <= 0x206f) || code == 0x3000 || code == 0xfeff;
}

}  // namespace

std::string format_fixed(double value) {
  if (std::isnan(value)) return "NaN";
  if (std::isinf(value)) return value > 0 ? "+Inf" : "-Inf";
  return (std::signbit(value) ? "-" : "") + (value == 0 ? "0" : ShortestDigits(std::abs(value)).fixed());
}

std::string format_general(double value, int exponent_from) {
  if (!std::isfinite(value) || value == 0) return format_fixed(value);
  const ShortestDigits number(std::abs(value));
  const bool fixed = number.exponent >= -4 && number.exponent < exponent_from;
  return (value < 0 ? "-" : "") + (fixed ? number.fixed() : number.scientific());
}

std::optional<double> parse_float(std::string_view text) {
  const std::string lower = lower_case(text);
  if (lower == "nan") return std::numeric_limits<double>::quiet_NaN();
  std::string_view rest = lower;
  const double sign = take_sign(rest) ? -1 : 1;
  if (rest == "inf" || rest == "infinity") return sign * std::numeric_limits<double>::infinity();
  const std::optional<double> magnitude = parse_magnitude(rest);
  if (!magnitude) return {};
  return sign * *magnitude;
}

std::optional<Millis> parse_millis(std::string_view text) {
  if (text == "0") return 0;
  if (text.empty()) return {};
  Millis total = 0;
  std::size_t unit = 0;
  while (!text.empty()) {
    if (!is_digit(text[0])) return {};
    Millis count = 0;
    for (; !text.empty() && is_digit(text[0]); text.remove_prefix(1))
      count = std::min(10 * count + (text[0] - '0'), kMaxDuration + 1);
    const std::string_view name = text.substr(0, text.find_first_of("0123456789"));
    while (unit < kDurationUnits.size() && kDurationUnits[unit].name != name) ++unit;
    if (unit == kDurationUnits.size() || count > (kMaxDuration - total) / kDurationUnits[unit].length) return {};
    total += count * kDurationUnits[unit++].length;
    text.remove_prefix(name.size());
  }
  return total;
}

std::string format_millis(Millis duration) {
  if (duration == 0) return "0s";
  std::string text = duration < 0 ? "-" : "";
  Millis rest = duration < 0 ? -duration : duration;
  for (const DurationUnit& unit : kDurationUnits) {
    // Years and weeks stand only alone: 90d is easier to read than 12w6d.
    if (rest < unit.length || (unit.length > kDayMillis && rest % unit.length != 0)) continue;
    text += fmt::format("{}{}", rest / unit.length, unit.name);
    rest %= unit.length;
  }
  return text;
}

std::string go_quoted(std::string_view text) {
  constexpr std::string_view kEscaped = "\a\b\f\n\r\t\v\\\"";
  constexpr std::string_view kLetters = "abfnrtv\\\"";
  std::string quoted = "\"";
  while (!text.empty()) {
    const Utf8Character c = first_character(text);
    if (const std::size_t escape = kEscaped.find(text[0]); escape != std::string_view::npos)
      quoted += {'\\', kLetters[escape]};
    else if (c.code < 0x20 || c.code == 0x7f)
      quoted += fmt::format("\\x{:02x}", static_cast<unsigned char>(text[0]));
    else if (is_invisible(c.code))
      quoted += fmt::format("\\u{:04x}", c.code);
    else
      quoted += text.substr(0, c.bytes);
    text.remove_prefix(std::max<std::size_t>(c.bytes, 1));
  }
  return quoted + '"';
}

bool is_utf8(std::string_view text) {
  while (!text.empty()) {
    const std::size_t bytes = first_character(text).bytes;
    if (bytes == 0) return false;
    text.remove_prefix(bytes);
  }
  return true;
}

bool is_plain_name(std::string_view name, bool colons) {
  return !name.empty() && !is_digit(name[0]) &&
         std::all_of(name.begin(), name.end(), [&](char c) { return is_name_character(c) || (colons && c == ':'); });
}

}  // namespace netsplit::promql
