// Shares the mouse, the wheel and fingers between the browser and the program. SDL listens on the canvas and cancels what it hears.
// So where the browser has to select text or scroll the page around an embed, SDL gets a copy of the event, or nothing.
"use strict";

(() => {
  const canvas = document.getElementById("canvas");
  const layer = document.getElementById("text");
  const isFramed = window.parent !== window;
  const first = { capture: true, passive: false };
  const longPress = 400; // Milliseconds.
  const leastDrag = 4; // Pixels.
  const isText = (/** @type {EventTarget | null} */ target) => target instanceof Node && layer.contains(target);
  const isPicture = (/** @type {Event} */ event) => event.isTrusted && (event.target === canvas || isText(event.target));
  const hasSelection = () => getSelection()?.isCollapsed === false;
  let pressedOnText = false;
  let pressedAt = { x: 0, y: 0 };

  // Moving the focus would end a selection that is being made.
  netsplitPage.focusPicture = () => {
    if (pressedOnText) return;
    if (isText(getSelection()?.anchorNode ?? null)) getSelection()?.removeAllRanges();
    canvas.focus({ preventScroll: true });
  };

  function copyMouse(/** @type {MouseEvent} */ event) {
    if (!isPicture(event)) return;
    if (event.type === "mousedown") [pressedOnText, pressedAt] = [isText(event.target), event];
    if (!isText(event.target) || event.button !== 0) return;
    if (event.type === "mousedown") canvas.dispatchEvent(new MouseEvent("mousemove", event));
    canvas.dispatchEvent(new MouseEvent(event.type, event));
  }
  addEventListener("mousemove", copyMouse, first);
  addEventListener("mousedown", copyMouse, first);
  addEventListener("mouseleave", (event) => isText(event.relatedTarget) && event.stopPropagation(), first);
  addEventListener("mouseup", (event) => {
    if (!pressedOnText) return;
    // Selecting the words of a button does not press it: the pointer leaves first.
    if (hasSelection() && Math.hypot(event.x - pressedAt.x, event.y - pressedAt.y) > leastDrag) canvas.dispatchEvent(new MouseEvent("mousemove"));
    if (!hasSelection() && isText(document.activeElement)) canvas.focus({ preventScroll: true });
  }, first);

  addEventListener("wheel", (event) => {
    if (!isPicture(event)) return;
    const zooms = event.ctrlKey || event.metaKey;
    const isForBrowser = zooms ? isText(event.target) : isFramed && !netsplitPage.canScroll(event.clientX, event.clientY, event.deltaY > 0);
    if (isForBrowser) {
      event.stopPropagation();
    } else if (isText(event.target)) {
      event.preventDefault();
      canvas.dispatchEvent(new WheelEvent("wheel", event));
    }
  }, first);

  function copyTouch(/** @type {TouchEvent} */ { type, touches, changedTouches, targetTouches }) {
    canvas.dispatchEvent(Object.assign(new Event(type, { bubbles: true }), { touches, changedTouches, targetTouches }));
  }

  // A finger is held back until it is clear whose gesture it begins.
  /** @type {TouchEvent | null} */
  let held = null;
  let isForProgram = false;
  let timer = 0;
  function decide(/** @type {boolean} */ forProgram) {
    clearTimeout(timer);
    if (!held) return;
    isForProgram = forProgram;
    if (forProgram) pressedOnText = false;
    if (forProgram) copyTouch(held);
    held = null;
  }

  function followTouch(/** @type {Event} */ any) {
    const event = /** @type {TouchEvent} */ (any);
    if (!event.isTrusted) return;
    event.stopImmediatePropagation();
    if (held && event.type === "touchmove") {
      const { clientX, clientY } = held.touches[0];
      const [across, down] = [event.touches[0].clientX - clientX, event.touches[0].clientY - clientY];
      if (Math.hypot(across, down) < leastDrag) return;
      decide(!isFramed || Math.abs(across) > Math.abs(down) || netsplitPage.canScroll(clientX, clientY, down < 0));
    }
    decide(event.type !== "touchcancel");
    if (!isForProgram) return;
    if (event.cancelable) event.preventDefault();
    copyTouch(event);
  }

  addEventListener("touchstart", (event) => {
    if (!isPicture(event)) return;
    // A touch stays with its element, even if that leaves the document.
    for (const kind of ["touchmove", "touchend", "touchcancel"]) event.target?.addEventListener(kind, followTouch, first);
    if (event.touches.length > 1) return followTouch(event);
    event.stopPropagation();
    held = event;
    const onText = isText(event.target);
    timer = setTimeout(() => decide(!onText), longPress);
    if (isFramed || onText) return;
    event.preventDefault();
    decide(true);
  }, first);
})();
