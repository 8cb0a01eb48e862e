#pragma once
#include <memory>

#include "web/views/diagram/primitive.h"

namespace netsplit::diagram {

/// A title, rows of cells with bars on one axis, and a note. REQUIRES: the subject chooses a table.
std::unique_ptr<Primitive> make_table(const Subject& subject);

}  // namespace netsplit::diagram
