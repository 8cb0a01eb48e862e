// Runs before anything is painted: chooses the plain page or an embed's placeholder, and fetches the program, which the browser
// compiles while it arrives. page.js takes it from `netsplitProgram`.
"use strict";

(() => {
  const { version, bytes } = /** @type {HTMLScriptElement} */ (document.currentScript).dataset;
  const query = new URLSearchParams(location.search);
  const root = document.documentElement;
  root.classList.toggle("embed", query.get("embed") === "1");
  root.dataset.theme = query.get("theme") ?? "";

  // A host that compresses the file gives the compressed length, so the build writes the real one into index.html.
  async function showProgress(/** @type {Response} */ response) {
    const reader = /** @type {ReadableStream<Uint8Array>} */ (response.body).getReader();
    for (let piece, arrived = 0; !(piece = await reader.read()).done;) {
      arrived += piece.value.length;
      const share = Math.min(1, arrived / Number(bytes));
      document.getElementById("loading-progress")?.setAttribute("value", share.toFixed(3));
      document.getElementById("loading-share")?.replaceChildren(`${Math.floor(share * 100)} %`);
    }
  }

  async function compileFromServer() {
    const response = await fetch(`netsplit.wasm?v=${version}`);
    if (!response.ok) throw new Error(`netsplit.wasm: status ${response.status}`);
    showProgress(response.clone()).catch(() => {}); // The compiler meets the same error and reports it.
    // Streaming needs the media type, which some servers do not know.
    if (response.headers.get("Content-Type") === "application/wasm") return WebAssembly.compileStreaming(response);
    return WebAssembly.compile(await response.arrayBuffer());
  }

  // A page that was opened as a file may load only scripts, so the zip holds the program as one, in base64.
  async function compileFromScript() {
    const script = Object.assign(document.createElement("script"), { src: "netsplit-wasm.js" });
    await new Promise((done, failed) => {
      script.onload = done;
      script.onerror = () => failed(new Error("netsplit-wasm.js is missing; serve this folder, or use the zip of web/play --zip"));
      document.head.append(script);
    });
    return WebAssembly.compile(Uint8Array.from(atob(window.netsplitWasm), (letter) => letter.charCodeAt(0)));
  }

  // The other embeds of this site in the page around. Frames of other sites throw.
  function siblings() {
    return Array.from({ length: window.parent.length }, (_, i) => window.parent[i]).filter((frame) => {
      try {
        return frame !== window && frame.netsplitModule && frame.document.querySelector("script[data-version]").dataset.version === version;
      } catch {
        return false;
      }
    });
  }

  // However many embeds a page has, it downloads and compiles the program once, and runs only the figures near the reader.
  async function takeOrCompile() {
    const [first] = siblings();
    if (!first) return location.protocol === "file:" ? compileFromScript() : compileFromServer();
    const gone = new Promise((done) => first.addEventListener("pagehide", () => done(null)));
    try {
      // The copy shares the code, but does not keep the other frame in memory.
      const module = structuredClone(await Promise.race([first.netsplitModule, gone]));
      if (module) return module;
    } catch { /* This frame tries for itself. */ }
    return compileFromServer();
  }
  addEventListener("netsplit-ready", () => siblings().forEach((frame) => frame.netsplitUnload?.()));

  // An embed starts when it comes into view, or when the page around it asks for something. embed.js answers those requests.
  window.netsplitEarly = [];
  window.netsplitWanted = new Promise((start) => {
    if (window.parent === window || !root.classList.contains("embed")) {
      start();
      return;
    }
    addEventListener("message", (event) => {
      if (event.source !== window.parent || event.data?.netsplit !== 1) return;
      window.netsplitEarly?.push(event);
      start();
    });
    const observer = new IntersectionObserver((changes) => {
      // Any reply tells netsplit-embed.mjs that it may ask. Otherwise it would time out before the reader scrolls here.
      if (!changes.some((change) => change.isIntersecting)) return window.parent.postMessage({ netsplit: 1, reply: null, ok: true }, "*");
      observer.disconnect();
      return start();
    }, { rootMargin: query.get("view")?.startsWith("figure") ? "0px 0px 300px" : "0px" }); // Heeded within one origin.
    observer.observe(root);
  });

  if (typeof WebAssembly === "undefined") return; // page.js says so.
  window.netsplitProgram = window.netsplitWanted.then(() => (window.netsplitModule = takeOrCompile()));
  window.netsplitProgram.catch(() => {}); // page.js reports it.
})();
