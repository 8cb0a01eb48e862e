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
    });
    observer.observe(root);
  });

  if (typeof WebAssembly === "undefined") return; // page.js says so.
  window.netsplitProgram = window.netsplitWanted.then(location.protocol === "file:" ? compileFromScript : compileFromServer);
  window.netsplitProgram.catch(() => {}); // page.js reports it.
})();
