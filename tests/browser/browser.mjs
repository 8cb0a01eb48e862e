// The built page on a free port, in a subfolder, and a headless Chromium: for tests (harness.mjs) and figures alike.
//
// Environment: NETSPLIT_PAGE (folder of the page), CHROMIUM (the program, for every test), NETSPLIT_NODE_MODULES (where
// playwright-core is), NETSPLIT_SCALE (device pixels per CSS pixel where a test doesn't say: 0.5, because without a graphics card the time goes
// into pixels; 1 makes pictures to look at), NETSPLIT_SCREENSHOTS (1: keep the pictures that tests offer, in build/screenshots).
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { brotliCompressSync, constants } from "node:zlib";
import { serve } from "../../web/toolchain/serve.mjs";

export const root = resolve(dirname(fileURLToPath(import.meta.url)), "../..");
export const pageFolder = process.env.NETSPLIT_PAGE ?? join(root, "build/web");
const modules = process.env.NETSPLIT_NODE_MODULES ??
  execFileSync("bash", [join(root, "web/toolchain/setup.sh"), "npm", "tests"], { encoding: "utf8" }).trim();
// What web/toolchain/npm_tests names.
export const tool = createRequire(join(modules, "netsplit.cjs"));
const { chromium } = tool("playwright-core");

const flags = [
  "--use-angle=swiftshader", "--enable-unsafe-swiftshader", "--disable-quic", "--no-first-run",
  "--disable-background-networking", "--disable-component-update", "--disable-sync",
];
// What takes almost half off the tests' time: Chromium without its own windows (the same engine, built as a headless shell), no
// optimising compiler, and no compositing that nobody looks at. A reader's browser has all three, which shows where speed is
// measured, and when the browser looks for a new version of the page.
const shell = "/usr/bin/chromium-headless-shell";
export const compiledOnce = "--js-flags=--liftoff-only --wasm-lazy-compilation";
const cheap = ["--disable-gpu-compositing", compiledOnce, "--renderer-process-limit=1"];
const scale = Number(process.env.NETSPLIT_SCALE ?? 0.5);
const browsers = new Map();
const servers = new Map();

// The browser with these flags more, and as a reader has it if `reader` holds; one of each lives as long as the test file.
export function browser(extra = [], reader = false) {
  const args = [...flags, ...(reader ? [] : cheap), ...extra];
  const key = `${reader} ${args.join(" ")}`;
  if (!browsers.has(key)) {
    browsers.set(key, chromium.launch({
      executablePath: process.env.CHROMIUM ?? (reader ? "/usr/bin/chromium" : shell), headless: true, chromiumSandbox: false, args,
    }));
  }
  return browsers.get(key);
}

// Address of the page, in a subfolder so that no address in it may be absolute.
export async function address(folder = pageFolder) {
  if (!existsSync(join(folder, "netsplit.wasm"))) throw new Error(`${folder} holds no page: run web/play --build`);
  if (!servers.has(folder)) servers.set(folder, serve(folder, 0, "/some/place/"));
  return `http://localhost:${(await servers.get(folder)).port}/some/place/`;
}

// Without a graphics card painting a frame costs several times what the page itself does for it, and nobody looks at most of
// them. So a page paints nothing, and its canvas is as clear as glass, but while `watching` it: all else goes on as ever.
export const paintForNobody = () => {
  let watched = false;
  for (const name of ["drawArrays", "drawElements", "drawArraysInstanced", "drawElementsInstanced"]) {
    const draw = WebGL2RenderingContext.prototype[name];
    WebGL2RenderingContext.prototype[name] = function (...what) { if (watched) draw.apply(this, what); };
  }
  const show = () => { const canvas = document.getElementById("canvas"); if (canvas) canvas.style.opacity = watched ? 1 : 0; };
  document.addEventListener("DOMContentLoaded", show);
  window.watchPage = async (now) => {
    watched = now;
    show();
    if (!now || !window.netsplitPage?.frames) return;
    const before = netsplitPage.frames;
    netsplitPage.call("netsplit_hash", ""); // Wakes it.
    for (let turns = 0; turns < 60 && netsplitPage.frames === before; turns++) await new Promise(requestAnimationFrame);
    await new Promise(requestAnimationFrame);
  };
};
// The page then paints with its shaders, as it does for most readers.
export const pretendGraphicsCard = () => {
  const { getExtension } = WebGL2RenderingContext.prototype;
  WebGL2RenderingContext.prototype.getExtension = function (name) {
    return name === "WEBGL_debug_renderer_info" ? null : getExtension.call(this, name);
  };
};
// The page then fetches the workbench only when it needs it, which most tests of a player never do.
export const saveData = () => Object.defineProperty(Navigator.prototype, "connection", { value: { saveData: true } });
// For tests of the workbench: it spares them a player's start.
export const beginInWorkbench = () => { window.netsplitBeginsInWorkbench = true; };
export async function watching(page, look) {
  const tell = (now) => Promise.all(page.frames().map((frame) => frame.evaluate((on) => window.watchPage?.(on), now)));
  await tell(true);
  try {
    return await look();
  } finally {
    await tell(false);
  }
}

