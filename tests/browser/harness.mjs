// What every browser test starts from.
//
//   import { open, screenshot, look } from "./harness.mjs";
//   test("draws", async (t) => {
//     const { page, errors } = await open(t);              // waits for the first frame
//     await screenshot(page, "first");                     // build/screenshots/first.png, with NETSPLIT_SCREENSHOTS=1
//     assert.ok((await look(page)).colours > 8);
//     assert.deepEqual(errors, []);
//   });
//
// Environment: see browser.mjs.
import { after } from "node:test";
import { close } from "./browser.mjs";

export * from "./browser.mjs";
after(close);

/** Whether this is the long pass, as in tests/thorough.h. */
export const thorough = Boolean(process.env.NETSPLIT_THOROUGH);
/** The options of a slow test whose subject another test covers in part outside the long pass. */
export const longPassOnly = { skip: !thorough && "only with NETSPLIT_THOROUGH=1" };

/** All of them in the long pass, and otherwise `few` that are evenly spaced, with the last one. */
export const sample = (all, few) => (thorough ? all : Array.from({ length: few }, (_, i) => all[Math.ceil((i + 1) * all.length / few) - 1]));
