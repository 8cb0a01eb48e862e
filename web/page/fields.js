// Text fields over the picture: what is typed there has the phone's keyboard, a selection, pasting and autocorrection. The program says
// where each one is (web/base/widgets/text_fields.h) and draws its frame; its text is drawn here.
"use strict";

(() => {
  const { call } = netsplitPage;
  const canvas = document.getElementById("canvas");
  /** @type {Map<string, { input: HTMLInputElement, text: string, focused: boolean }>} */
  const shown = new Map(); // By id: the element, and the text and the focus that both sides know.
  // What phones show for each kind, and what their keyboard has at its foot.
  const kinds = {
    search: { type: "search", inputMode: "search", enterKeyHint: "search", maxLength: 400 },
    command: { type: "text", inputMode: "text", enterKeyHint: "go", autocapitalize: "off", spellcheck: false },
    number: { type: "text", inputMode: "decimal", enterKeyHint: "done", autocomplete: "off" },
    line: { type: "text", inputMode: "text", enterKeyHint: "go", autocapitalize: "off", spellcheck: false, maxLength: 400 },
    form: { type: "text", inputMode: "text", enterKeyHint: "send", autocapitalize: "off", autocomplete: "off", spellcheck: false, maxLength: 400 },
    query: { type: "text", inputMode: "text", enterKeyHint: "go", autocapitalize: "off", autocomplete: "off", spellcheck: false, maxLength: 2000 },
    value: { type: "text", inputMode: "text", enterKeyHint: "done", autocapitalize: "off", autocomplete: "off", spellcheck: false, maxLength: 200 },
  };
  const queryKeys = ["", "Enter", "Tab", "ArrowUp", "ArrowDown", "Escape"]; // In the order of FieldKey.

  // A query tells the program where its caret is, and hands it the keys that choose a completion.
  function complete(/** @type {HTMLInputElement} */ input, /** @type {string} */ id) {
    const press = (key = "") => {
      const caret = new TextEncoder().encode(input.value.slice(0, input.selectionStart ?? 0)).length;
      call("netsplit_pressed", id, caret, queryKeys.indexOf(key));
    };
    input.setAttribute("autocorrect", "off");
    for (const moved of ["input", "click"]) input.addEventListener(moved, () => press());
    input.addEventListener("keyup", (event) => /^(Arrow(Left|Right)|Home|End)$/.test(event.key) && press());
    input.addEventListener("keydown", (event) => {
      if (event.isComposing || !queryKeys.includes(event.key)) return;
      event.preventDefault();
      const offers = input.dataset.offers === "true" && !event.shiftKey;
      if (event.key === "Tab" && !offers) return canvas.focus({ preventScroll: true });
      if (offers) event.stopPropagation();
      press(event.key);
    });
  }

  // A value is taken when its field is left, which Enter does. Escape takes the typing back first.
  function takeWhenLeft(/** @type {HTMLInputElement} */ input, /** @type {string} */ id, /** @type {(text: string) => void} */ tell) {
    let before = "";
    input.addEventListener("focus", () => {
      before = input.value;
      input.select();
    });
    input.addEventListener("blur", () => shown.has(id) && input.value !== before && tell(input.value + "\n"));
    input.addEventListener("keydown", (event) => {
      if (event.isComposing || !/^(Enter|Escape)$/.test(event.key)) return;
      event.preventDefault();
      if (event.key === "Escape") tell(input.value = before);
      canvas.focus({ preventScroll: true });
    });
  }

  /** @type {(field: PictureField) => { input: HTMLInputElement, text: string, focused: boolean }} */
  function make({ id, kind, hint }) {
    const input = Object.assign(document.createElement("input"), { className: `field ${kind}`, maxLength: kind === "number" ? 16 : 60, ...kinds[kind] });
    input.setAttribute("aria-label", hint || netsplitPage.tr("The number that you expect"));
    input.dataset.kind = kind;
    const one = { input, text: "", focused: false };
    const tell = (/** @type {string} */ text) => {
      one.text = input.value;
      call("netsplit_typed", id, text);
    };
    input.addEventListener("input", () => tell(input.value));
    if (kind === "query") complete(input, id);
    if (kind === "value") takeWhenLeft(input, id, tell);
    if (kind === "form" || kind === "query" || kind === "value") input.addEventListener("paste", (event) => event.stopPropagation());
    input.addEventListener("keydown", (event) => {
      if (event.isComposing) return; // The key is for the input method.
      if (kind === "form" && event.key === "Tab") {
        // The program moves the focus within the form.
        event.preventDefault();
        canvas.focus({ preventScroll: true });
      }
      if (event.key === "Enter" && (kind === "number" || kind === "line")) tell(input.value + "\n");
      if (kind !== "search" || !/^Arrow(Up|Down)$/.test(event.key)) return;
      // From a search the arrows lead on to what was found, of which the first is pointed at already.
      if (input.value) event.stopPropagation();
      event.preventDefault();
      canvas.focus({ preventScroll: true });
    });
    // The search comes before what it finds.
    if (kind === "search") document.getElementById("gallery").before(input);
    else canvas.after(input);
    if (kind === "command") input.focus({ preventScroll: true });
    return one;
  }

  netsplitPage.setFields = (fields) => {
    const gone = new Map(shown);
    for (const field of fields) {
      gone.delete(field.id);
      const one = shown.get(field.id) ?? make(field);
      shown.set(field.id, one);
      const { input } = one;
      if (field.text !== one.text) {
        input.value = one.text = field.text;
        const caret = new TextDecoder().decode(new TextEncoder().encode(field.text).slice(0, field.caret)).length;
        if (field.kind === "query") input.setSelectionRange(caret, caret);
      }
      input.dataset.offers = String(field.offers);
      if (input.placeholder !== field.hint) input.placeholder = field.hint;
      const [left, top, width, height] = field.place.map((pixels) => `${pixels}px`);
      // A phone's browser enlarges the page for a field with smaller letters than 16 pixels.
      const letters = matchMedia("(pointer: coarse)").matches ? 16 : 14 * field.unit;
      Object.assign(input.style, { left, top, width, height, color: field.ink, fontSize: `${letters}px` });
      if (field.focused && !one.focused) {
        input.focus({ preventScroll: true });
        if (field.kind !== "query") input.select();
      }
      one.focused = field.focused;
    }
    for (const [id, { input }] of gone) {
      const had = input === document.activeElement;
      shown.delete(id);
      input.remove();
      if (had) canvas.focus({ preventScroll: true });
    }
  };
})();
