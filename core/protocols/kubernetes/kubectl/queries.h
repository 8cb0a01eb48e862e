#pragma once
#include <string_view>

#include "core/protocols/kubernetes/kubectl/descriptions.h"

// Typed lines that read: `get` and `describe`, with kubectl's words and its most usual flags.
namespace netsplit::kubernetes {

Printout answer_query(std::string_view line, const ClusterView& view);

}  // namespace netsplit::kubernetes
