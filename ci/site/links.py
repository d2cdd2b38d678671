"""A MkDocs hook that fails the build on a broken link or anchor, and on a file that a page loads from another host.

Debian 12 has MkDocs 1.4, which checks no anchors.
"""

import os
from html.parser import HTMLParser
from pathlib import Path
from typing import Iterator
from urllib.parse import unquote, urlsplit

from mkdocs.exceptions import PluginError


class Page(HTMLParser):
    """The anchors of a built page, and its links as pairs of tag and address."""

    def __init__(self, path: Path):
        super().__init__()
        self.anchors: set[str] = set()
        self.links: set[tuple[str, str]] = set()
        self.feed(path.read_text("utf-8"))

    def handle_starttag(self, tag, attrs):
        for name, value in attrs:
            if name == "id":
                self.anchors.add(value)
            elif name in ("href", "src") and value and ("rel", "canonical") not in attrs:
                self.links.add((tag, value))


def problems(path: Path, pages: dict[Path, Page]) -> Iterator[str]:
    for tag, link in sorted(pages[path].links):
        url = urlsplit(link)
        target = Path(os.path.normpath(path.parent / unquote(url.path))) if url.path else path
        if url.scheme or url.netloc:
            if tag != "a":
                yield f"loads {link} from another host"
        elif not target.exists():
            yield f"links to {link}, but there is no such file"
        elif url.fragment and target in pages and unquote(url.fragment) not in pages[target].anchors:
            yield f"links to {link}, but there is no such heading"


def on_post_build(config):
    site = Path(config["site_dir"])
    # The links of 404.html begin at the root of the server.
    pages = {path: Page(path) for path in sorted(site.rglob("*.html")) if path.name != "404.html"}
    found = [f"{path.relative_to(site)} {problem}" for path in pages for problem in problems(path, pages)]
    if found:
        raise PluginError("\n".join(found))
