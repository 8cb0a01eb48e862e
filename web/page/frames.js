// Asks the browser for frames, but only while the program has something to draw and the page is in sight.
"use strict";

(() => {
  const timerStep = 50; // Milliseconds between looks at the program's timers, while one runs.
  let inSight = true;
  let owed = 0; // Frames that are drawn even out of sight, since the page around an embed waits for their events.
  let animation = 0;
  let timer = 0;

  function draw() {
    animation = 0;
    owed = Math.max(0, owed - 1);
    netsplitPage.frame();
  }

  netsplitPage.requestFrame = (later) => {
    clearTimeout(timer);
    if (!inSight) {
      // Browsers give no animation frames to a frame of another origin that is out of sight.
      if (owed > 0 || !netsplitPage.isRunning() || netsplitPage.probe("moment").seeking) timer = setTimeout(draw);
    } else if (later) {
      timer = setTimeout(() => netsplitPage.requestFrame(!netsplitPage.wantsFrame()), timerStep);
    } else {
      animation ||= requestAnimationFrame(draw);
    }
  };
  netsplitPage.wake = () => {
    owed = 3;
    netsplitPage.requestFrame(false);
  };

  if (window.parent === window) return;
  inSight = false;
  new IntersectionObserver((changes) => {
    inSight = changes[changes.length - 1].isIntersecting;
    if (netsplitPage.isRunning()) netsplitPage.requestFrame(false);
  }).observe(document.documentElement);
})();
