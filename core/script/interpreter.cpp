#include "core/script/interpreter.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cassert>
#include <cstring>
#include <ctime>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "core/script/quickjs/internals.h"
#include "core/text/plain_text.h"
#include "core/text/words.h"

namespace netsplit::script {

extern "C" const char* netsplit_built_in_module(const char* name);

namespace {

constexpr std::int64_t kTicksBetweenChecks = 2'000;
constexpr std::int64_t kEpochMs = 1'735'689'600'000;  ///< Runs begin on 2025-01-01.
constexpr std::uintptr_t kStackBytes = 400 << 10;

/// Only the watchdog reads it. That ends an event whose ticks understate its work, and gives no verdict.
std::time_t processor_seconds() {
#ifdef __EMSCRIPTEN__
  constexpr clockid_t kClock = CLOCK_MONOTONIC;
#else
  constexpr clockid_t kClock = CLOCK_THREAD_CPUTIME_ID;
#endif
  timespec now{};
  clock_gettime(kClock, &now);  // tidy: allow clock, because it decides no verdict
  return now.tv_sec;
}

/// The first of the user's lines in a stack trace, whose lines look like "at f (node.js:3:9)" or "at node.js:3:9".
FileLocation location_in(std::string_view stack, const Program& program) {
  while (!stack.empty()) {
    const std::string_view line = take_line(stack);
    for (const SourceFile& file : program) {
      const std::size_t at = line.rfind(file.name + ':');
      if (at == std::string_view::npos || at == 0 || (line[at - 1] != '(' && line[at - 1] != ' ')) continue;
      const std::string_view rest = line.substr(at + file.name.size() + 1);
      const std::int64_t number = parse_integer(rest.substr(0, rest.find(':'))).value_or(0);
      const std::int64_t lines = std::count(file.text.begin(), file.text.end(), '\n') + 1;
      return {file.name, static_cast<std::size_t>(std::clamp<std::int64_t>(number, 0, lines))};
    }
  }
  return {};
}

}  // namespace

/// A Failure is thrown straight through QuickJS, so no script can catch it.
class Interpreter::Engine : QjsHost {
 public:
  Engine(std::shared_ptr<const Program> program, std::size_t limit, EventBudget budget)
      : QjsHost{}, arena(limit), program_(std::move(program)), budget_(budget) {
    charges_built_ins = budget.charges_built_ins;
    check_budget = [](QjsHost* host) { static_cast<Engine*>(host)->check_ticks(); };
    too_deep = [](QjsHost* host) {
      static_cast<Engine*>(host)->exceed(fmt::format("calls or data are nested more than {} deep", kDeepestCalls));
    };
  }

  EventResult handle(const Input& input) {
    begin_event(input);
    try {
      if (!context) boot();
      qjs_seed_random(context, input.seed);
      dispatch(input);
    } catch (Failure& failure) {
      if (failure.is_limit || !result_.failure) result_.failure = std::move(failure);
    }
    result_.ticks = ticks;
    return std::exchange(result_, {});
  }

  Arena arena;
  // These point into the arena, and never change after the first event.
  JSContext* context = nullptr;
  JSValue entry_points{};
  QjsVariables* variables = nullptr;

 private:
  static Engine& of(JSContext* ctx) { return *static_cast<Engine*>(JS_GetContextOpaque(ctx)); }

  void begin_event(const Input& input) {
    ticks = 0;
    next_check = kTicksBetweenChecks;
    depth_left = kDeepestCalls;
    stack_limit = reinterpret_cast<std::uintptr_t>(__builtin_frame_address(0)) - kStackBytes;
    wall_ms = kEpochMs + std::chrono::floor<std::chrono::milliseconds>(input.wall).count();
    elapsed_ = input.elapsed;
    output_bytes_ = 0;
    watchdog_.reset();
    rejected_.clear();

    qjs_enter(this);
  }

  CallSite call_site() const {
    std::array<QjsFrame, 6> frames;
    const auto* end = frames.data() + (context ? qjs_user_frames(context, frames.data(), frames.size()) : 0);
    const auto* first = std::find_if(std::as_const(frames).data(), end,
                                     [&](const QjsFrame& f) { return program_->front().name == f.file; });
    if (first == end) first = frames.data();
    if (first == end) return {};
    CallSite site{{first->file, static_cast<std::size_t>(first->line)}};
    for (std::size_t found = 0; ++first != end && found < site.callers.size();)
      if (site.at.file == first->file && first->line != first[-1].line)
        site.callers[found++] = static_cast<std::uint32_t>(first->line);
    return site;
  }

