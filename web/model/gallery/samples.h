#pragma once
#include <span>
#include <string_view>

namespace netsplit {

/// A kind of file that users can bring. web/model/samples has a sample of each.
struct SampleKind {
  std::string_view kind;  ///< as in request::OpenSample
  const char* label;      ///< this and the next are in English, for tr()
  const char* shows;
};
std::span<const SampleKind> sample_kinds();
/// Null if there is none of this name.
const SampleKind* find_sample_kind(std::string_view kind);

}  // namespace netsplit
