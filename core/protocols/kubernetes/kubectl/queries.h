#pragma once
#include <string_view>

#include "core/protocols/kubernetes/kubectl/descriptions.h"

// The read-only commands `get` and `describe`, with kubectl's syntax and its most common flags.
namespace netsplit::kubernetes {

Printout answer_query(std::string_view line, const ClusterView& view);

}  // namespace netsplit::kubernetes
