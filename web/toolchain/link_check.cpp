// What a library needs to be linked into a program by itself (cmake/library.cmake). The program is never run.
#include "core/protocols/family_list.h"

std::span<const netsplit::ListedFamily> netsplit::family_list() { return {}; }

int main() {}
