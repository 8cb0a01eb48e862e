#pragma once
#include <string>

namespace netsplit {

/// A field of a document, and its new value.
struct Setting {
  std::string path;   ///< A JSON pointer. For scenarios, core/scenario/settings.h allows shorter forms.
  std::string value;  ///< JSON, or else a plain text. Empty removes the field.
  std::string text() const { return path + '=' + value; }
  bool operator==(const Setting&) const = default;
};

}  // namespace netsplit
