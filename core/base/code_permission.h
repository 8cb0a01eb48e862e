#pragma once

namespace netsplit {

/// Lets scenarios of this process hold code that is not built in. A bug in QuickJS would give that code the user's rights, so it
/// takes their word, except in a sandbox.
void allow_code(bool allowed = true);
bool was_code_allowed();  ///< by that call
/// WebAssembly counts as a sandbox until this is called. A program to which Node.js gives the real file system must call it.
void assume_no_sandbox();
bool is_code_allowed();

}  // namespace netsplit
