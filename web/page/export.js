// Films what is drawn on the canvas: loaded when somebody asks for a film. The program plays the stretch and says which
// frames belong to the film (netsplitPage.film); the browser records them as they come.
"use strict";

(() => {
  const source = document.getElementById(netsplitPage.lacksGraphicsCard() ? "pixels" : "canvas");
  const bitsPerSecond = 8000000;
  const framesPerSecond = 30;
  // Best first: the content's kind, and how a file's name ends.
  const kinds = [["video/webm;codecs=vp9", "webm"], ["video/webm;codecs=vp8", "webm"], ["video/webm", "webm"], ["video/mp4", "mp4"]];
  /**
   * What of the source is filmed, and where that begins.
   * @typedef {{ canvas: HTMLCanvasElement, drawing: CanvasRenderingContext2D, x: number, y: number }} Picture
   */
  /**
   * @typedef {object} Film
   * @property {HTMLDialogElement} dialog
   * @property {HTMLProgressElement} progress
   * @property {string} name
   * @property {string} type
   * @property {string} ending
   * @property {Picture | null} picture
   * @property {MediaRecorder | null} recorder
   * @property {CanvasCaptureMediaStreamTrack[]} tracks
   * @property {Blob[]} parts
   * @property {boolean} due
   * @property {number} last
   * @property {(() => void) | null} drawn
   * @property {() => void} hide
   */
  /** @type {Film | null} */
  let film = null; // The one that is being made.

  /** @type {<K extends keyof HTMLElementTagNameMap>(kind: K, text?: string) => HTMLElementTagNameMap[K]} */
  function element(kind, text) {
    const made = document.createElement(kind);
    if (text) made.textContent = text;
    return made;
  }

  // A small sheet at the foot. It is modal: what is filmed is left alone, and Esc cancels.
  function sheet() {
    const dialog = element("dialog");
    const title = element("h2", "Recording");
    const progress = element("progress");
    const cancel = element("button", "Cancel");
    dialog.className = "film";
    title.id = "film-title";
    dialog.setAttribute("aria-labelledby", title.id);
    progress.max = 1;
    progress.value = 0;
    progress.setAttribute("aria-label", "Recorded so far");
    cancel.type = "button";
    dialog.append(title, progress, cancel);
    const stop = () => netsplitPage.call("netsplit_film", "cancelled", "");
    cancel.addEventListener("click", stop);
    dialog.addEventListener("cancel", (event) => { event.preventDefault(); stop(); });
    for (const kind of ["keydown", "keyup", "keypress"]) dialog.addEventListener(kind, (event) => event.stopPropagation());
    document.body.append(dialog);
    dialog.showModal();
    return { dialog, progress };
  }

  function close(/** @type {Film} */ { dialog, tracks, drawn, hide }) {
    film = null;
    netsplitPage.drawn = drawn;
    document.removeEventListener("visibilitychange", hide);
    tracks.forEach((track) => track.stop());
    dialog.close();
    dialog.remove();
    document.getElementById("canvas").focus({ preventScroll: true });
  }

  function begin(/** @type {string} */ name) {
    const kind = "MediaRecorder" in window && "captureStream" in source && kinds.find(([type]) => MediaRecorder.isTypeSupported(type));
    if (!kind) throw new Error("This browser cannot record videos; Chrome, Firefox, Edge and Safari 18 or later can");
    /** @type {Film} */
    const made = {
      ...sheet(), name, type: kind[0], ending: kind[1], picture: null, recorder: null, tracks: [], parts: [], due: false, last: 0,
      drawn: netsplitPage.drawn,
      // A page that is not seen draws nothing: the film waits.
      hide: () => {
        if (document.hidden) made.recorder?.pause();
        else made.recorder?.resume();
      },
    };
    film = made;
    document.addEventListener("visibilitychange", made.hide);
    netsplitPage.drawn = () => {
      made.drawn?.();
      if (made.due) take(made);
    };
    netsplitPage.call("netsplit_film", "ready", "");
  }

  // The first frame says how large the film is. Films have an even number of pixels each way.
  /** @type {(x: number, y: number, width: number, height: number) => Picture} */
  function open(x, y, width, height) {
    const scale = source.width / source.clientWidth;
    const even = (/** @type {number} */ length) => Math.max(2, 2 * Math.floor(length * scale / 2));
    const canvas = element("canvas");
    canvas.width = even(width);
    canvas.height = even(height);
    const drawing = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d", { alpha: false }));
    return { canvas, drawing, x: Math.round(x * scale), y: Math.round(y * scale) };
  }

  /** @type {(made: Film, canvas: HTMLCanvasElement) => void} */
  function record(made, canvas) {
    const stream = canvas.captureStream(0);
    const recorder = new MediaRecorder(stream, { mimeType: made.type, videoBitsPerSecond: bitsPerSecond });
    const { parts } = made;
    made.tracks = /** @type {CanvasCaptureMediaStreamTrack[]} */ (stream.getVideoTracks());
    made.recorder = recorder;
    recorder.addEventListener("dataavailable", (event) => { if (event.data.size) parts.push(event.data); });
    recorder.addEventListener("error", (/** @type {Event & { error?: Error }} */ event) => {
      netsplitPage.call("netsplit_film", "refused", `The browser stopped recording: ${event.error?.message ?? "it did not say why"}. The run stays as it is.`);
    });
    recorder.start();
  }

  function take(/** @type {Film} */ made) {
    made.due = false;
    if (!made.picture || performance.now() - made.last < 1000 / framesPerSecond - 4) return;
    made.last = performance.now();
    const { canvas, drawing, x, y } = made.picture;
    drawing.drawImage(source, x, y, canvas.width, canvas.height, 0, 0, canvas.width, canvas.height);
    if (!made.recorder) record(made, canvas); // What was there before the first picture would be in the film.
    made.tracks[0].requestFrame();
  }

  // The frame that is about to be drawn belongs to the film.
  /** @type {(share: number, x: number, y: number, width: number, height: number) => void} */
  function frame(share, x, y, width, height) {
    if (!film) return;
    film.picture ??= open(x, y, width, height);
    film.due = true;
    film.progress.value = share;
  }

  function end(/** @type {boolean} */ keep) {
    if (!film) return;
    const { recorder, parts, name, type, ending } = film;
    if (recorder && recorder.state !== "inactive") {
      if (keep) recorder.addEventListener("stop", async () => {
        const file = `${name}.${ending}`;
        const whole = new Blob(parts, { type });
        netsplitPage.download(file, type, new Uint8Array(await whole.arrayBuffer()));
        netsplitPage.call("netsplit_film", "saved", file);
      });
      recorder.stop();
    }
    close(film);
  }

  netsplitPage.film = { begin, frame, end };
})();
