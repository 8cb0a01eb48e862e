// TypeScript in the screen "Write code".
import { test } from "node:test";
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { deflateRawSync } from "node:zlib";
import { open, ready } from "./harness.mjs";
import { click, drop, seen, textFile, until, widget } from "./hands.mjs";

const echoWith = (line) => `import { on, reply } from "netsplit";
interface Echo {
  body: { echo: string };
}
on("echo", (m: Echo) => {
${line}
});`;
const solution = echoWith("reply(m, { echo: m.body.echo as string });");

async function openEcho(t) {
  const { page, errors } = await open(t, { query: "scenario=exercises/echo", reduced: true });
  const editor = page.locator("#editor");
  return {
    page, errors, editor,
    press: (name) => editor.getByRole("button", { name, exact: true }).click(),
    says: (words) => editor.getByText(words).first().waitFor({ timeout: 60000 }),
    async type(code) {
      await editor.locator(".cm-content").click();
      await page.keyboard.press("Control+a");
      await page.keyboard.press("Backspace");
      await page.keyboard.insertText(code);
    },
  };
}

test("code with types becomes TypeScript, and a mistake in JavaScript does not", async (t) => {
  const { page, errors, editor, press, says, type } = await openEcho(t);
  await type("let a;\nconsole.log(a, echo: a);");
  await press("Run");
  await says(/node.js:2.*SyntaxError/);
  assert.equal(await page.evaluate(() => performance.getEntriesByType("resource").some(({ name }) => name.includes("strip-types"))), false);
  await type(solution);
  await says("Saved as TypeScript");
  await page.reload();
  await ready(page, errors);
  await says("interface Echo");
  await press("More");
  assert.equal(await editor.getByLabel("Language").inputValue(), "TypeScript");
  const download = page.waitForEvent("download");
  await press("Save as a file");
  assert.equal((await download).suggestedFilename(), "node.ts");
  await type("let a;");
  await editor.getByLabel("Language").selectOption("JavaScript");
  await says("Saved. Press Run");
  assert.deepEqual(errors, []);
});

test("TypeScript fails at its own lines, passes, and travels in a link as it was typed", async (t) => {
  const { page, errors, editor, press, says, type } = await openEcho(t);
  for (const [line, words] of [["let a: = 1;", "SyntaxError"], ["(null as any).x;", "TypeError"]]) {
    await type(echoWith(line));
    await press("Run");
    await says(new RegExp(`node.ts:6.*${words}`));
    assert.equal(await editor.locator(".cm-line:has(.cm-lintRange-error)").innerText(), line);
  }
  await type(solution);
  await press("Test");
  await says(/All \d+ seeds pass/);
  await page.evaluate(() => netsplitPage.call("netsplit_seek", 2000));
  const { records_hash: hash } = await until(page, (s) => s.time_ns === 2e9 && !s.seeking, "2 s");
  const link = await page.evaluate(() => netsplitPage.text("netsplit_link"));
  await type("// mine");
  const base = page.url().split("?")[0];
  for (const address of [`${base}?embed=1#${link}`, `${base}#${link}`]) {
    await page.goto(address);
    await ready(page, errors);
    await until(page, (s) => s.records_hash === hash, "the same run");
  }
  await says("interface Echo");
  assert.deepEqual(errors, []);
});

test("TypeScript is handed in with its types, and graded", async (t) => {
  const { page, errors, press, says, type } = await openEcho(t);
  const saved = async (button) => {
    await widget(page, button, 60000);
    const download = page.waitForEvent("download");
    await click(page, button);
    return readFile(await (await download).path(), "utf8");
  };
  await type(solution);
  await press("Run");
  await says("Seed 1 passes");
  await drop(page, { text: "#hw1." + deflateRawSync(JSON.stringify({ title: "Week 1", lessons: ["exercises/echo", "exercises/counter"] })).toString("base64url") });
  await page.getByPlaceholder("Your name").fill("A");
  await seen(page);
  const work = await saved("homework.save");
  assert.match(work, /interface Echo/);
  await drop(page, { files: [textFile("a.json", work)] });
  assert.match(await saved("homework.csv"), /^"A","a.json",1,,1,2,/m);
  assert.deepEqual(errors, []);
});
