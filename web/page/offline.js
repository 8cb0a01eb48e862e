// Fetches the workbench ahead, makes the page work without a network, and says when a newer one is ready. page.js loads it once the
// first frame is there; an embed does without, because it must not depend on what a browser stores.
"use strict";

(() => {
  const { version } = document.querySelector("script[data-version]").dataset;
  const cacheName = `netsplit ${new URL(".", location.href).pathname} ${version}`;
  let agreed = false;

  // A worker takes over once the other has nothing left to do, and that can last: a browser may keep an answer open that
  // nobody reads. Without what it kept, the old one hands out what the server has, which is the new version.
  async function goWithout() {
    if (navigator.onLine) await caches.delete(cacheName);
    location.reload();
  }

  function offer(/** @type {ServiceWorker} */ worker) {
    netsplitPage.update = () => {
      agreed = true;
      worker.postMessage("take over");
      setTimeout(goWithout, 2000);
    };
    netsplitPage.offerUpdate(netsplitPage.update);
  }

  // The requests for these files are synchronous, and such a request does not reach the service worker.
  async function takeKeptFiles() {
    const kept = await caches.match("aws-actions.json", { cacheName });
    window.netsplitAwsActions ??= await kept?.json();
    const stripper = await caches.match("strip-types.js", { cacheName });
    window.netsplitTypeStripper ??= await stripper?.text();
  }

  // Resolves once the browser has the workbench. With Save-Data, and while web/play builds, that is only when the reader needs it.
  function fetchWorkbench() {
    return new Promise((done) => {
      const loader = window.netsplitLoader;
      addEventListener("netsplit-workbench", done);
      if (netsplitPage.program === "netsplit") done(null);
      else if (!loader.isBuilding && !navigator.connection?.saveData) loader.compile("netsplit", "low").then(done, () => {});
    });
  }

  async function start() {
    const workbench = fetchWorkbench();
    const workers = window.isSecureContext && navigator.serviceWorker;
    if (!workers) return;
    // A new service worker takes the programs from the browser's cache, where they must be by then.
    if (!workers.controller) await workbench;
    if (workers.controller) takeKeptFiles().catch(() => {});
    workers.addEventListener("controllerchange", () => { if (agreed) location.reload(); });
    const registration = await workers.register("sw.js", { updateViaCache: "none" });
    const watch = (/** @type {ServiceWorker | null} */ worker) => worker?.addEventListener("statechange", () => {
      if (worker.state === "installed" && workers.controller) offer(worker);
    });
    workers.controller?.postMessage("drop unused");
    watch(registration.installing);
    registration.addEventListener("updatefound", () => watch(registration.installing));
    if (registration.waiting && workers.controller) offer(registration.waiting);
    // By itself a browser looks for a new version when the worker has come to rest, which it need not.
    if (workers.controller) await registration.update().catch(() => {});
  }

  // Without a place to store it, the page works all the same.
  start().catch((error) => console.info(`Netsplit is not kept for use without a network: ${error.message}`));
})();
