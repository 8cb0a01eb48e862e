#pragma once
#include <cstdint>
#include <memory>
#include <span>

#include "core/script/arena.h"
#include "core/script/event.h"
#include "core/script/program.h"

namespace netsplit::script {

struct EventBudget {
  std::int64_t ticks = kMostTicks;
  int watchdog_seconds = 3;       ///< Of processor time; well above what the ticks take.
  bool charges_built_ins = true;  ///< A call of a built-in function costs ticks by the size of what it is given.
};

/// QuickJS with a program in JavaScript. Between two events, all that the program remembers is in the arena.
class Interpreter {
 public:
  Interpreter(std::shared_ptr<const Program> program, std::size_t memory_limit, EventBudget budget = {});
  ~Interpreter();
  Interpreter(const Interpreter&) = delete;
  Interpreter& operator=(const Interpreter&) = delete;

  /// Runs the event's handler and all promise jobs. The first event is `start`.
  /// After a failure that is a limit, the arena must be restored before any other call.
  EventResult handle(const Input& input);
  /// From now on, the variables include those that the program's functions hold at this moment.
  void watch_variables();
  /// See Machine::members.
  Members members(std::span<const std::uint32_t> path, std::uint32_t first, std::uint32_t end) const;
  /// 0 if the heap has something that cannot be compared.
  std::uint64_t heap_hash() const;
  Arena& arena();

 private:
  class Engine;
  std::unique_ptr<Engine> engine_;
};

}  // namespace netsplit::script
