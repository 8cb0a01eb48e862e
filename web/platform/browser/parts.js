// The program comes in parts, which web/toolchain/split.py makes of it: netsplit.wasm is what the first view runs, the largest
// families come when they are first called, and netsplit-rest.wasm, code and data, is all else.
// page.js says when the rest is loaded, and keeps the reader's hands off until
// then. This becomes the first lines of netsplit.js; Emscripten 3.1.6 does not understand all of today's JavaScript.
{
  /** @type {{ exports: any, table: any, whole: boolean }} */
  const first = { exports: null, table: null, whole: false };

  /** @type {(name: string, binary?: Uint8Array<ArrayBuffer>) => Promise<WebAssembly.Module>} */
  async function compile(name, binary) {
    if (binary) return WebAssembly.compile(binary);
    const response = await fetch(Module["locateFile"](name), { credentials: "same-origin" });
    if (!response.ok) throw new Error(`${name}: status ${response.status}`);
    // Some servers don't know what WebAssembly is called.
    if (/^application\/wasm\b/.test(response.headers.get("Content-Type") || "")) return WebAssembly.compileStreaming(response);
    return WebAssembly.compile(await response.arrayBuffer());
  }

  // Puts the functions of the rest in their slots of the table, and its data in the memory.
  function join(/** @type {WebAssembly.Module} */ rest) {
    if (!first.whole) new WebAssembly.Instance(rest, { first: first.exports });
    first.whole = true;
  }

  // A call cannot wait in any other way than with the whole page.
  /** @type {(name: string, binary?: Uint8Array<ArrayBuffer>) => WebAssembly.Module} */
  function compileNow(name, binary) {
    try {
      if (binary) return new WebAssembly.Module(binary);
      const request = new XMLHttpRequest();
      request.open("GET", Module["locateFile"](name), false);
      request.overrideMimeType("text/plain; charset=x-user-defined");
      request.send();
      if (request.status !== 200) throw new Error(`status ${request.status}`);
      return new WebAssembly.Module(Uint8Array.from(request.responseText, (letter) => letter.charCodeAt(0) & 255));
    } catch (error) {
      Module["onMissing"](`${name}: ${/** @type {Error} */ (error).message}`);
      throw error;
    }
  }

  // Returns when the rest is there. `who` needs it: a slot of the table.
  Module["needRest"] = (/** @type {string | symbol} */ who) => {
    if (first.whole) return;
    netsplitPage.early.push(who); // The record of what the first view runs is old.
    join(compileNow("netsplit-rest.wasm"));
  };

  // For the functions of the rest, `later`, or of a family. Once that part has filled its slots, they are not called again.
  /** @type {(part: string) => WebAssembly.ModuleImports} */
  const standIns = (part) => new Proxy({}, {
    get: (_, slot) => (/** @type {unknown[]} */ ...values) => {
      Module["needRest"](slot);
      if (part !== "later") {
        const name = `netsplit-${part}.wasm`;
        new WebAssembly.Instance(compileNow(name, Module["familyBinary"] && Module["familyBinary"](name)), { first: first.exports });
      }
      return first.table.get(Number(slot))(...values);
    },
  });

  /** @type {(module: WebAssembly.Module, imports: WebAssembly.Imports) => WebAssembly.Imports} */
  function withStandIns(module, imports) {
    const all = Object.assign({}, imports);
    for (const wanted of WebAssembly.Module.imports(module)) if (!all[wanted.module]) all[wanted.module] = standIns(wanted.module);
    return all;
  }

  /** @type {Promise<WebAssembly.Module> | null} */
  let coming = null; // The rest, compiled.
  Module["loadRest"] = async () => {
    if (!coming) coming = compile("netsplit-rest.wasm", Module["restBinary"]);
    try {
      join(await coming);
    } catch (error) {
      coming = null; // It can be tried again.
      throw error;
    }
  };

  /** @type {(imports: WebAssembly.Imports, receive: (instance: WebAssembly.Instance) => void) => object} */
  Module["instantiateWasm"] = (imports, receive) => {
    if (Module["atOnce"]) {
      coming = compile("netsplit-rest.wasm", Module["restBinary"]);
      coming.catch(() => {}); // Whoever waits for it is told.
    }
    compile("netsplit.wasm", Module["wasmBinary"])
      .then((module) => WebAssembly.instantiate(module, withStandIns(module, imports)))
      .then((instance) => {
        first.exports = instance.exports;
        first.table = Object.values(instance.exports).find((exported) => exported instanceof WebAssembly.Table);
        receive(instance);
      })
      .catch(readyPromiseReject);
    return {};
  };
}
