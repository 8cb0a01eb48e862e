// The site that web/play serves while the rest compiles, made by page.py of the built page's player.
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pageFolder, root } from "./browser.mjs";

let folder;

/** Returns its folder. It is made once, and must not be changed. */
export function halfBuiltSite() {
  if (folder) return join(folder, "site");
  folder = mkdtempSync(join(tmpdir(), "netsplit-"));
  process.on("exit", () => rmSync(folder, { recursive: true }));
  const [program, minifier] = [join(folder, "program"), join(folder, "minify")];
  mkdirSync(program);
  for (const name of ["player.js", "player.wasm"]) symlinkSync(join(pageFolder, name), join(program, name));
  writeFileSync(minifier, "#!/bin/sh\nexec cat\n", { mode: 0o700 });
  execFileSync(process.execPath, ["--liftoff-only", "--wasm-lazy-compilation", join(root, "web/toolchain/can_open.mjs"), program, "player", root]);
  execFileSync("python3", [join(root, "web/toolchain/page.py"), join(folder, "site"), root, program, minifier]);
  return join(folder, "site");
}
