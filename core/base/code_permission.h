#pragma once

namespace netsplit {

/// Lets scenarios of this process hold code that is not built in. Natively, a bug in QuickJS would give that code the user's rights,
/// so it takes their word. WebAssembly is a sandbox, and always allows it.
void allow_code(bool allowed = true);
bool was_code_allowed();  ///< by that call
bool is_code_allowed();

}  // namespace netsplit
