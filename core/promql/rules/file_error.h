#pragma once
#include <variant>
#include "core/text/file_error.h"

namespace netsplit::promql::rules {

using netsplit::FileError;

template <class T>
using OrFileError = std::variant<T, FileError>;

}  // namespace netsplit::promql::rules
