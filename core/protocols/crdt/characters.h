#pragma once
#include <string>
#include <string_view>
#include "core/text/text_encoding.h"

// Texts as people count them: in characters (code points of Unicode).
namespace netsplit::crdt {

/// REQUIRES: well-formed UTF-8, as texts of a scenario are. Anything else comes out as some characters.
std::u32string characters_of(std::string_view utf8);

}  // namespace netsplit::crdt
