// QuickJS, as web/toolchain/patch_quickjs.py leaves it, with the hooks that it calls.
#include "core/script/quickjs/internals.h"

// The address sanitizer checks our own code only. It would enlarge QuickJS's frames, and so lower the limit on nesting.
#pragma clang attribute push(__attribute__((no_sanitize("address"))), apply_to = function)

static _Thread_local struct QjsHost* current_host;

static inline void hook_charge(int64_t ticks) {
  struct QjsHost* host = current_host;
  if ((host->ticks += ticks) > host->next_check) host->check_budget(host);
}

static inline struct QjsHost* hook_enter(void) {
  if (--current_host->depth_left < 0) current_host->too_deep(current_host);
  return current_host;
}
static inline void hook_leave(struct QjsHost** host) { ++(*host)->depth_left; }
#define HOOK_NEST __attribute__((cleanup(hook_leave))) struct QjsHost* nesting = hook_enter()

/// For the few frames whose size the script decides.
static inline int hook_check_stack(size_t bytes) {
  if ((uintptr_t)__builtin_frame_address(0) < current_host->stack_limit + bytes) current_host->too_deep(current_host);
  return 0;
}

static int64_t hook_size(JSValue value);
static void hook_check_pattern(JSValue pattern);
static void hook_charge_builtin(JSValue function, JSValue self, int argc, JSValue* argv);
static void walk_reference(JSRuntime* rt, JSGCObjectHeader* object);
static void walk_value(JSValue value);

#include <quickjs_patched.c>

#pragma clang attribute pop

static int64_t hook_size(JSValue value) {
  if (JS_VALUE_GET_TAG(value) == JS_TAG_STRING) return JS_VALUE_GET_STRING(value)->len / 8;
  if (JS_VALUE_GET_TAG(value) == JS_TAG_STRING_ROPE) return JS_VALUE_GET_STRING_ROPE(value)->len / 8;
  if (!JS_IsObject(value)) return 0;
  const JSObject* object = JS_VALUE_GET_OBJ(value);
  return object->fast_array ? object->u.array.count : object->shape->prop_count - object->shape->deleted_prop_count;
}

/// A built-in function is taken to pass over its receiver and its first argument, unless it is known not to.
static void hook_charge_builtin(JSValue function, JSValue self, int argc, JSValue* argv) {
  static const void* const kConstantTime[] = {
      js_array_push,    js_array_pop,         js_array_at,           js_array_isArray,
      js_string_charAt, js_string_charCodeAt, js_string_codePointAt, js_object_hasOwnProperty,
      js_object_hasOwn};
  const int64_t ticks = (hook_size(self) + (argc > 0 ? hook_size(argv[0]) : 0)) / 16;
  if (ticks == 0 || !current_host->charges_built_ins) return;
  for (size_t i = 0; i < countof(kConstantTime); ++i)
    if (kConstantTime[i] == JS_VALUE_GET_OBJ(function)->u.cfunc.c_function.generic) return;
  hook_charge(ticks);
}

/// The parser of regular expressions recurses for each group.
static void hook_check_pattern(JSValue pattern) {
  if (JS_VALUE_GET_TAG(pattern) != JS_TAG_STRING) return;
  const JSString* text = JS_VALUE_GET_STRING(pattern);
  for (int i = 0, groups = 0; i < text->len; ++i)
    if (string_get(text, i) == '(' && ++groups > current_host->depth_left) current_host->too_deep(current_host);
}

void qjs_enter(struct QjsHost* host) { current_host = host; }

void qjs_seed_random(JSContext* ctx, uint64_t seed) { ctx->random_state = seed | 1; }

/// Null unless the value is a function from one of the user's files.
static JSFunctionBytecode* user_code(JSContext* ctx, JSValue function) {
  if (!JS_IsObject(function) || !js_class_has_bytecode(JS_VALUE_GET_OBJ(function)->class_id)) return NULL;
  JSFunctionBytecode* code = JS_VALUE_GET_OBJ(function)->u.func.function_bytecode;
  if (!code || !code->has_debug) return NULL;
  char buffer[ATOM_GET_STR_BUF_SIZE];
  const char* file = JS_AtomGetStr(ctx, buffer, sizeof buffer, code->debug.filename);
  return file[0] == '<' || strstart(file, QJS_BUILT_IN, NULL) ? NULL : code;
}

int qjs_user_frames(JSContext* ctx, struct QjsFrame* frames, int most) {
  int count = 0;
  for (JSStackFrame* frame = ctx->rt->current_stack_frame; frame && count < most; frame = frame->prev_frame) {
    JSFunctionBytecode* code = user_code(ctx, frame->cur_func);
    if (!code) continue;
    char buffer[sizeof frames->file];
    pstrcpy(frames[count].file, sizeof buffer, JS_AtomGetStr(ctx, buffer, sizeof buffer, code->debug.filename));
    int column;
    frames[count++].line = find_line_num(ctx, code, max_int(0, frame->cur_pc - code->byte_code_buf - 1), &column);
  }
  return count;
}

#include "core/script/quickjs/heap_walk.c"
#include "core/script/quickjs/variables.c"
