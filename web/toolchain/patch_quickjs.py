#!/usr/bin/env python3
"""patch_quickjs.py QUICKJS.c OUT.c: QuickJS with calls to the hooks in core/script/quickjs/hooks.c.

They give it a budget, a limit on recursion and a clock that are the same on every platform. A pattern that no longer matches
fails the build.
"""
import re
import sys
from pathlib import Path

RECURSIVE = ["JS_CallInternal", "js_call_c_function", "js_call_bound_function", "js_c_function_data_call", "js_parse_unary",
             "js_parse_assign_expr2", "js_parse_postfix_expr", "js_parse_statement_or_decl", "js_parse_function_decl2",
             "js_parse_destructuring_element", "json_parse_value", "js_json_to_str", "internalize_json_property",
             "JS_FlattenIntoArray", r"js_proxy_(?!mark|finalizer)\w+"]

# A function's name, and the statement that it begins with.
PROLOGUES = [
    *[(name, "HOOK_NEST;") for name in RECURSIVE],
    ("js_poll_interrupts", "hook_charge(1); return 0;"),
    ("js_call_c_function", "hook_charge_builtin(func_obj, this_obj, argc, argv);"),
    ("JS_(?:TryGet|Get|Set|Delete)PropertyInt64|js_array_cmp_generic|js_json_to_str|json_parse_value", "hook_charge(1);"),
    ("JS_GetOwnPropertyNamesInternal", "hook_charge(hook_size(JS_MKPTR(JS_TAG_OBJECT, p)) / 2);"),
    ("js_append_enumerate", "hook_charge(hook_size(sp[-1]) / 2);"),
    ("string_cmp", "hook_charge(len / 64);"),
    ("lre_check_timeout", "hook_charge(2000); return 0;"),
    ("js_check_stack_overflow", "return hook_check_stack(alloca_size);"),
    ("js_compile_regexp", "hook_check_pattern(pattern);"),
    ("date_now", "return current_host->wall_ms;"),
    ("getTimezoneOffset", "return 0;"),
    ("JS_MarkValue", "if (mark_func == walk_reference) { walk_value(val); return; }"),
    # Otherwise `while (true) {}` has no line.
    ("js_parse_statement_or_decl", "emit_source_pos(s, s->token.ptr);"),
]

REPLACEMENTS = [
    (r"#define CONFIG_ATOMICS\n", "\n"),
    (r"(#define JS_BIGINT_MAX_SIZE \()\(1024 \* 1024\)", r"\g<1>8192"),
    # A frame knows its position at its start and after each jump, and not only during a call.
    (r"\n    pc = b->byte_code_buf;\n", r"\n    sf->cur_pc = pc = b->byte_code_buf;\n"),
    (r"( {12})(if \(unlikely\(js_poll_interrupts\(ctx\)\)\)\n +goto exception;)", r"\1sf->cur_pc = pc + 1; \2"),
]


def replaced(source: str, pattern: str, replacement: str) -> str:
    result, count = re.subn(pattern, replacement, source)
    if count == 0:
        sys.exit(f"patch_quickjs.py: nothing matches {pattern}")
    return result


def main(original: str, out: str) -> None:
    source = Path(original).read_text(encoding="utf-8")
    for name, statement in PROLOGUES:
        source = replaced(source, rf"(?m)^\w[\w *]*[ *](?:{name})\([^;{{)]*\)\s*{{", rf"\g<0> {statement}")
    for pattern, replacement in REPLACEMENTS:
        source = replaced(source, pattern, replacement)
    Path(out).parent.mkdir(parents=True, exist_ok=True)
    Path(out).write_text(source, encoding="utf-8")


if __name__ == "__main__":
    main(*sys.argv[1:])
