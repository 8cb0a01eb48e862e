#pragma once
#include <cstdint>
#include <string>

#include "core/text/input_error.h"

namespace netsplit {

/// Converts a text file's bytes to UTF-8 with \n line ends. It handles byte-order marks, UTF-16 as PowerShell and Notepad write
/// it (with or without a mark), and the line ends of Windows and old Macs. Line numbers stay as an editor shows them. Every
/// reader of text files decodes them here, once; text that needs no change is not copied. An error names the encoding that the
/// bytes violate.
Expected<std::string> decode_text(std::string bytes);

/// Appends a Unicode code point to a UTF-8 text.
void append_utf8(std::string& text, std::uint32_t character);

}  // namespace netsplit
