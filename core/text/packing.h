#pragma once
#include <optional>
#include <string>
#include <string_view>

// Compression and URL-safe encoding of the text in a link.
namespace netsplit {

/// RFC 4648, section 5, without padding.
std::string base64url_encode(std::string_view bytes);
std::optional<std::string> base64url_decode(std::string_view text);

/// Raw deflate (RFC 1951).
std::string deflate_text(std::string_view text);
enum class Inflated { whole, broken, too_long };
/// Fills `text` and returns `whole` if `packed` is one complete raw deflate stream that inflates to at most `most` bytes.
Inflated inflate_text(std::string_view packed, std::size_t most, std::string& text);

}  // namespace netsplit
