// A part of hooks.c. Finds the user's variables by name, and shows their values.

enum { kMostVariables = 64, kMostFields = 32, kLongestPreview = 240, kDeepestPreview = 3 };

typedef struct {
  JSAtom name;
  JSVarRef* variable;
  BOOL by_field;  ///< It began as an object with fields, and not as an empty table.
} Watched;

struct QjsVariables {
  int first_global;
  int count;
  Watched watched[kMostVariables];
};

struct QjsVariables* qjs_new_variables(JSContext* ctx) {
  struct QjsVariables* variables = js_mallocz(ctx, sizeof *variables);
  variables->first_global = JS_VALUE_GET_OBJ(ctx->global_obj)->shape->prop_count;
  return variables;
}

/// Whether a built-in module defines its class. The fields of a timer or a stream are not the user's state.
static BOOL is_built_in(JSContext* ctx, const JSObject* object) {
  JSProperty* property;
  const JSShapeProperty* found =
      object->shape->proto ? find_own_property(&property, object->shape->proto, JS_ATOM_constructor) : NULL;
  return found && !(found->flags & JS_PROP_TMASK) && JS_GetFunctionBytecode(property->u.value) &&
         !user_code(ctx, property->u.value);
}

static JSObject* plain_object(JSContext* ctx, JSValue value) {
  JSObject* object = JS_IsObject(value) ? JS_VALUE_GET_OBJ(value) : NULL;
  return object && object->class_id == JS_CLASS_OBJECT && !is_built_in(ctx, object) ? object : NULL;
}

static BOOL is_data_field(JSContext* ctx, const JSObject* object, int index) {
  const JSShapeProperty* property = &get_shape_prop(object->shape)[index];
  return property->atom != JS_ATOM_NULL && !(property->flags & JS_PROP_TMASK) &&
         (property->flags & JS_PROP_ENUMERABLE) && !JS_IsFunction(ctx, object->prop[index].u.value);
}

static void watch_variable(JSContext* ctx, struct QjsVariables* variables, JSAtom name, JSVarRef* variable) {
  if (!variable || variables->count == kMostVariables || JS_IsFunction(ctx, *variable->pvalue)) return;
  char buffer[ATOM_GET_STR_BUF_SIZE];
  if (JS_IsSymbol(*variable->pvalue) || JS_AtomGetStr(ctx, buffer, sizeof buffer, name)[0] == '<') return;
  const JSObject* object = plain_object(ctx, *variable->pvalue);
  for (int i = 0; i < variables->count; ++i) {
    const Watched* known = &variables->watched[i];
    if (known->name == name || (object && object == plain_object(ctx, *known->variable->pvalue))) return;
  }
  ++variable->header.ref_count;
  variables->watched[variables->count++] =
      (Watched){JS_DupAtom(ctx, name), variable, object && object->shape->prop_count > 0};
}

void qjs_watch_variables(JSContext* ctx, JSValue root, struct QjsVariables* variables) {
  walk_heap(ctx, root);
  for (uint32_t i = 0; i < walk.count; ++i) {
    JSGCObjectHeader* header = walk.visited[i];
    if (walk_is_symbol(header) || header->gc_obj_type != JS_GC_OBJ_TYPE_JS_OBJECT) continue;
    const JSFunctionBytecode* code = user_code(ctx, JS_MKPTR(JS_TAG_OBJECT, header));
    for (int k = 0; code && k < code->closure_var_count; ++k)
      watch_variable(ctx, variables, code->closure_var[k].var_name, ((JSObject*)header)->u.func.var_refs[k]);
  }
  walk_end();
}

typedef struct {
  JSContext* ctx;
  int length;
  char text[kLongestPreview + 16];
} Preview;

static BOOL is_full(const Preview* preview) { return preview->length >= kLongestPreview; }

/// Cuts only between the characters of UTF-8.
static void preview_text(Preview* preview, const char* text) {
  for (int put = 0; *text && (!is_full(preview) || (put && (*text & 0xc0) == 0x80)); put = 1)
    preview->text[preview->length++] = *text++;
}

static void preview_atom(Preview* preview, JSAtom atom) {
  char buffer[ATOM_GET_STR_BUF_SIZE];
  preview_text(preview, JS_AtomGetStr(preview->ctx, buffer, sizeof buffer, atom));
}

static void preview_number(Preview* preview, double number) {
  char buffer[64];
  JSDTOATempMem scratch;
  js_dtoa(buffer, number, 10, 0, JS_DTOA_FORMAT_FREE, &scratch);
  preview_text(preview, buffer);
}

