// Form controls that edit one field of an object.
const { tr, trf } = netsplitPage;

/** @type {Make} */
export const make = (tag, properties = {}, ...children) => {
  const element = Object.assign(document.createElement(tag), properties);
  element.append(...children);
  return element;
};

/** @type {(...children: (Node | string)[]) => HTMLElement} */
export const row = (...children) => make("div", { className: "row" }, ...children);

/** @type {(title: string, ...children: (Node | string)[]) => HTMLElement} */
export const group = (title, ...children) => make("fieldset", {}, make("legend", {}, title), ...children);

/** @type {(words: string, act: () => void, enabled?: boolean) => HTMLButtonElement} */
export const button = (words, act, enabled = true) => make("button", { type: "button", onclick: act, disabled: !enabled }, words);

/** @type {(words: string, control: HTMLElement) => HTMLElement} */
export const labelled = (words, control) => make("label", {}, make("span", {}, words), Object.assign(control, { ariaLabel: words }));

/** @type {(words: string, object: LessonPart, key: string, rows?: number) => HTMLElement} */
export function textField(words, object, key, rows = 0) {
  const control = rows ? make("textarea", { rows }) : make("input");
  Object.assign(control, { dir: "auto", value: object[key] ?? "", oninput: () => { object[key] = control.value; } });
  return labelled(words, control);
}

/** @type {(words: string, on: boolean, set: (on: boolean) => void, type?: string) => HTMLElement} */
export function checkField(words, on, set, type = "checkbox") {
  const control = make("input", { type, checked: on, onchange: () => set(control.checked) });
  return make("label", { className: "check" }, control, words);
}

/** @type {(words: string, options: { words: string, group?: string }[], chosen: number, choose: (index: number) => void) => HTMLElement} */
export function selectField(words, options, chosen, choose) {
  const control = make("select", { onchange: () => choose(Number(control.value)) });
  if (chosen < 0) control.append(make("option", { value: "-1", disabled: true }, tr("As written in the scenario")));
  /** @type {Map<string, HTMLElement>} */
  const groups = new Map([["", control]]);
  options.forEach(({ words: text, group: label = "" }, index) => {
    if (!groups.has(label)) groups.set(label, control.appendChild(make("optgroup", { label })));
    groups.get(label)?.append(make("option", { value: String(index) }, text));
  });
  control.value = String(chosen);
  return labelled(words, control);
}

/** The moment on the stage, rounded up. A fault given by hand enters the script a nanosecond later, which `afterFault` includes. */
export const momentShown = (afterFault = false) => `${Math.ceil((netsplitPage.probe("moment").time_ns + Number(afterFault)) / 1e6) / 1000}s`;

/**
 * A moment that is typed, or taken from the stage. A bare number is in seconds.
 * @type {(words: string, value: string | undefined, set: (moment: string | undefined) => void) => HTMLElement}
 */
export function momentField(words, value, set) {
  const typed = () => set(control.value.trim().replace(",", ".").replace(/\d$/, "$&s") || undefined);
  const control = make("input", { value: value ?? "", size: 6, oninput: typed });
  const take = button(tr("Now"), () => {
    control.value = momentShown();
    control.dispatchEvent(new Event("input", { bubbles: true }));
  });
  take.ariaLabel = take.title = trf("{}: take the moment on the stage", words);
  return row(labelled(words, control), take);
}