  [[noreturn]] void exceed(std::string what) const {
    const FileLocation at = call_site().at;
    throw Failure{true, std::move(what), at.line != 0 ? at : result_.busy_at};
  }

  void check_ticks() {
    // In a loop of promise jobs, the user's code is on the stack only now and then.
    const FileLocation at = call_site().at;
    if (at.line != 0) result_.busy_at = at;
    next_check = ticks + kTicksBetweenChecks + (at.line == 0 ? ticks % 7 : 0);
    if (!watchdog_) watchdog_ = processor_seconds() + budget_.watchdog_seconds;
    if (ticks > budget_.ticks || processor_seconds() > *watchdog_)
      exceed("one event runs for too long, as in an endless loop. Time passes only between events");
  }

  static void* allocate(JSMallocState* state, std::size_t bytes) {
    auto& engine = *static_cast<Engine*>(state->opaque);
    void* block = engine.arena.allocate(bytes);
    if (!block) engine.exceed(fmt::format("it needs more than its {} MB of memory", engine.arena.limit() >> 20));
    state->malloc_size += Arena::size_of(block);
    return block;
  }

  static void release(JSMallocState* state, void* block) {
    state->malloc_size -= Arena::size_of(block);
    if (block) static_cast<Engine*>(state->opaque)->arena.release(block);
  }

  static void* reallocate(JSMallocState* state, void* block, std::size_t bytes) {
    const std::size_t before = Arena::size_of(block);
    if (bytes <= before && bytes > before / 2) return block;
    void* moved = bytes == 0 ? nullptr : allocate(state, bytes);
    if (block && moved) std::memcpy(moved, block, std::min(before, bytes));
    release(state, block);
    return moved;
  }

  JSValue string_of(std::string_view text) const { return JS_NewStringLen(context, text.data(), text.size()); }

  std::string text_of(JSValue value) const {
    std::size_t length = 0;
    const char* characters = JS_ToCStringLen(context, &length, value);
    if (!characters) return {};
    std::string text(characters, length);
    JS_FreeCString(context, characters);
    return text;
  }

  double number_of(JSValue value) const {
    double number = 0;
    return JS_ToFloat64(context, &number, value) == 0 && number > 0 ? std::min(number, 4e9) : 0;
  }

  /// Frees the function and its arguments.
  JSValue call(JSValue function, JSValue first, JSValue second) const {
    std::array<JSValue, 2> arguments{first, second};
    const JSValue result = JS_Call(context, function, JS_UNDEFINED, arguments.size(), arguments.data());
    for (const JSValue used : {function, first, second}) JS_FreeValue(context, used);
    return result;
  }

  /// Calls a function that boot.js exports. Returns nothing if it throws, and an empty text for null.
  std::optional<std::string> ask(const char* name, JSValue first, JSValue second) const {
    const JSValue result = call(JS_GetPropertyStr(context, entry_points, name), first, second);
    if (JS_IsException(result)) return std::nullopt;
    std::string text = JS_IsNull(result) ? "" : text_of(result);
    JS_FreeValue(context, result);
    return text;
  }

  std::optional<std::string_view> source_of(const std::string& name) const {
    if (const char* built_in = netsplit_built_in_module(name.c_str())) return built_in;
    for (const SourceFile& file : *program_)
      if (file.name == name) return file.text;
    return std::nullopt;
  }

  /// Wraps a file as CommonJS does, on the same lines.
  JSValue compile(const std::string& name) const {
    const std::string_view source = source_of(name).value_or("");
    const std::string wrapped =
        fmt::format("(function (exports, require, module, {}{}{}\n}})",
                    name.starts_with(QJS_BUILT_IN) ? "host) { 'use strict';" : "__filename, __dirname) {",
                    source.starts_with("#!") ? "//" : "", source);
    return JS_Eval(context, wrapped.c_str(), wrapped.size(), name.c_str(), JS_EVAL_TYPE_GLOBAL);
  }

  // The members of `host`, which web/toolchain/types/script.d.ts describes. QuickJS pads `values` with undefined.