// From now on a violation of the content policy, in any page or frame of this context, fails the test. Result: what was
// violated so far; a test that violates it on purpose takes it out.
const watched = new WeakMap();
export async function watchPolicy(t, context) {
  if (!watched.has(context)) {
    const violations = [];
    watched.set(context, violations);
    await context.exposeBinding("policyViolated", (_, what) => { violations.push(what); });
    await context.addInitScript(() => addEventListener("securitypolicyviolation", (event) =>
      window.policyViolated(`${location.href.slice(0, 200)}: ${event.effectiveDirective} refuses ${event.blockedURI} ${event.sample}`)));
  }
  const violations = watched.get(context);
  t.after(() => {
    const found = violations.splice(0);
    if (found.length) throw new Error(`the content policy was violated: ${found.join("; ")}`);
  });
  return violations;
}

// A context that no other test has now, as good as new. Its process is there already, kept by a page of its own: that is half of
// what it takes to open the page.
const rooms = new Map();
async function room(t, base, flags, options) {
  const key = JSON.stringify([flags, options]);
  const free = rooms.get(key) ?? rooms.set(key, []).get(key);
  const context = free.pop() ?? await (await browser(flags)).newContext(options);
  if (!context.pages().length) await (await context.newPage()).goto(base + "icon.svg");
  t.after(async () => {
    const [keeper, ...others] = context.pages();
    await Promise.all(others.map((page) => page.close()));
    const devtools = await context.newCDPSession(keeper);
    await devtools.send("Storage.clearDataForOrigin", { origin: new URL(base).origin, storageTypes: "all" });
    await devtools.detach();
    free.push(context);
  });
  return context;
}

// Opens the page in a fresh context. Options: query ("embed=1"), hash ("v1...."), width, height, scale, dark, reduced
// (motion), flags (of Chromium), reader (true: the browser as a reader has it), ready (false: do not wait for the first frame), context (reuse one), init (a
// function run in the page before it), folder (another page than build/web), workers (true: service workers may work), start
// (true: as somebody comes who asked for nothing; otherwise a page without query and hash runs the quiet cluster), path
// (another page of the folder, "course.html"), address (false: goes nowhere yet), card (false: the page sees that there is no
// graphics card), lesson (true: a scenario opens its lesson, as it does for readers; otherwise the workbench), workbench (true:
// no address starts in a player).
// Result: { page, context, errors, base, violations }; errors collects what the console calls an error.
export async function open(t, options = {}) {
  const base = await address(options.folder);
  const wanted = {
    viewport: { width: options.width ?? 1280, height: options.height ?? 800 },
    deviceScaleFactor: options.scale ?? scale,
    colorScheme: options.dark === false ? "light" : "dark",
    reducedMotion: options.reduced ? "reduce" : "no-preference",
    permissions: ["clipboard-read", "clipboard-write"],
    serviceWorkers: options.workers ? "allow" : "block",
  };
  const context = options.context ??
    (options.reader ? await (await browser(options.flags, true)).newContext(wanted) : await room(t, base, options.flags, wanted));
  const violations = await watchPolicy(t, context);
  const page = await context.newPage();
  const errors = [];
  page.on("console", (message) => { if (message.type() === "error") errors.push(message.text()); });
  page.on("pageerror", (error) => errors.push(String(error)));
  page.on("requestfailed", (request) => {
    const why = request.failure()?.errorText;
    // A test may leave a page while that fetches scenarios or the workbench in the background, and the page ends a worker at any time.
    if (why !== "net::ERR_ABORTED" || !/\/(scenarios\/|netsplit(-worker)?\.(js|wasm))/.test(request.url())) errors.push(`${request.url()}: ${why}`);
  });
  if (options.reader) t.after(() => context.close());
  if (!options.reader && options.card !== false) for (const script of [pretendGraphicsCard, paintForNobody]) await page.addInitScript(script);
  if (!options.reader) await page.addInitScript(saveData);
  if (options.workbench) await page.addInitScript(beginInWorkbench);
  if (options.init) await page.addInitScript(options.init);
  if (options.address === false) return { page, context, errors, base, violations };
  const query = options.query ?? (options.start || options.hash || options.path ? "" : "scenario=raft/steady_state");
  const skipsLesson = !options.lesson && /\bscenario=/.test(query) && !/\b(embed|step)=/.test(query);
  if (skipsLesson) await page.addInitScript(beginInWorkbench); // After a reload, too.
  await page.goto(base + (options.path ?? "") + (query ? "?" + query : "") + (skipsLesson ? "&step=0" : "") + (options.hash ? "#" + options.hash : ""));
  if (options.ready === false) return { page, context, errors, base, violations };
  await ready(page, errors);
  if (skipsLesson) await page.evaluate(() => history.replaceState(history.state, "", location.href.replace("&step=0", "")));
  return { page, context, errors, base, violations };
}

