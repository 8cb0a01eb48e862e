// Keeps the whole page for when there is no network. One version is kept as a whole and never mixed with another: each file
// is checked against the hash that it had when the page was built, or nothing is kept.
"use strict";

const version = "@VERSION@";
/** @type {Record<string, string>} */
const files = {/*@FILES@*/}; // The hash of each: SHA-256 in hexadecimal.
const worker = /** @type {ServiceWorkerGlobalScope} */ (/** @type {unknown} */ (self));
const scope = new URL(worker.registration.scope);
const mine = `netsplit ${scope.pathname} `; // Another copy of the page may be in another folder of this origin.
const current = mine + version;

/** @type {(path: string, hash: string, cache: RequestCache) => Promise<Response>} */
async function fetchChecked(path, hash, cache) {
  const response = await fetch(`${path === "index.html" ? "./" : path}?v=${version}`, { cache });
  if (!response.ok) throw new Error(`${path}: status ${response.status}`);
  const bytes = await response.arrayBuffer();
  const digest = new Uint8Array(await crypto.subtle.digest("SHA-256", bytes));
  const found = Array.from(digest, (byte) => byte.toString(16).padStart(2, "0")).join("");
  if (found !== hash) throw new Error(`${path} is not of version ${version}`);
  return new Response(bytes, { headers: { "Content-Type": response.headers.get("Content-Type") ?? "" } });
}

/**
 * What the page has downloaded is not downloaded again, whatever the host says about caching: the hash shows whether it is right.
 * @type {(cache: Cache, path: string, hash: string) => Promise<void>}
 */
async function keepOne(cache, path, hash) {
  await cache.put(path, await fetchChecked(path, hash, "force-cache").catch(() => fetchChecked(path, hash, "reload")));
}

async function keepAll() {
  const cache = await caches.open(current);
  try {
    await Promise.all(Object.entries(files).map(([path, hash]) => keepOne(cache, path, hash)));
  } catch (error) {
    await caches.delete(current);
    throw error;
  }
}

// Another tab may still run an older version. A newer one that is on its way needs its cache, too.
async function dropUnused() {
  const tabs = await worker.clients.matchAll({ type: "window", includeUncontrolled: true });
  if (tabs.filter(({ url }) => url.startsWith(scope.href)).length > 1) return;
  const names = await caches.keys();
  if (worker.registration.installing || worker.registration.waiting) return;
  await Promise.all(names.filter((other) => other.startsWith(mine) && other !== current).map((other) => caches.delete(other)));
}

/** @type {(request: Request, path: string, wanted: string) => Promise<Response>} */
async function answer(request, path, wanted) {
  try {
    const kept = await caches.match(path, { cacheName: mine + wanted });
    if (kept) return kept;
  } catch { /* Without storage it comes from the network. */ }
  return fetch(request); // The page checks its version.
}

worker.addEventListener("install", (event) => event.waitUntil(keepAll()));
worker.addEventListener("activate", (event) => event.waitUntil(dropUnused()));
worker.addEventListener("message", (event) => {
  if (event.data === "take over") event.waitUntil(worker.skipWaiting()); // The reader has agreed to a new version.
  if (event.data === "drop unused") event.waitUntil(dropUnused());
});
worker.addEventListener("fetch", (event) => {
  const address = new URL(event.request.url);
  if (event.request.method !== "GET" || address.origin !== scope.origin || !address.pathname.startsWith(scope.pathname)) return;
  const path = address.pathname.replace(/\/$/, "/index.html").slice(scope.pathname.length);
  const wanted = address.searchParams.get("v") ?? version;
  if (Object.hasOwn(files, path) || wanted !== version) event.respondWith(answer(event.request, path, wanted));
});