  JSValue host_output(const JSValue* values) {
    Output output{static_cast<Output::Kind>(JS_VALUE_GET_INT(values[0])),
                  text_of(values[1]),
                  static_cast<std::uint32_t>(number_of(values[2])),
                  Duration{static_cast<std::int64_t>(number_of(values[3]) * 1e6)},
                  {}};
    if (output.kind != Output::Kind::cancel) output.site = call_site();
    output_bytes_ += output.text.size();
    if (result_.outputs.size() == kMostOutputs)
      exceed(fmt::format("one event makes more than {} messages, timers or log lines", kMostOutputs));
    if (output_bytes_ > kMostOutputBytes)
      exceed(fmt::format("one event writes more than {} MB", kMostOutputBytes >> 20));
    result_.outputs.push_back(std::move(output));
    return JS_UNDEFINED;
  }
  JSValue host_source(const JSValue* values) {
    const std::string name = text_of(values[0]);
    const auto source = source_of(name);
    if (source && !name.starts_with(QJS_BUILT_IN) && name != program_->front().name) result_.loaded_files.insert(name);
    return source ? string_of(*source) : JS_NULL;
  }
  JSValue host_compile(const JSValue* values) const { return compile(text_of(values[0])); }
  JSValue host_import(const JSValue* values) const {
    return JS_LoadModule(context, "", ("./" + text_of(values[0])).c_str());
  }
  JSValue host_elapsed(const JSValue*) const {
    return JS_NewFloat64(context, static_cast<double>(elapsed_.count()) / 1e6);
  }
  JSValue host_caller(const JSValue*) const {
    const FileLocation at = call_site().at;
    return string_of(fmt::format("at {}:{}", at.file, at.line));
  }
  JSValue host_fail(const JSValue* values) {
    if (!result_.failure) result_.failure = {false, one_line(text_of(values[0]), 200), call_site().at};
    return JS_Throw(context, JS_NULL);
  }

  template <auto kMember>
  void define(JSValue host, const char* name) {
    const auto function = [](JSContext* ctx, JSValue, int, JSValue* values) { return (of(ctx).*kMember)(values); };
    JS_SetPropertyStr(context, host, name, JS_NewCFunction(context, function, name, 4));
  }

  JSValue new_host() {
    const JSValue host = JS_NewObjectProto(context, JS_NULL);
    define<&Engine::host_output>(host, "output");
    define<&Engine::host_source>(host, "source");
    define<&Engine::host_compile>(host, "compile");
    define<&Engine::host_import>(host, "import");
    define<&Engine::host_elapsed>(host, "elapsed");
    define<&Engine::host_caller>(host, "caller");
    define<&Engine::host_fail>(host, "fail");
    JS_SetPropertyStr(context, host, "main", string_of(program_->front().name));
    for (int kind = 0; const char* name : {"LINE", "LOG", "ARM", "CANCEL", "STORE", "CLAIM", "STANDING", "REPORT"})
      JS_SetPropertyStr(context, host, name, JS_NewInt32(context, kind++));
    return host;
  }

  static char* resolve_module(JSContext* ctx, const char* from, const char* name, void*) {
    const auto file = of(ctx).ask("resolve", of(ctx).string_of(from), of(ctx).string_of(name));
    return file ? js_strdup(ctx, file->c_str()) : nullptr;
  }

  static JSModuleDef* load_module(JSContext* ctx, const char* name, void*) {
    const auto source = of(ctx).ask("moduleSource", of(ctx).string_of(name), JS_UNDEFINED);
    if (!source) return nullptr;
    const JSValue compiled =
        JS_Eval(ctx, source->c_str(), source->size(), name, JS_EVAL_TYPE_MODULE | JS_EVAL_FLAG_COMPILE_ONLY);
    return JS_IsException(compiled) ? nullptr : static_cast<JSModuleDef*>(JS_VALUE_GET_PTR(compiled));
  }

  static void track_rejection(JSContext* ctx, JSValue promise, JSValue, JS_BOOL is_handled, void*) {
    std::vector<JSValue>& rejected = of(ctx).rejected_;
    if (!is_handled) return rejected.push_back(JS_DupValue(ctx, promise));
    if (std::erase_if(rejected, [&](JSValue other) { return JS_VALUE_GET_PTR(other) == JS_VALUE_GET_PTR(promise); }) >
        0)
      JS_FreeValue(ctx, promise);
  }

