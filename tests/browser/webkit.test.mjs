// The page in Debian's WebKitGTK. Playwright drives only its own builds of WebKit, so this speaks WebDriver.
import { test } from "node:test";
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:net";
import { setTimeout as pass } from "node:timers/promises";
import { answerAndShare, questionAddress, screen, xdotool } from "./engines.mjs";
import { address } from "./harness.mjs";

async function freePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address();
  await once(server.close(), "close");
  return port;
}

async function eventually(attempt, what) {
  for (const end = Date.now() + 90000; Date.now() < end; await pass(200)) if (await attempt().catch(() => false)) return;
  assert.fail(`${what} did not come about`);
}

// As much of Playwright's page as hands.mjs needs.
async function openInWebKit(t, display, url) {
  const port = await freePort();
  const driver = spawn("WebKitWebDriver", [`--port=${port}`], { stdio: "ignore", detached: true, env: { ...process.env, DISPLAY: display, LIBGL_ALWAYS_SOFTWARE: "1" } });
  t.after(() => process.kill(-driver.pid));
  const send = async (path, body) => {
    const { value } = await (await fetch(`http://127.0.0.1:${port}/${path}`, body && { method: "POST", body: JSON.stringify(body) })).json();
    if (value?.error) throw new Error(`${value.error}: ${value.message}`);
    return value;
  };
  await eventually(() => send("status"), "the driver's start");
  const session = `session/${(await send("session", { capabilities: {} })).sessionId}`;
  const evaluate = (work, value = null) => send(`${session}/execute/sync`, { script: `return (${work})(arguments[0]);`, args: [value] });
  await send(`${session}/url`, { url });
  await eventually(() => evaluate(() => document.documentElement.dataset.ready), "the first frame");
  await evaluate(() => addEventListener("mousemove", (event) => { window.corner ??= [event.screenX - event.clientX, event.screenY - event.clientY]; }, true));
  xdotool(display, "mousemove", 500, 300, "mousemove", 510, 310);
  await eventually(() => evaluate(() => window.corner), "the mouse");
  const [left, top] = await evaluate(() => window.corner);
  // A script of the driver might count as a gesture of the user, so none may run while a click is handled.
  const act = (...words) => xdotool(display, ...words, "sleep", 1.2);
  return { evaluate, mouse: { move: (x, y) => act("mousemove", Math.round(left + x), Math.round(top + y)), down: () => act("mousedown", 1), up: () => act("mouseup", 1) } };
}

test("in WebKit a question is answered, and a link to the same run is copied", { timeout: 300000 }, async (t) => {
  const display = await screen(t);
  await answerAndShare(t, await openInWebKit(t, display, await address() + questionAddress), display);
});
