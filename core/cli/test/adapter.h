#pragma once
#include <string>

#include "core/cli/files.h"
#include "core/cli/test/process.h"

namespace netsplit::cli {

bool is_webassembly(const std::string& path);

/// Chooses what makes a program follow virtual time: the WASI host or the preloaded library (core/cli/adapters).
/// Neither is written to disk.
class Adapter {
 public:
  explicit Adapter(Launch program);

  /// Why neither fits, as a clause; usually empty.
  const std::string& obstacle() const { return obstacle_; }
  /// Works while this object lives.
  const Launch& launch() const { return launch_; }

 private:
  void use_wasi_host();
  void use_preload_library();

  Launch launch_;
  std::string obstacle_;
  File library_{nullptr, &std::fclose};
};

}  // namespace netsplit::cli
