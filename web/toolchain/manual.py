#!/usr/bin/env python3
"""Builds the manual with MkDocs: manual.py OUT_FOLDER CHECKOUT ESBUILD

The sources link to one another by their places in the checkout, so that they can be read there, too. This gathers them in one
folder, adjusts their links, and fails if a link or an anchor of the result leads nowhere. A paragraph that is only a link to an
embed of the playground becomes that embed, so figures cost the build nothing.
"""
import json
import posixpath
import re
import shutil
import struct
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from html import escape, unescape
from pathlib import Path
from urllib.parse import unquote, urlsplit

from page import minified

MANUAL = "web/manual/"
SITE = "web/page/"  # A link to a file there leads to that file of the site.
PICTURES = MANUAL + "pictures/"
# Pages that stay beside what generates or tests them. cmake/page.cmake depends on the same files.
INCLUDED = {"scenarios/fields.md": "reference/fields.md", "core/link/UPGRADING.md": "reference/upgrading.md",
            "tests/bench/README.md": "reference/figures.md"}
CODE_OR_LINK = re.compile(
    r"^```.*?^```$|`[^`]*`|(?P<image>!?)\[(?P<text>(?:`[^`]*`|[^][`])+)\]\((?P<target>[^)\s]+)\)", re.M | re.S)
EMBED = re.compile(r'(?<=\n\n)<a href="(?P<address>[./]+index\.html\?embed=1&[^"]+)">(?P<title>[^<]+)</a>(?=\n\n|\n\Z)')


def places(checkout: Path) -> dict[str, str]:
    """Each source's path in the manual, by its path in the checkout."""
    own = [path.relative_to(checkout / MANUAL).as_posix() for path in checkout.glob(MANUAL + "**/*.md")]
    families = [f"{path.parent.name}/{path.name}" for path in checkout.glob("core/protocols/*/*.md")]
    return {**{MANUAL + name: name for name in own}, **INCLUDED,
            **{f"core/protocols/{name}": "reference/" + name.replace("README", "index") for name in families}}


def screenshot(file: Path, address: str, description: str) -> str:
    """A PNG whose size is known before it loads. It links to itself, so that a phone can enlarge it."""
    width, height = struct.unpack_from(">II", file.read_bytes(), 16)
    image = f'<img src="{address}" alt="{escape(" ".join(description.split()))}" width="{width}" height="{height}">'
    return f'<figure><a href="{address}">{image}</a></figure>'


def live_figure(link: re.Match[str]) -> str:
    """The frame for a match of EMBED, with a link to the same scenario on a whole screen."""
    title = escape(link["title"])
    whole = re.sub(r"\?.*(scenario=[\w/]+).*", r"?\1", link["address"])
    return (f'<figure><iframe src="{link["address"]}" title="{title}" loading="lazy"></iframe>'
            f'<figcaption>This figure is live. Open it in Netsplit: <a href="{whole}">{title}</a></figcaption></figure>')


def relinked(checkout: Path, source: str, pages: dict[str, str]) -> str:
    """The page's text with links that work in the manual. Links from an included page into the code become plain paths."""
    def replace(found: re.Match[str]) -> str:
        address = urlsplit(found["target"] or "")
        if address.scheme or not address.path:
            return found[0]
        path = posixpath.normpath(posixpath.join(posixpath.dirname(source), address.path))
        rest = found["target"][len(address.path):]
        if not (checkout / path).exists():
            sys.exit(f"{source}: links to {path}, which does not exist")
        if found["image"]:
            if not (path.startswith(PICTURES) and path.endswith(".png")):
                sys.exit(f"{source}: shows {path}, expected a PNG in {PICTURES}")
            return screenshot(checkout / path, "../" * pages[source].count("/") + path.removeprefix(MANUAL), found["text"])
        if path in pages:
            return f"[{found['text']}]({posixpath.relpath(pages[path], posixpath.dirname(pages[source]) or '.')}{rest})"
        path = path.replace(SITE + "course.md", SITE + "course.html")  # article.py makes one of the other.
        if path.startswith(SITE) and not path.endswith(".md"):  # As HTML, since MkDocs refuses links that leave its folder.
            root = "../" * (pages[source].count("/") + 1)
            return f'<a href="{escape(root + path.removeprefix(SITE) + rest)}">{found["text"]}</a>'
        if source.startswith(MANUAL):
            sys.exit(f"{source}: links to {path}, which is not part of the manual")
        return f"`{path}`" if path.endswith(found["text"].strip("`")) else f"{found['text']} (`{path}`)"

    return EMBED.sub(live_figure, CODE_OR_LINK.sub(replace, (checkout / source).read_text(encoding="utf-8")))


