#pragma once
#include <catch2/catch_test_macros.hpp>
#include <cstdlib>
#include <string>

namespace netsplit {

/// The folder with other projects' files of one kind, which are not in this repository. Skips the test without NETSPLIT_CORPORA.
inline std::string corpus_folder(const std::string& kind) {
  const char* const variable = std::getenv("NETSPLIT_CORPORA");
  const std::string root = variable ? variable : "";
  if (root.empty()) SKIP("NETSPLIT_CORPORA names no folder");
  return root + '/' + kind;
}

}  // namespace netsplit
