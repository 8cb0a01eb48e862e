#pragma once
#include "core/script/program.h"

namespace netsplit {

/// Other tests must find code forbidden, as it is by default.
struct CodeAllowed {
  CodeAllowed() { script::allow_code(); }
  ~CodeAllowed() { script::allow_code(false); }
  CodeAllowed(const CodeAllowed&) = delete;
  CodeAllowed& operator=(const CodeAllowed&) = delete;
};

}  // namespace netsplit
