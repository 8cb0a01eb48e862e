#pragma once
#include <cstdint>
#include <memory>
#include <vector>

#include "core/script/arena.h"
#include "core/script/event.h"
#include "core/script/program.h"

namespace netsplit::script {

/// QuickJS with a program. Between two events, all that the program remembers is in the arena.
class Interpreter {
 public:
  Interpreter(std::shared_ptr<const Program> program, std::size_t memory_limit);
  ~Interpreter();
  Interpreter(const Interpreter&) = delete;
  Interpreter& operator=(const Interpreter&) = delete;

  /// Runs the event's handler and all promise jobs. The first event is `start`.
  /// After a failure that is a limit, the arena must be restored before any other call.
  EventResult handle(const Input& input);
  /// From now on, `variables` also has those that the program's functions hold at this moment.
  void watch_variables();
  std::vector<Variable> variables() const;
  /// 0 if the heap has something that cannot be compared.
  std::uint64_t heap_hash() const;
  Arena& arena();

 private:
  class Engine;
  std::unique_ptr<Engine> engine_;
};

}  // namespace netsplit::script
