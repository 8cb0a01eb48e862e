// Renews web/manual/pictures from the built page: node tests/browser/pictures/take.mjs [NAME...]
// NETSPLIT names the command line; for the page, see ../browser.mjs. A scene that fails leaves its last screen in build/screenshots.
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { close, keepPicture, open, picture, root } from "../browser.mjs";
import { Reader } from "./reader.mjs";
import { scenes } from "./scenes.mjs";

const WIDTH = 944; // That of the manual's column, so that a desktop shows each pixel.

/** Plays a scene. Its picture is its last screen, or an animation if it has recorded frames. */
async function take(/** @type {string} */ name) {
  const { play, ...options } = scenes[name];
  const cleanups = [];
  const { page } = await open({ after: (cleanup) => cleanups.push(cleanup) },
    { width: WIDTH, height: 580, scale: 1, reduced: true, ...options });
  const reader = new Reader(page);
  try {
    await play(reader, page);
    const file = `web/manual/pictures/${name}.${reader.frames.length ? "gif" : "png"}`;
    if (!reader.frames.length) await reader.record(0);
    execFileSync(join(root, "tests/browser/pictures/encode.py"), [join(root, file)], { input: JSON.stringify(reader.frames) });
    console.log(file);
  } catch (error) {
    keepPicture(name, await picture(page));
    console.error(`${name}: ${error.message}`);
    process.exitCode = 1;
  }
  for (const cleanup of cleanups) await cleanup();
}

const names = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(scenes);
const unknown = names.find((name) => !Object.hasOwn(scenes, name));
if (unknown) {
  console.error(`found "${unknown}", expected one of ${Object.keys(scenes).join(", ")}`);
  process.exit(2);
}
try {
  for (const name of names) await take(name);
} finally {
  await close();
}