static void preview_characters(Preview* preview, JSValue text) {
  if (is_full(preview)) return;
  if (JS_VALUE_GET_TAG(text) == JS_TAG_STRING_ROPE) {
    preview_characters(preview, JS_VALUE_GET_STRING_ROPE(text)->left);
    return preview_characters(preview, JS_VALUE_GET_STRING_ROPE(text)->right);
  }
  const JSString* string = JS_VALUE_GET_STRING(text);
  for (int i = 0; i < string->len && !is_full(preview);) {
    const int code = string_getc(string, &i);
    preview->length +=
        unicode_to_utf8((uint8_t*)preview->text + preview->length, code < ' ' || is_surrogate(code) ? ' ' : code);
  }
}

static void preview_value(Preview* preview, JSValue value, int depth);

static void preview_size(Preview* preview, const char* kind, uint32_t size) {
  preview_text(preview, kind);
  preview_text(preview, "(");
  preview_number(preview, size);
  preview_text(preview, ") ");
}

static void preview_array(Preview* preview, const JSObject* array, int depth) {
  if (array->u.array.count > 5) preview_size(preview, "", array->u.array.count);
  preview_text(preview, "[");
  for (uint32_t i = 0; i < array->u.array.count && !is_full(preview); ++i) {
    preview_text(preview, i > 0 ? ", " : "");
    preview_value(preview, array->u.array.u.values[i], depth + 1);
  }
  preview_text(preview, "]");
}

static void preview_collection(Preview* preview, const JSObject* collection, int depth) {
  const BOOL is_map = collection->class_id == JS_CLASS_MAP;
  preview_size(preview, is_map ? "Map" : "Set", collection->u.map_state->record_count);
  preview_text(preview, "{");
  int shown = 0;
  const struct list_head* end = &collection->u.map_state->records;
  for (struct list_head* link = end->next; link != end && !is_full(preview); link = link->next) {
    const JSMapRecord* record = list_entry(link, JSMapRecord, link);
    if (record->empty) continue;
    preview_text(preview, shown++ > 0 ? ", " : "");
    preview_value(preview, record->key, depth + 1);
    if (!is_map) continue;
    preview_text(preview, " => ");
    preview_value(preview, record->value, depth + 1);
  }
  preview_text(preview, "}");
}

static void preview_object(Preview* preview, const JSObject* object, int depth) {
  const int kind = object->class_id;
  if (depth > kDeepestPreview) return preview_text(preview, "…");
  if (kind == JS_CLASS_ARRAY && object->fast_array) return preview_array(preview, object, depth);
  if (kind == JS_CLASS_MAP || kind == JS_CLASS_SET) return preview_collection(preview, object, depth);
  if ((kind != JS_CLASS_OBJECT && kind != JS_CLASS_ARRAY) || is_built_in(preview->ctx, object))
    return preview_atom(preview, preview->ctx->rt->class_array[kind].class_name);
  preview_text(preview, "{");
  for (int i = 0, shown = 0; i < object->shape->prop_count && !is_full(preview); ++i) {
    if (!is_data_field(preview->ctx, object, i)) continue;
    preview_text(preview, shown++ > 0 ? ", " : "");
    preview_atom(preview, get_shape_prop(object->shape)[i].atom);
    preview_text(preview, ": ");
    preview_value(preview, object->prop[i].u.value, depth + 1);
  }
  preview_text(preview, "}");
}

static void preview_big_int(Preview* preview, JSValue value) {
  JSBigIntBuf buffer;
  const JSBigInt* number =
      JS_VALUE_GET_TAG(value) == JS_TAG_BIG_INT ? JS_VALUE_GET_PTR(value) : js_bigint_set_short(&buffer, value);
  const double nearest = js_bigint_to_float64(preview->ctx, number);
  preview_text(preview, fabs(nearest) > MAX_SAFE_INTEGER ? "about " : "");
  preview_number(preview, nearest);
}

static void preview_value(Preview* preview, JSValue value, int depth) {
  switch (JS_VALUE_GET_NORM_TAG(value)) {
    case JS_TAG_INT: return preview_number(preview, JS_VALUE_GET_INT(value));
    case JS_TAG_FLOAT64: return preview_number(preview, JS_VALUE_GET_FLOAT64(value));
    case JS_TAG_SHORT_BIG_INT:
    case JS_TAG_BIG_INT: return preview_big_int(preview, value);
    case JS_TAG_BOOL: return preview_text(preview, JS_VALUE_GET_BOOL(value) ? "true" : "false");
    case JS_TAG_NULL: return preview_text(preview, "null");
    case JS_TAG_SYMBOL: return preview_text(preview, "Symbol");
    case JS_TAG_OBJECT: return preview_object(preview, JS_VALUE_GET_OBJ(value), depth);
    case JS_TAG_STRING:
    case JS_TAG_STRING_ROPE:
      preview_text(preview, "\"");
      preview_characters(preview, value);
      return preview_text(preview, "\"");
    default: return preview_text(preview, "undefined");
  }
}

