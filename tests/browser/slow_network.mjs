// How long a first visit waits on a line of 10 Mbit/s with a round trip of 40 ms, from a host that keeps its files in brotli.
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { address, browser, compressed, pageFolder, ready } from "./browser.mjs";

const line = { offline: false, latency: 40, downloadThroughput: 10e6 / 8, uploadThroughput: 10e6 / 8 };

async function serveCompressed() {
  const plain = await address();
  const server = createServer(async (request, response) => {
    const name = new URL(request.url, plain).pathname.slice(1) || "index.html";
    const { status, headers } = await fetch(plain + name, { method: "HEAD" });
    if (status !== 200) return response.writeHead(status).end();
    const bytes = compressed(readFileSync(join(pageFolder, name)));
    response.writeHead(200, { "Content-Type": headers.get("Content-Type"), "Content-Encoding": "br", "Content-Length": bytes.length }).end(bytes);
  });
  await new Promise((done) => server.listen(0, "127.0.0.1", done));
  return server;
}

// Milliseconds from the navigation until something is painted, the program has drawn a frame, and it takes input.
async function visit(url) {
  const context = await (await browser([], true)).newContext({ viewport: { width: 1280, height: 800 }, serviceWorkers: "block" });
  try {
    const page = await context.newPage();
    await page.addInitScript(() => new MutationObserver(() => performance.mark("usable"))
      .observe(document, { subtree: true, attributeFilter: ["data-ready"] }));
    const devtools = await context.newCDPSession(page);
    await devtools.send("Network.enable");
    await devtools.send("Network.emulateNetworkConditions", line);
    await page.goto(url, { timeout: 600000 });
    await page.waitForFunction(() => performance.getEntriesByName("usable").length, null, { timeout: 600000, polling: 200 });
    await ready(page);
    return await page.evaluate(() => {
      const at = (name) => performance.getEntriesByName(name)[0].startTime;
      return { painted: at("first-contentful-paint"), frame: at("netsplit-first-frame"), usable: at("usable") };
    });
  } finally {
    await context.close();
  }
}

// Each visit has empty caches. One more comes before them, during which the server compresses.
export async function firstVisits(query, count) {
  const server = await serveCompressed();
  try {
    const visits = [];
    while (visits.length <= count) visits.push(await visit(`http://localhost:${server.address().port}/${query}`));
    return visits.slice(1);
  } finally {
    server.close();
  }
}
