// A part of hooks.c. Walks the heap breadth first with the garbage collector's own marking functions, and numbers objects by
// their first visit. Two heaps that differ only in addresses and garbage give the same hash.

typedef struct {
  JSContext* ctx;
  uint64_t hash;
  BOOL incomplete;
  JSGCObjectHeader** visited;  ///< In order. Symbols are listed too, with the lowest bit set.
  uint32_t count;
  uint32_t* numbers;  ///< Open addressing by address: an index of `visited` plus 1, or 0.
  uint32_t capacity;  ///< Of `numbers`: a power of two, and twice that of `visited`.
} Walk;

static _Thread_local Walk walk;

static void walk_mix(uint64_t word) {
  walk.hash = (walk.hash ^ word) * 0x9fb21c651e98df25u;
  walk.hash ^= walk.hash >> 29;
}

static void walk_bytes(const void* bytes, size_t size) {
  walk_mix(size);
  for (size_t i = 0; i < size; ++i) walk_mix(((const uint8_t*)bytes)[i]);
}

static uint32_t* walk_number_of(const void* address) {
  uint32_t at = (uint64_t)(uintptr_t)address * 0x9e3779b97f4a7c15u >> 32;
  while (walk.numbers[at &= walk.capacity - 1] != 0 && walk.visited[walk.numbers[at] - 1] != address) ++at;
  return &walk.numbers[at];
}

static BOOL walk_grow(void) {
  const uint32_t capacity = max_uint32(4096, walk.capacity * 2);
  void* visited = (realloc)(walk.visited, capacity / 2 * sizeof *walk.visited);
  if (visited) walk.visited = visited;
  uint32_t* numbers = visited ? calloc(capacity, sizeof *numbers) : NULL;
  if (!numbers) return FALSE;
  (free)(walk.numbers);
  walk.numbers = numbers;
  walk.capacity = capacity;
  for (uint32_t i = 0; i < walk.count; ++i) *walk_number_of(walk.visited[i]) = i + 1;
  return TRUE;
}

static void walk_identity(void* address) {
  if (walk.count == walk.capacity / 2 && !walk_grow()) {
    walk.incomplete = TRUE;
    return;
  }
  uint32_t* number = walk_number_of(address);
  if (*number == 0) {
    walk.visited[walk.count] = address;
    *number = ++walk.count;
  }
  walk_mix(*number);
}

static BOOL walk_is_symbol(const void* visited) { return (uintptr_t)visited & 1; }

/// Which objects share a shape is an accident of their history, so only its prototype counts.
static void walk_reference(JSRuntime* rt, JSGCObjectHeader* object) {
  void* target = object->gc_obj_type == JS_GC_OBJ_TYPE_SHAPE ? (void*)((JSShape*)object)->proto : object;
  target ? walk_identity(target) : walk_mix(0);
}

static void walk_characters(JSValue text) {
  if (JS_VALUE_GET_TAG(text) == JS_TAG_STRING_ROPE) {
    walk_characters(JS_VALUE_GET_STRING_ROPE(text)->left);
    return walk_characters(JS_VALUE_GET_STRING_ROPE(text)->right);
  }
  const JSString* string = JS_VALUE_GET_STRING(text);
  for (uint32_t i = 0; i < string->len; ++i) walk_mix(string_get(string, i));
}

/// In 32-bit words without the extension of its sign, since limbs have another size in WebAssembly.
static void walk_big_int(const JSBigInt* number) {
  const int32_t* words = (const int32_t*)number->tab;
  size_t count = number->len * (JS_LIMB_BITS / 32);
  while (count > 1 && words[count - 1] == words[count - 2] >> 31) --count;
  walk_mix('b');
  walk_bytes(words, count * sizeof *words);
}

static void walk_number(double number) {
  walk_mix('n');
  walk_mix(isnan(number) ? 1 : float64_as_uint64(number));
}

static void walk_value(JSValue value) {
  enum { kLongestString = 1 << 16 };  // A few bytes of ropes, or many references, can stand for gigabytes.
  JSBigIntBuf buffer;
  switch (JS_VALUE_GET_NORM_TAG(value)) {
    case JS_TAG_INT: return walk_number(JS_VALUE_GET_INT(value));
    case JS_TAG_FLOAT64: return walk_number(JS_VALUE_GET_FLOAT64(value));
    case JS_TAG_SHORT_BIG_INT: return walk_big_int(js_bigint_set_short(&buffer, value));
    case JS_TAG_BIG_INT: return walk_big_int(JS_VALUE_GET_PTR(value));
    case JS_TAG_STRING:
    case JS_TAG_STRING_ROPE:
      walk.incomplete |= string_rope_get_len(value) > kLongestString;
      walk_mix('s');
      walk_mix(string_rope_get_len(value));
      if (!walk.incomplete) walk_characters(value);
      return;
    case JS_TAG_SYMBOL:
      walk_identity((char*)JS_VALUE_GET_PTR(value) + 1);
      return walk_value(JS_MKPTR(JS_TAG_STRING, JS_VALUE_GET_PTR(value)));
    case JS_TAG_OBJECT:
    case JS_TAG_FUNCTION_BYTECODE: walk_mix('o'); return walk_identity(JS_VALUE_GET_PTR(value));
    case JS_TAG_BOOL:
    case JS_TAG_CATCH_OFFSET: walk_mix(JS_VALUE_GET_TAG(value)); return walk_mix(JS_VALUE_GET_INT(value));
    default: return walk_mix(JS_VALUE_GET_TAG(value));
  }
}