// Waits until the program has drawn its first frame, or says why it never will.
export async function ready(page, errors = []) {
  await page.waitForFunction(() => document.querySelector("#fallback:not([hidden])") !== null ||
    (document.querySelector("[data-ready]") !== null && !netsplitPage.isWaiting()), null, { timeout: 60000 });
  const reason = await page.evaluate(() => document.getElementById("fallback").hidden ? null : document.getElementById("fallback-reason").textContent);
  if (reason) throw new Error([`the page gave up: ${reason}`, ...errors].join("\n"));
}

// A PNG of what is to be seen, compressed quickly, in base64. clip = { x, y, width, height } in CSS pixels: of a part.
const tools = new WeakMap();
export async function picture(page, clip) {
  if (!tools.has(page)) tools.set(page, await page.context().newCDPSession(page));
  const devtools = tools.get(page);
  const screen = page.viewportSize();
  // Else it would be the browser's own screen again after the picture.
  await devtools.send("Emulation.setDeviceMetricsOverride",
    { ...screen, deviceScaleFactor: await page.evaluate(() => devicePixelRatio), mobile: false });
  const options = { format: "png", optimizeForSpeed: true, clip: { x: 0, y: 0, ...screen, ...clip, scale: 1 } };
  return (await watching(page, () => devtools.send("Page.captureScreenshot", options))).data;
}

// Writes a PNG, given as bytes or in base64, into build/screenshots/.
export function keepPicture(name, png) {
  const folder = join(root, "build/screenshots");
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, name + ".png"), png, "base64");
}

// Keeps a picture for people to look at, if NETSPLIT_SCREENSHOTS is set. No test reads it, and without a graphics card it takes a second.
export async function screenshot(page, name) {
  if (process.env.NETSPLIT_SCREENSHOTS) return keepPicture(name, await picture(page));
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
}

// What a screenshot holds: { width, height, colours (distinct), dominant (share of the commonest colour, 0 to 1) }.
// clip = { x, y, width, height } in CSS pixels looks at a part.
export async function look(page, clip) {
  const png = await picture(page, clip);
  const context = await page.context().browser().newContext();
  try {
    const blank = await context.newPage();
    return await blank.evaluate(async (data) => {
      const image = new Image();
      image.src = "data:image/png;base64," + data;
      await image.decode();
      const canvas = new OffscreenCanvas(image.width, image.height);
      const drawing = canvas.getContext("2d");
      drawing.drawImage(image, 0, 0);
      const pixels = new Uint32Array(drawing.getImageData(0, 0, image.width, image.height).data.buffer);
      const counts = new Map();
      for (const pixel of pixels) counts.set(pixel, (counts.get(pixel) ?? 0) + 1);
      return { width: image.width, height: image.height, colours: counts.size,
        dominant: Math.max(...counts.values()) / pixels.length };
    }, png);
  } finally {
    await context.close();
  }
}

// All code that the page can load, by file name. The workbench holds the built-in scenarios.
export const allCode = () => readdirSync(pageFolder).filter((name) => /\.(wasm|m?js|css|html)$/.test(name));

// Brotli at its best quality, as a static host keeps a file. That takes most of a minute for the program, so results are kept in
// build/brotli by the hash of their input.
export function compressed(bytes) {
  const kept = join(root, "build/brotli", createHash("sha256").update(bytes).digest("hex"));
  if (!existsSync(kept)) {
    mkdirSync(dirname(kept), { recursive: true });
    writeFileSync(kept, brotliCompressSync(bytes, { params: { [constants.BROTLI_PARAM_LGWIN]: 24 } }));
  }
  return readFileSync(kept);
}

// The size of these files of the page in brotli.
export const weigh = (names) => names.reduce((sum, name) => sum + compressed(readFileSync(join(pageFolder, name))).length, 0);

// Ends all that was started.
export async function close() {
  for (const running of browsers.values()) await (await running).close();
  for (const server of servers.values()) await (await server).close();
}
