#pragma once
#include <cstdint>
#include <string>

#include "core/text/input_error.h"

namespace netsplit {

/// A text file's bytes as UTF-8 whose lines end in \n, however they were saved: with a byte-order mark, in UTF-16 as
/// PowerShell and Notepad write it (with a mark or without), with the line ends of
/// Windows or of an old Mac. Line numbers stay what an editor shows. Everything that reads a file of text decodes it here,
/// once; what already is as it should be is not copied. An error names the encoding that the bytes break.
Expected<std::string> decode_text(std::string bytes);

/// Puts a character, given as its number in Unicode, behind a text in UTF-8.
void append_utf8(std::string& text, std::uint32_t character);

}  // namespace netsplit
