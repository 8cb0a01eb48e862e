// What web/play serves while it builds. The built site has no progress.txt, which is how this page learns that it is ready.
const [progressBar] = document.getElementsByTagName("progress");
const [guides] = document.getElementsByTagName("section");

/** @type {(words: string) => void} */
function showProgress(words) {
  const line = document.querySelector("[role=status]");
  if (line && line.textContent !== words) line.textContent = words;
  const percent = /(\d+)%/.exec(words);
  if (percent) progressBar.value = Number(percent[1]);
  else progressBar.removeAttribute("value");
}

/** Copies the manual's table of contents, once the manual is built. */
async function listGuides() {
  const response = await fetch("manual/index.html");
  const contents = new DOMParser().parseFromString(await response.text(), "text/html").getElementById("manual-contents");
  if (!contents) return;
  for (const link of contents.querySelectorAll("a")) Object.assign(link, { href: `manual/${link.getAttribute("href")}`, target: "_blank" });
  guides.querySelector("nav")?.replaceChildren(...contents.children);
  guides.hidden = false;
}

async function poll() {
  try {
    const response = await fetch("progress.txt", { cache: "no-store" });
    if (response.status === 404) {
      location.reload();
      return;
    }
    const words = (await response.text()).trim();
    if (words) showProgress(words); // The file is empty while it is rewritten.
    if (guides.hidden && window.parent === window) await listGuides(); // In a frame, this page stands in for a figure.
  } catch {
    showProgress("The build has stopped. The terminal of web/play says why.");
  }
  setTimeout(poll, 1000);
}

poll();
