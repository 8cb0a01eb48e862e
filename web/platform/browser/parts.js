// The program comes in parts, which web/toolchain/split.py makes of it: netsplit.wasm is what the first view runs, each of the
// largest families has a netsplit-family-NAME.wasm, and netsplit-rest.wasm, code and data, is all else. The page's scripts say when
// a part is loaded; one that is called before that is loaded at once, while the whole page waits.
// This becomes the first lines of netsplit.js; Emscripten 3.1.6 does not understand all of today's JavaScript: it drops a
// declaration that destructures.
{
  /** @type {{ exports: any, table: any, whole: boolean }} */
  const first = { exports: null, table: null, whole: false };
  /** @type {Map<string, Promise<void> | null>} */
  const apart = new Map(); // The families that are not there yet, each with its way here.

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

  const fileOf = (/** @type {string} */ family) => `netsplit-family-${family}.wasm`;
  const binaryOf = (/** @type {string} */ family) => Module["familyBinary"] && Module["familyBinary"](fileOf(family));

  /** @type {(family: string, part: WebAssembly.Module) => void} */
  function joinFamily(family, part) {
    if (apart.has(family)) new WebAssembly.Instance(part, { first: first.exports });
    apart.delete(family);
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

  const familyOf = (/** @type {string} */ part) => part.startsWith("family-") ? part.slice("family-".length) : "";

  // For the functions of the rest, `later`, or of a family. Once that part has filled its slots, they are not called again.
  /** @type {(part: string) => WebAssembly.ModuleImports} */
  const standIns = (part) => new Proxy({}, {
    get: (_, slot) => (/** @type {unknown[]} */ ...values) => {
      Module["needRest"](slot);
      const family = familyOf(part);
      if (apart.has(family)) joinFamily(family, compileNow(fileOf(family), binaryOf(family)));
      return first.table.get(Number(slot))(...values);
    },
  });

  /** @type {(module: WebAssembly.Module, imports: WebAssembly.Imports) => WebAssembly.Imports} */
  function withStandIns(module, imports) {
    const all = Object.assign({}, imports);
    for (const wanted of WebAssembly.Module.imports(module)) {
      const part = wanted.module;
      if (!all[part]) all[part] = standIns(part);
      if (familyOf(part)) apart.set(familyOf(part), null);
    }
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

  Module["familiesApart"] = () => Array.from(apart.keys());
  Module["loadFamily"] = async (/** @type {string} */ family) => {
    if (!apart.has(family)) return;
    // Its data is with the rest.
    const load = () => Promise.all([compile(fileOf(family), binaryOf(family)), Module["loadRest"]()])
      .then((both) => joinFamily(family, both[0]), (error) => {
        if (!apart.has(family)) return; // A call has brought it meanwhile.
        apart.set(family, null); // It can be tried again.
        throw error;
      });
    if (!apart.get(family)) apart.set(family, load());
    await apart.get(family);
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
