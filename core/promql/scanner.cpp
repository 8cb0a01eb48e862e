#include "core/promql/scanner.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/base/ascii.h"
#include "core/promql/format.h"
#include "core/text/plain_text.h"
#include "core/text/text_encoding.h"

namespace netsplit::promql {
namespace {

/// The length of the run of letters, digits and dots at the front, with the sign of a decimal exponent.
std::size_t number_length(std::string_view text) {
  const bool hex = text.starts_with("0x") || text.starts_with("0X");
  std::size_t length = 0;
  for (; length < text.size(); ++length) {
    const char c = text[length];
    const bool in_exponent = !hex && length > 0 && (text[length - 1] == 'e' || text[length - 1] == 'E');
    if (!is_name_character(c) && c != '.' && !(in_exponent && (c == '+' || c == '-'))) break;
  }
  return length;
}

std::optional<double> number_literal(std::string_view token) {
  if (token.starts_with("0x") || token.starts_with("0X")) return parse_float(std::string(token) + "p0");
  const std::optional<double> decimal = parse_float(token);
  // As in Go, an integer with a leading zero is octal.
  if (decimal && token[0] == '0' && token.find_first_not_of("01234567_") == std::string_view::npos) {
    double octal = 0;
    for (const char c : token)
      if (c != '_') octal = 8 * octal + (c - '0');
    if (octal < 0x1p63) return octal;
  }
  if (decimal) return decimal;
  const std::optional<Millis> duration = parse_millis(token);
  if (!duration) return {};
  return static_cast<double>(*duration) / 1000;
}

}  // namespace

std::uint32_t Scanner::start() {
  for (bool comment = false; at_ < text_.size(); ++at_) {
    const char c = text_[at_];
    if (c == '#' || c == '\n' || c == '\r')
      comment = c == '#';
    else if (!comment && c != ' ' && c != '\t')
      break;
  }
  return at_;
}

std::string_view Scanner::take(std::size_t bytes) {
  const std::string_view token = text_.substr(at_, bytes);
  end_ = at_ += static_cast<std::uint32_t>(token.size());
  return token;
}

bool Scanner::accept(std::string_view symbol) {
  if (!text_.substr(start()).starts_with(symbol)) return false;
  take(symbol.size());
  return true;
}

void Scanner::expect(std::string_view symbol) {
  if (!accept(symbol)) expected(in_quotes(symbol));
}

std::string_view Scanner::peek_name(bool colons) {
  if (is_digit(peek())) return {};
  std::size_t end = at_;
  while (end < text_.size() && (is_name_character(text_[end]) || (colons && text_[end] == ':'))) ++end;
  return text_.substr(at_, end - at_);
}

std::string_view Scanner::take_name(bool colons) {
  const std::string_view name = peek_name(colons);
  return name.empty() ? name : take(name.size());
}

bool Scanner::accept_keyword(std::string_view keyword) {
  const std::string_view name = peek_name(true);
  if (name.size() != keyword.size() || lower_case(name) != keyword) return false;
  take(name.size());
  return true;
}

bool Scanner::at_string() { return peek() == '"' || peek() == '\'' || peek() == '`'; }

std::string Scanner::take_string() {
  if (!at_string()) expected("a string in quotation marks");
  const std::uint32_t begin = at_;
  const char quote = take(1)[0];
  std::string value;
  while (true) {
    if (at_ == text_.size() || (text_[at_] == '\n' && quote != '`'))
      fail(since(begin), fmt::format("this string has no closing {}", quote));
    const char c = take(1)[0];
    if (c == quote) break;
    if (c == '\\' && quote != '`')
      take_escape(quote, value);
    else
      value += c;
  }
  if (!is_utf8(text_.substr(begin, end_ - begin))) fail(since(begin), "this string is not valid UTF-8");
  return value;
}

void Scanner::take_escape(char quote, std::string& value) {
  const std::uint32_t begin = at_ - 1;
  const char kind = at_ < text_.size() ? text_[at_] : '\0';
  const std::size_t letter = std::string_view("abfnrtv\\").find(kind);
  const bool octal = kind >= '0' && kind <= '7';
  if (!octal) take(1);
  if (letter != std::string_view::npos || kind == quote) {
    value += kind == quote ? quote : "\a\b\f\n\r\t\v\\"[letter];
    return;
  }
  if (!octal && kind != 'x' && kind != 'u' && kind != 'U')
    fail(since(begin),
         fmt::format("found the unknown escape {}; write a backslash as \\\\, or put the string in backticks",
                     text_.substr(begin, end_ - begin)));
  const bool is_byte = octal || kind == 'x';
  const std::size_t count = is_byte ? 2 + octal : 4 << (kind == 'U');
  const std::string_view digits = octal ? "01234567" : "0123456789abcdef";
  const std::string written = lower_case(take(count));
  bool valid = written.size() == count;
  std::uint64_t code = 0;
  for (const char c : written) {
    valid = valid && digits.find(c) != std::string_view::npos;
    code = code * digits.size() + digits.find(c);
  }
  if (!valid || code > (is_byte ? 0xffu : 0x10ffffu) || (code >= 0xd800 && code < 0xe000))
    fail(since(begin), fmt::format("found the escape {}, expected {} digits that name a {}",
                                   text_.substr(begin, end_ - begin), count, is_byte ? "byte" : "character"));
  if (is_byte)
    value += static_cast<char>(code);
  else
    append_utf8(value, static_cast<std::uint32_t>(code));
}

bool Scanner::at_number() {
  if (is_digit(peek()) || (peek() == '.' && at_ + 1 < text_.size() && is_digit(text_[at_ + 1]))) return true;
  const std::string name = lower_case(peek_name(true));
  return name == "inf" || name == "nan";
}

double Scanner::take_number() {
  if (!at_number()) expected("a number");
  const std::uint32_t begin = at_;
  const std::string_view token = take(number_length(text_.substr(at_)));
  const std::optional<double> value = number_literal(token);
  if (!value)
    fail(since(begin), fmt::format("found {}, expected a number, or a duration such as 1h30m: whole numbers with the "
                                   "units y, w, d, h, m, s and ms, in this order",
                                   in_quotes(token)));
  return *value;
}

void Scanner::expected(std::string_view what) {
  if (at_end()) fail({end_, end_}, fmt::format("found the end, expected {}", what));
  const std::string_view ahead = text_.substr(at_);
  std::size_t length = std::max(peek_name(true).size(), at_number() ? number_length(ahead) : 1);
  if (at_string()) length = std::min(ahead.find(ahead[0], 1), ahead.size() - 1) + 1;
  while (length < ahead.size() && (ahead[length] & 0xc0) == 0x80) ++length;
  // A string may be a secret, and so may the word before an @.
  const std::string token = at_string()                      ? "a string"
                            : ahead.substr(length, 1) == "@" ? "a word"
                                                             : in_quotes(ahead.substr(0, length));
  fail({at_, at_ + static_cast<std::uint32_t>(length)},
       fmt::format("found {}, expected {}{}", token, what,
                   ahead[0] == '$' ? "; replace a dashboard's variable by its value" : ""));
}

}  // namespace netsplit::promql
