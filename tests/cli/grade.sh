#!/usr/bin/env bash
# Homework results on the command line. What counts, and why, is tried in tests/homework.
set -u
. "$(dirname "${BASH_SOURCE[0]}")/expect.bash"

ada=tests/fuzz/corpus/homework/result.json
link="$(cat tests/fuzz/corpus/homework/link.txt)"
status 0 "$NETSPLIT" grade "$ada" --homework "$link"
grep -qE '^Ada +2 +2$' "$work/out" || fail "Ada has no two points: $(cat "$work/out")"
says out 'can be forged'
status 0 "$NETSPLIT" grade "$ada" --json
says out '"marks":["right","right"]'
python3 -m json.tool "$work/out" >/dev/null || fail "--json is no JSON"
"$NETSPLIT" grade - --format csv <"$ada" >"$work/out" 2>"$work/err" || fail "standard input"
says out ',2,,,0,0,'
status 0 "$NETSPLIT" grade "$ada"
says out 'For totals, add --homework'
grep -q Total "$work/out" && fail "a total without the homework"

mkdir -p "$work/class/eve"
cp "$ada" "$work/class/ada.json"
sed 's/"Eve"/"=Eve\\u001b[2J"/' tests/fuzz/corpus/homework/false_claim.json >"$work/class/eve/result.json"
status 1 "$NETSPLIT" grade "$work/class" --homework "$link"
says out 'False claim'
says out '1 of 2 wrong'
grep -q $'\e' "$work/out" && fail "a name steers the terminal"
status 1 "$NETSPLIT" grade "$work/class" --format csv
says out "\"'=Eve"

sed -E 's/"tasks":"[0-9a-f]+"/"tasks":"0"/' "$ada" >"$work/old.json"
status 3 "$NETSPLIT" grade "$work/old.json"
says out '0+2?'

# Every file is graded or named, whatever it is called and however it is packed.
mkdir -p "$work/all/deep/er"
python3 - "$ada" "$work/all" <<'PYTHON'
import io, pathlib, sys, zipfile
result, folder = pathlib.Path(sys.argv[1]).read_text(), pathlib.Path(sys.argv[2])
of = lambda name: result.replace('"Ada"', f'"{name}"')
def zipped(files, method=zipfile.ZIP_DEFLATED):
    with zipfile.ZipFile(packed := io.BytesIO(), "w", method) as archive:
        for name, content in files.items():
            archive.writestr(name, content)
    return packed.getvalue()
for name, student in {"b": "B", "c.json (1)": "C", "deep/er/d.json": "D", "again.json": "B"}.items():
    (folder / name).write_text(of(student))
(folder / "class.zip").write_bytes(zipped({
    "e/": "", "e/r.json": of("E"), "f.zip": zipped({"r.json": of("F").encode("utf-16")}, zipfile.ZIP_STORED), "essay.pdf": "%PDF",
    "essay.docx": zipped({"word/document.xml": "<a/>"}), "__MACOSX/e/._r.json": "x", "long.json": " " * 50_000_000}))
(folder / "cut.zip").write_bytes(zipped({"r.json": of("G")})[:-30])
(folder / "flipped.zip").write_bytes(zipped({"r.json": of("H")}, zipfile.ZIP_STORED).replace(b'"H"', b'"I"'))
(folder / "many.zip").write_bytes(zipped({str(i): "" for i in range(5001)}))
PYTHON
status 2 "$NETSPLIT" grade "$work/all" --homework "$link" --format json
python3 - "$work/out" <<'PYTHON' || fail "not every file is graded or named: $(cat "$work/out")"
import json, sys
grades = json.load(open(sys.argv[1]))
names = lambda field: sorted(each["file"].partition("/all/")[2] for each in grades[field])
assert [(each["student"], each["points"]) for each in grades["students"]] == [(name, 2) for name in "BCDEF"]
assert names("repeated") == ["b"]
assert names("refused") == ["class.zip/essay.docx", "class.zip/essay.pdf", "class.zip/long.json", "cut.zip", "flipped.zip/r.json", "many.zip"]
PYTHON

head -c 100 "$ada" >"$work/cut.json"
sed 's/Week 3/Week 4/' "$ada" >"$work/other.json"
for bad in cut.json other.json missing.json; do
  status 2 "$NETSPLIT" grade "$work/$bad" "$ada" --homework "$link"
  one_error_line
  says err "$bad"
  says out "$bad"
  says out Ada
done
status 2 "$NETSPLIT" grade "$ada" --homework ''
says err 'expected a link'
exit "$failures"
