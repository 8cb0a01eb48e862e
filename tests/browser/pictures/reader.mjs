// What a reader of a guide does in the page. Each step waits until the page has followed.
import assert from "node:assert/strict";
import { picture } from "../browser.mjs";
import { click, drop, probe, seen, state, textFile, until } from "../hands.mjs";
import { manualFiles } from "../manual_files.mjs";

export const PATIENCE = { timeout: 120000, polling: 300 };

export class Reader {
  /** @type {{ png: string, ms: number }[]} */
  frames = [];

  /** @param {import("playwright-core").Page} page */
  constructor(page) { this.page = page; }

  async rest() {
    await seen(this.page);
    await until(this.page, (now) => !now.seeking, "the run", PATIENCE.timeout);
  }

  /** Calls a function of the program, such as "netsplit_learn". */
  async call(...words) {
    await this.page.evaluate((all) => netsplitPage.call(...all), words);
    await this.rest();
  }

  /** Chooses actions of the palette, by their ids. */
  async ask(...actions) {
    for (const action of actions) await this.call("netsplit_ask", action);
  }

  /** Clicks widgets, by their ids. */
  async click(...ids) {
    for (const id of ids) {
      await click(this.page, id);
      await this.rest();
    }
  }

  /** Pauses the run at this moment. */
  async seek(/** @type {number} */ seconds) {
    await this.call("netsplit_play", 0);
    await this.call("netsplit_seek", seconds * 1000);
  }

  /** Drops a file, and waits for its run. */
  async drop(/** @type {string} */ name, /** @type {string} */ text) {
    const { scenario } = await state(this.page);
    await drop(this.page, { files: [textFile(name, text)] });
    await until(this.page, (now) => now.scenario !== scenario, `the run of ${name}`);
  }

  /** Drops a file that a guide shows, so that the picture follows the guide's text. */
  async dropExample(/** @type {string} */ guide, /** @type {string} */ name) {
    const text = manualFiles(guide)[name];
    assert.ok(text, `${guide} has no ${name}`);
    await this.drop(name, text);
  }

  /** Waits for words in the page or in its text view. */
  async read(/** @type {RegExp} */ words) {
    await this.page.waitForFunction((pattern) => pattern.test(document.body.textContent), words, PATIENCE);
  }

  /** Waits for a widget whose id begins like this. */
  async see(/** @type {string} */ prefix) {
    await this.page.waitForFunction((start) => Object.keys(netsplitPage.probe("widgets")).some((id) => id.startsWith(start)), prefix, PATIENCE);
  }

  /** Adds the screen, without notices and tooltips, as a frame that lasts so long. */
  async record(/** @type {number} */ ms) {
    const isCovered = await this.page.getByRole("button", { name: "Show the run", exact: true }).isVisible(); // By the drill's report.
    if (!isCovered && "notice.close" in await probe(this.page, "widgets")) await this.click("notice.close");
    await this.page.mouse.move(1, 1);
    await this.rest();
    this.frames.push({ png: await picture(this.page), ms });
  }
}
