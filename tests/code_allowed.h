#pragma once
#include "core/base/code_permission.h"

namespace netsplit {

/// Other tests must find code forbidden, as it is by default.
struct CodeAllowed {
  CodeAllowed() { allow_code(); }
  ~CodeAllowed() { allow_code(false); }
  CodeAllowed(const CodeAllowed&) = delete;
  CodeAllowed& operator=(const CodeAllowed&) = delete;
};

}  // namespace netsplit
