// Without a graphics card the page paints its frames itself. They are to look as those of the shaders do.
import { test } from "node:test";
import assert from "node:assert/strict";
import { deflateRawSync } from "node:zlib";
import { press, probe, settle, until } from "./hands.mjs";
import { look, open, picture, screenshot } from "./harness.mjs";

// The panes: lesson 1, inspector 2, lower 4, large 8.
const linkTo = (scenario, ms, view) => "v1." + deflateRawSync(JSON.stringify({
  v: 1, scenario, at: `${ms}ms`, reached: `${ms}ms`, view: `${view === "events" ? 7 : 15} 1000 ${view}`,
})).toString("base64url");

// How far two pictures are apart, of 255: on average, and in the square of 8 pixels where they differ most.
const distance = (blank, pictures) => blank.evaluate(async (pngs) => {
  const [a, b] = await Promise.all(pngs.map(async (png) => {
    const image = new Image();
    image.src = "data:image/png;base64," + png;
    await image.decode();
    const drawing = new OffscreenCanvas(image.width, image.height).getContext("2d", { willReadFrequently: true });
    drawing.drawImage(image, 0, 0);
    return drawing.getImageData(0, 0, image.width, image.height);
  }));
  const [one, other, { width, height }] = [a.data, b.data, a];
  const squares = new Float32Array(width * height);
  for (let i = 0; i < one.length; i++)
    squares[((i >> 2) / width & ~7) * width + ((i >> 2) % width & ~7)] += Math.abs(one[i] - other[i]) / 3 / 64;
  const worst = squares.reduce((most, square) => Math.max(most, square));
  const at = squares.indexOf(worst);
  return { mean: squares.reduce((sum, square) => sum + square) * 64 / squares.length, worst, x: at % width, y: Math.floor(at / width) };
}, pictures);

const screens = {
  desk_dark: { width: 1280, height: 800, scale: 1, moments: [
    ["raft/majority_partition", 6000, "events"], ["services/retry_storm", 25000, "events"],
    ["raft/leader_crash", 5200, "spacetime"], ["raft/leader_crash", 2100, "plots"]] },
  phone_light: { width: 390, height: 844, scale: 2, dark: false, moments: [["raft/leader_crash", 5200, "events"]] },
};

for (const [name, screen] of Object.entries(screens)) {
  test(`frames that the page paints itself look as the shaders paint them: ${name}`, async (t) => {
    const both = [await open(t, screen), await open(t, { ...screen, card: false })];
    const blank = await both[0].context.newPage();
    for (const [scenario, ms, view] of screen.moments) {
      for (const { page } of both) {
        await page.evaluate((hash) => { location.hash = hash; }, linkTo(scenario, ms, view));
        await until(page, (s) => s.time_ns === ms * 1e6 && s.resting && !s.seeking, "the moment");
      }
      const alike = (found) => found?.mean < 0.5 && found.worst < 12;
      let found;
      // On a busy machine a frame that was drawn is on the screen a while later.
      for (let tries = 0; tries < 5 && !alike(found); tries++) {
        for (const { page } of both) await settle(page);
        found = await distance(blank, [await picture(both[0].page), await picture(both[1].page)]);
      }
      await screenshot(both[1].page, `raster_${name}_${view}_${ms}`);
      t.diagnostic(JSON.stringify(found));
      assert.ok(alike(found), `${scenario}, ${view}: ${JSON.stringify(found)}`);
    }
    assert.deepEqual(await Promise.all(both.map(({ page }) => page.isVisible("#pixels"))), [false, true]);
    assert.deepEqual(both.flatMap(({ errors }) => errors), []);
  });
}

test("a page that paints itself takes clicks, shows the focus, and follows the window and the editor", async (t) => {
  const { page, errors } = await open(t, { card: false, scale: 1, hash: linkTo("raft/steady_state", 2000, "events") });
  await until(page, (s) => s.time_ns === 2e9 && !s.seeking, "the moment");
  await press(page, (await probe(page, "nodes")).s1);
  await until(page, (s) => s.selection !== 0, "the selection");
  await page.keyboard.press("Tab");
  assert.equal(await page.evaluate(() => getComputedStyle(document.getElementById("pixels")).outlineStyle), "solid");
  await page.setViewportSize({ width: 1100, height: 700 });
  await page.evaluate(() => netsplitPage.ask("source"));
  await page.waitForFunction(() => {
    const [pixels, canvas] = ["pixels", "canvas"].map((id) => document.getElementById(id));
    return canvas.width < 1000 && ["width", "height", "clientWidth", "clientHeight"].every((size) => pixels[size] === canvas[size]);
  });
  await screenshot(page, "raster_beside_editor");
  assert.ok((await look(page, { x: 0, y: 0, width: 600, height: 400 })).colours > 50);
  assert.deepEqual(errors, []);
});
