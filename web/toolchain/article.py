"""Makes course.html of web/page/course.md. page.py uses it."""
import re

from lesson_pages import block, inline, page


def article_block(markdown: str) -> str:
    """The source is ours, so its HTML is passed on as it is."""
    if markdown.startswith("<"):
        return markdown
    if heading := re.fullmatch(r"(#+) (.*)", markdown):
        level, anchor = len(heading[1]), re.sub(r"\W+", "-", heading[2].lower()).strip("-")
        return f'<h{level} id="{anchor}">{inline(heading[2])}</h{level}>'
    return re.sub(r"\[([^]]+)\]\(([^)]+)\)", r'<a href="\2">\1</a>', block(markdown))


def article_page(markdown: str, site: str) -> bytes:
    blocks = markdown.strip().split("\n\n")
    return page("", site, blocks[0].removeprefix("# "), " ".join(blocks[1].split()), [article_block(one) for one in blocks])
