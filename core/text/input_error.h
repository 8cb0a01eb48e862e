#pragma once
#include <string>
#include <variant>

namespace netsplit {

/// What is wrong with an input, in one line: where (a JSON path), what was found, what was expected, the nearest valid name.
struct InputError {
  std::string path;     ///< "/nodes/2/role"
  std::string message;  ///< "found \"raft.sever\", expected a role; did you mean \"raft.server\"?"
  std::string line() const { return (path.empty() ? "/" : path) + ": " + message; }
};

template <class T>
using Expected = std::variant<T, InputError>;

}  // namespace netsplit