  /// Leaves out WeakRef, which would show when garbage is collected.
  void boot() {
    static constexpr JSMallocFunctions kAllocator{&allocate, &release, &reallocate, &Arena::size_of};
    JSRuntime* runtime = JS_NewRuntime2(&kAllocator, this);
    JS_SetStripInfo(runtime, JS_STRIP_SOURCE);
    JS_SetModuleLoaderFunc(runtime, &resolve_module, &load_module, nullptr);
    JS_SetHostPromiseRejectionTracker(runtime, &track_rejection, nullptr);
    context = JS_NewContextRaw(runtime);
    JS_SetContextOpaque(context, this);
    for (const auto add : {JS_AddIntrinsicBaseObjects, JS_AddIntrinsicDate, JS_AddIntrinsicEval, JS_AddIntrinsicRegExp,
                           JS_AddIntrinsicJSON, JS_AddIntrinsicProxy, JS_AddIntrinsicMapSet, JS_AddIntrinsicTypedArrays,
                           JS_AddIntrinsicPromise})
      add(context);
    entry_points = JS_NewObject(context);
    std::array<JSValue, 4> arguments{entry_points, JS_UNDEFINED, JS_UNDEFINED, new_host()};
    [[maybe_unused]] const JSValue booted =
        JS_Call(context, compile(QJS_BUILT_IN "boot"), JS_UNDEFINED, arguments.size(), arguments.data());
    assert(!JS_IsException(booted));
    variables = qjs_new_variables(context);
  }

  /// Fails, as Node.js would, unless the program listens for this event of `process`. Frees the error.
  void raise(JSValue error, const char* event) const {
    const bool is_unsupported =
        JS_IsError(context, error) && JS_IsBool(JS_GetPropertyStr(context, error, "unsupported"));
    const std::string text = ask("describeError", error, string_of(event)).value_or("An error handler has failed");
    if (text.empty()) return;
    std::string_view stack = text;
    const std::string_view what = take_line(stack);
    throw Failure{is_unsupported, one_line(what, 300), location_in(stack, *program_)};
  }

  void dispatch(const Input& input) {
    const JSValue handler = JS_GetPropertyUint32(context, entry_points, static_cast<std::uint32_t>(input.kind));
    const JSValue result = call(handler, string_of(input.text), JS_NewUint32(context, input.id));
    if (JS_IsException(result)) raise(JS_GetException(context), "uncaughtException");
    JS_FreeValue(context, result);
    JSRuntime* runtime = JS_GetRuntime(context);
    while (JS_IsJobPending(runtime) || !rejected_.empty()) {
      JSContext* same = nullptr;
      const int status = JS_ExecutePendingJob(runtime, &same);
      if (status < 0) raise(JS_GetException(context), "uncaughtException");
      if (status != 0) continue;
      for (const JSValue promise : std::exchange(rejected_, {})) {
        raise(JS_PromiseResult(context, promise), "unhandledRejection");
        JS_FreeValue(context, promise);
      }
    }
  }

  std::shared_ptr<const Program> program_;
  EventBudget budget_;
  // Of the event that is being handled:
  EventResult result_;
  Time elapsed_{};
  std::size_t output_bytes_ = 0;
  std::optional<std::time_t> watchdog_;
  std::vector<JSValue> rejected_;  ///< Promises without a handler so far.
};

Interpreter::Interpreter(std::shared_ptr<const Program> program, std::size_t memory_limit, EventBudget budget)
    : engine_(std::make_unique<Engine>(std::move(program), memory_limit, budget)) {}

Interpreter::~Interpreter() = default;

EventResult Interpreter::handle(const Input& input) { return engine_->handle(input); }

void Interpreter::watch_variables() {
  qjs_watch_variables(engine_->context, engine_->entry_points, engine_->variables);
}

Members Interpreter::members(std::span<const std::uint32_t> path, std::uint32_t first, std::uint32_t end) const {
  Members found;
  const auto add = [](void* list, const char* name, const char* value, int has_members) {
    static_cast<Members*>(list)->selected.push_back({name, value, has_members != 0});
  };
  const QjsSelection selection{path.data(), path.size(), first, end, add, &found};
  found.total = qjs_show_variables(engine_->context, engine_->variables, &selection);
  return found;
}

std::uint64_t Interpreter::heap_hash() const { return qjs_hash_heap(engine_->context, engine_->entry_points); }

Arena& Interpreter::arena() { return engine_->arena; }

}  // namespace netsplit::script