/// Null unless the value is an array, a Map, a Set or an object of the user's, with something in it.
static const JSObject* container(JSContext* ctx, JSValue value) {
  if (!JS_IsObject(value)) return NULL;
  const JSObject* object = JS_VALUE_GET_OBJ(value);
  const int kind = object->class_id;
  if (kind == JS_CLASS_MAP || kind == JS_CLASS_SET) return object->u.map_state->record_count > 0 ? object : NULL;
  if (kind == JS_CLASS_ARRAY && object->fast_array) return object->u.array.count > 0 ? object : NULL;
  if (kind != JS_CLASS_ARRAY && !plain_object(ctx, value)) return NULL;
  for (int i = 0; i < object->shape->prop_count; ++i)
    if (is_data_field(ctx, object, i)) return object;
  return NULL;
}

/// A variable, or a member of a value.
typedef struct {
  JSValue value;
  JSAtom owner;
  JSAtom name;
  JSValue key;  ///< In place of a name: an index, or a key of a Map.
} Member;

static void show_member(JSContext* ctx, const struct QjsSelection* to, Member member) {
  Preview name = {ctx};
  if (member.owner != JS_ATOM_NULL) {
    preview_atom(&name, member.owner);
    preview_text(&name, ".");
  }
  member.name != JS_ATOM_NULL ? preview_atom(&name, member.name) : preview_value(&name, member.key, 1);
  Preview preview = {ctx};
  preview_value(&preview, member.value, 0);
  if (is_full(&preview)) pstrcat(preview.text, sizeof preview.text, "…");
  to->show(to->reader, name.text, preview.text, container(ctx, member.value) != NULL);
}

/// A pass over one level of a selection's path.
typedef struct {
  JSContext* ctx;
  const struct QjsSelection* selection;
  size_t level;
  uint32_t count;
  const JSObject* next;  ///< What the path leads to from this level.
} Listing;

static void list_member(Listing* list, Member member) {
  const struct QjsSelection* selection = list->selection;
  const uint32_t position = list->count++;
  if (list->level < selection->depth) {
    if (position == selection->path[list->level]) list->next = container(list->ctx, member.value);
  } else if (position >= selection->first && position < selection->end) {
    show_member(list->ctx, selection, member);
  }
}

static void list_fields(Listing* list, JSAtom owner, const JSObject* object, int first, int end) {
  for (int i = first; i < min_int(object->shape->prop_count, end); ++i)
    if (is_data_field(list->ctx, object, i))
      list_member(list, (Member){object->prop[i].u.value, owner, get_shape_prop(object->shape)[i].atom});
}

static void list_collection(Listing* list, const JSObject* collection) {
  struct list_head* link;
  list_for_each(link, &collection->u.map_state->records) {
    const JSMapRecord* record = list_entry(link, JSMapRecord, link);
    if (record->empty) continue;
    if (collection->class_id == JS_CLASS_MAP)
      list_member(list, (Member){record->value, .key = record->key});
    else
      list_member(list, (Member){record->key, .key = JS_NewUint32(list->ctx, list->count)});
  }
}

static void list_container(Listing* list, const JSObject* object) {
  if (object->class_id == JS_CLASS_MAP || object->class_id == JS_CLASS_SET) return list_collection(list, object);
  if (!object->fast_array) return list_fields(list, JS_ATOM_NULL, object, 0, object->shape->prop_count);
  for (uint32_t i = 0; i < object->u.array.count; ++i)
    list_member(list, (Member){object->u.array.u.values[i], .key = JS_NewUint32(list->ctx, i)});
}

static void list_variables(Listing* list, const struct QjsVariables* variables) {
  for (int i = 0; i < variables->count; ++i) {
    const Watched* watched = &variables->watched[i];
    const JSObject* object = plain_object(list->ctx, *watched->variable->pvalue);
    if (watched->by_field && object && object->shape->prop_count <= kMostFields)
      list_fields(list, watched->name, object, 0, kMostFields);
    else
      list_member(list, (Member){*watched->variable->pvalue, .name = watched->name});
  }
  list_fields(list, JS_ATOM_NULL, JS_VALUE_GET_OBJ(list->ctx->global_obj), variables->first_global,
              variables->first_global + kMostFields);
}

uint32_t qjs_show_variables(JSContext* ctx, const struct QjsVariables* variables,
                            const struct QjsSelection* selection) {
  Listing list = {ctx, selection};
  list_variables(&list, variables);
  while (list.next) {
    const JSObject* object = list.next;
    list = (Listing){ctx, selection, list.level + 1};
    list_container(&list, object);
  }
  return list.level == selection->depth ? list.count : 0;
}
