#include "core/base/code_permission.h"

#include <atomic>

namespace netsplit {
namespace {
std::atomic<bool> code_allowed{false};
#ifdef __EMSCRIPTEN__
std::atomic<bool> is_sandboxed{true};
#else
std::atomic<bool> is_sandboxed{false};
#endif
}  // namespace

void allow_code(bool allowed) { code_allowed = allowed; }

bool was_code_allowed() { return code_allowed; }

void assume_no_sandbox() { is_sandboxed = false; }

bool is_code_allowed() { return code_allowed || is_sandboxed; }

}  // namespace netsplit
