#pragma once
#include <span>
#include <string>
#include <string_view>

#include "web/model/gallery/samples.h"

namespace netsplit {

/// The small file that stands for a SampleKind.
struct SampleFile {
  std::string_view kind;
  std::string_view name;
  std::string (*text)();    ///< null for policies, which the AWS view has
  const char* answer = "";  ///< to the question in SampleKind::shows, unless a view gives it; in English
};
std::span<const SampleFile> sample_files();

}  // namespace netsplit
