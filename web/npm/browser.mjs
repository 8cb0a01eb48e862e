// The package in a browser. What only Node.js has says so.
export { embed } from "../page/netsplit-embed.mjs";

/** @type {typeof import("./index.d.ts").run} */
export function run(what, { seed, until, mutation, set = {} } = {}) {
  const settings = Object.entries(set).map(([path, value]) => `${path}=${typeof value === "string" ? value : JSON.stringify(value)}`);
  return new Promise((done, failed) => {
    // Bundlers recognize addresses in this form.
    const program = new URL("../page/netsplit.wasm", import.meta.url).href;
    const script = new URL("../page/netsplit.js", import.meta.url).href;
    const worker = new Worker(new URL("../page/netsplit-worker.js", import.meta.url));
    worker.onmessage = ({ data }) => {
      worker.terminate();
      if (data.failed) failed(new Error(data.failed));
      else done(JSON.parse(data.report));
    };
    worker.onerror = (event) => {
      worker.terminate();
      failed(new Error(event.message || "netsplit: page/netsplit-worker.js could not be loaded"));
    };
    const text = typeof what === "object" ? JSON.stringify(what) : what;
    worker.postMessage({ script, program, run: [text, `${seed ?? ""}`, until ?? "", mutation ?? "", settings.join("\n")] });
  });
}

const onlyInNode = "netsplit: the page is served by Node.js, not by a browser";
export const page = "";
export const serve = () => Promise.reject(new Error(onlyInNode));
