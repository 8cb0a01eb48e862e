#pragma once
// What the interpreter needs of QuickJS beyond its public API. These functions read its private structs, so they are compiled
// together with its source, as C.
#include <quickjs.h>

#ifdef __cplusplus
extern "C" {
#endif

/// The limits and the clock of one event. Each callback may throw a C++ exception, after which the heap is unusable.
struct QjsHost {
  int64_t ticks;       ///< Calls, jumps, and the work of built-in functions.
  int64_t next_check;  ///< `check_budget` is called when `ticks` passes this.
  int charges_built_ins;
  int depth_left;
  uintptr_t stack_limit;
  int64_t wall_ms;
  void (*check_budget)(struct QjsHost*);
  void (*too_deep)(struct QjsHost*);
};

/// Must be called on this thread before anything else of QuickJS runs.
void qjs_enter(struct QjsHost* host);
void qjs_seed_random(JSContext* ctx, uint64_t seed);

/// The files of the built-in modules have names that begin with this. All others are the user's.
#define QJS_BUILT_IN "node:"

struct QjsFrame {
  char file[256];
  int line;
};
/// The running functions of the user's files, innermost first. Returns how many it wrote. Allocates nothing.
int qjs_user_frames(JSContext* ctx, struct QjsFrame* frames, int most);

/// A hash of all that is reachable, which does not depend on addresses or on the platform. Returns 0 if the heap has an object
/// whose state it cannot read.
uint64_t qjs_hash_heap(JSContext* ctx, JSValue root);

struct QjsVariables;
/// An empty list, in the heap. Globals that are made from now on count as the user's.
struct QjsVariables* qjs_new_variables(JSContext* ctx);
/// Adds the variables that the user's functions keep alive now.
void qjs_watch_variables(JSContext* ctx, JSValue root, struct QjsVariables* variables);

/// Some members of a value, as for Machine::members. Without a path, some of the variables.
struct QjsSelection {
  const uint32_t* path;
  size_t depth;
  uint32_t first;
  uint32_t end;
  void (*show)(void* reader, const char* name, const char* value, int has_members);
  void* reader;
};
/// Calls `show` with a short text for each, and returns how many there are, selected or not. Runs no code of the user's, and does
/// not change the heap.
uint32_t qjs_show_variables(JSContext* ctx, const struct QjsVariables* variables, const struct QjsSelection* selection);

#ifdef __cplusplus
}
#endif
