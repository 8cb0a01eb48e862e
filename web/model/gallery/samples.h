#pragma once
#include <span>
#include <string>
#include <string_view>

namespace netsplit {

/// A small file of a kind that users can bring.
struct SampleFile {
  std::string_view kind;  ///< as in request::OpenSample
  const char* label;      ///< this and the next are in English, for tr()
  const char* shows;
  std::string_view name;
  std::string (*text)();    ///< null for policies, which the AWS view has
  const char* answer = "";  ///< to the question in `shows`, unless a view gives it; in English
};
std::span<const SampleFile> sample_kinds();

}  // namespace netsplit