def broken_anchors(site: Path) -> Iterator[str]:
    """MkDocs checks anchors only from version 1.6 on."""
    texts = {path.resolve(): path.read_text(encoding="utf-8") for path in site.rglob("*.html")}
    for path, text in texts.items():
        for name, anchor in re.findall(r'href="([^":?#]*)#([^"]+)"', text):
            target = (path.parent / name).resolve() if name else path
            if target in texts and f'id="{unquote(anchor)}"' not in texts[target]:
                yield f"{path.relative_to(site.resolve())}: links to {name}#{anchor}, but that page has no such heading"


def search_script(search: Path, esbuild: str) -> bytes:
    """Lunr and the text of each section. It is a script, because a page that was opened as a file cannot fetch JSON."""
    entries = json.loads((search / "search_index.json").read_bytes())["docs"]
    titles = {entry["location"]: entry["title"] for entry in entries}
    sections = [{"address": entry["location"], "page": unescape(titles[entry["location"].partition("#")[0]]),
                 "title": entry["title"], "text": re.sub(r" (?=[,.;:)](?!\w))|(?<=\() ", "", " ".join(entry["text"].split()))}
                for entry in entries if "#" in entry["location"]]  # The entry of a whole page repeats its sections.
    lunr = minified(esbuild, "lunr.js", (search / "lunr.js").read_bytes())
    return lunr + b"window.manualSections=%s;\n" % json.dumps(sections, separators=(",", ":")).encode()


def main(out: Path, checkout: Path, esbuild: str) -> None:
    if not shutil.which("mkdocs"):
        sys.exit("mkdocs is not installed: run web/toolchain/setup.sh packages page")
    if out.exists() and any(out.iterdir()) and not (out / "sections.js").exists():
        sys.exit(f"{out} holds something other than a manual")
    with tempfile.TemporaryDirectory() as folder:
        stage, site = Path(folder), Path(folder, "site")
        pages = places(checkout)
        for source, place in pages.items():
            (stage / "docs" / place).parent.mkdir(parents=True, exist_ok=True)
            (stage / "docs" / place).write_text(relinked(checkout, source, pages), encoding="utf-8")
        # Only the README shows the animation.
        shutil.copytree(checkout / PICTURES, stage / "docs/pictures", ignore=shutil.ignore_patterns("*.gif"))
        shutil.copytree(checkout / MANUAL / "theme", stage / "theme")
        shutil.copy(checkout / MANUAL / "mkdocs.yml", stage)
        # Not --quiet, which would hide the warnings from --strict.
        built = subprocess.run(["mkdocs", "build", "--strict"], cwd=stage, capture_output=True, text=True, check=False)
        if built.returncode != 0:
            sys.exit(built.stderr + built.stdout)
        if broken := "\n".join(broken_anchors(site)):
            sys.exit(broken)
        (site / "sections.js").write_bytes(search_script(site / "search", esbuild))
        shutil.rmtree(site / "search")
        for sitemap in site.glob("sitemap.*"):  # It needs the site's address, and holds the date of the build.
            sitemap.unlink()
        shutil.rmtree(out, ignore_errors=True)
        shutil.copytree(site, out)


if __name__ == "__main__":
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    main(Path(sys.argv[1]), Path(sys.argv[2]), sys.argv[3])
