#include "core/base/code_permission.h"

#include <atomic>

namespace netsplit {
namespace {
std::atomic<bool> code_allowed{false};
}

void allow_code(bool allowed) { code_allowed = allowed; }

bool was_code_allowed() { return code_allowed; }

bool is_code_allowed() {
#ifdef __EMSCRIPTEN__
  return true;
#else
  return code_allowed;
#endif
}

}  // namespace netsplit