static void walk_atom(JSAtom atom) {
  if (__JS_AtomIsTaggedInt(atom) || __JS_AtomIsConst(atom)) return walk_mix(atom);
  JSString* name = walk.ctx->rt->atom_array[atom];
  walk_value(JS_MKPTR(name->atom_type == JS_ATOM_TYPE_STRING ? JS_TAG_STRING : JS_TAG_SYMBOL, name));
}

/// The state of an object that its marking function leaves out.
static void walk_class_state(const JSObject* object) {
  if (object->class_id >= JS_CLASS_UINT8C_ARRAY && object->class_id <= JS_CLASS_DATAVIEW) {
    if (object->u.typed_array) walk_mix((uint64_t)object->u.typed_array->offset << 32 | object->u.typed_array->length);
    return;
  }
  switch (object->class_id) {
    case JS_CLASS_REGEXP: return walk_bytes(object->u.regexp.bytecode->u.str8, object->u.regexp.bytecode->len);
    case JS_CLASS_ARRAY_BUFFER:
    case JS_CLASS_SHARED_ARRAY_BUFFER:
      return walk_bytes(object->u.array_buffer->data, object->u.array_buffer->byte_length);
    case JS_CLASS_ARRAY_ITERATOR:
    case JS_CLASS_STRING_ITERATOR:
      return walk_mix(object->u.array_iterator_data->idx * 4ull + object->u.array_iterator_data->kind);
    case JS_CLASS_C_FUNCTION_DATA: return walk_mix(object->u.c_function_data_record->magic);
    case JS_CLASS_GENERATOR: return walk_mix(object->u.generator_data->state);
    case JS_CLASS_ASYNC_GENERATOR: return walk_mix(object->u.async_generator_data->state);
    case JS_CLASS_PROXY: return walk_mix(object->u.proxy_data->is_revoked);
    case JS_CLASS_PROMISE:
      return walk_mix(object->u.promise_data->promise_state * 2 + object->u.promise_data->is_handled);
    case JS_CLASS_PROMISE_RESOLVE_FUNCTION:
    case JS_CLASS_PROMISE_REJECT_FUNCTION:
      return walk_mix(object->u.promise_function_data->presolved->already_resolved);
    case JS_CLASS_FOR_IN_ITERATOR:
    case JS_CLASS_MAP_ITERATOR:
    case JS_CLASS_SET_ITERATOR:
    case JS_CLASS_REGEXP_STRING_ITERATOR:
    case JS_CLASS_WEAKMAP:
    case JS_CLASS_WEAKSET: walk.incomplete = TRUE;
  }
}

static void walk_object(JSGCObjectHeader* header) {
  walk_mix(header->gc_obj_type);
  if (header->gc_obj_type == JS_GC_OBJ_TYPE_JS_OBJECT) {
    JSObject* object = (JSObject*)header;
    walk_mix(object->class_id * 2 + object->extensible);
    for (int i = 0; i < object->shape->prop_count; ++i) {
      const JSShapeProperty* property = &get_shape_prop(object->shape)[i];
      if (property->atom == JS_ATOM_NULL) continue;
      walk_atom(property->atom);
      walk_mix(property->flags);
    }
    walk_class_state(object);
  } else if (header->gc_obj_type == JS_GC_OBJ_TYPE_FUNCTION_BYTECODE) {
    // The table of lines tells the functions of one file apart. What eval() made has no file.
    const JSFunctionBytecode* code = (JSFunctionBytecode*)header;
    char buffer[ATOM_GET_STR_BUF_SIZE];
    walk.incomplete |= JS_AtomGetStr(walk.ctx, buffer, sizeof buffer, code->debug.filename)[0] == '<';
    walk_atom(code->debug.filename);
    return walk_bytes(code->debug.pc2line_buf, code->debug.pc2line_len);
  } else if (header->gc_obj_type == JS_GC_OBJ_TYPE_ASYNC_FUNCTION) {
    const JSAsyncFunctionState* state = (JSAsyncFunctionState*)header;
    if (!state->is_completed)
      walk_mix(state->frame.cur_pc - JS_VALUE_GET_OBJ(state->frame.cur_func)->u.func.function_bytecode->byte_code_buf);
  }
  mark_children(walk.ctx->rt, header, walk_reference);
}

/// Leaves all reachable objects in `walk.visited`, until walk_end.
static void walk_heap(JSContext* ctx, JSValue root) {
  walk = (Walk){.ctx = ctx, .hash = 1};
  walk_value(root);
  walk_identity(ctx);
  for (uint32_t i = 0; i < walk.count; ++i)
    if (!walk_is_symbol(walk.visited[i])) walk_object(walk.visited[i]);
}

static void walk_end(void) {
  (free)(walk.visited);
  (free)(walk.numbers);
}

uint64_t qjs_hash_heap(JSContext* ctx, JSValue root) {
  walk_heap(ctx, root);
  walk_end();
  return walk.incomplete ? 0 : walk.hash;
}
