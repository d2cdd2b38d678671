"""MkDocs hooks that make a site of pages which are written for the repository.

A file outside docs/ that a page links to becomes a page below repository/, so the site needs no address of the sources.
"""

import json
import logging
import os
import re
from pathlib import Path

from mkdocs.structure.files import File

ROOT = Path(__file__).resolve().parents[2]
DOCS = ROOT / "docs"
LINK = re.compile(r"(?<=\]\()[^)#:\s]+(?=[#)])")
SHELF_ITEM = re.compile(r"^- \[(.+?)\]\((.+?)\)", re.MULTILINE)
UNSEARCHED = re.compile(r"design/|repository/(CHANGELOG|[^#]*\.\w+)\.html")

# Design notes and source files are left out of the navigation on purpose, so MkDocs need not list them.
logging.getLogger("mkdocs.structure.nav").setLevel(logging.WARNING)


def place(source: Path) -> str:
    """Returns the path of a file or folder of the repository among the site's sources."""
    if source.is_relative_to(DOCS):
        return source.relative_to(DOCS).as_posix()
    # Web servers often hide folders such as .github.
    path = ("repository/" + source.relative_to(ROOT).as_posix()).replace("/.", "/")
    return path if source.suffix == ".md" else path + ".md"


def target(page: Path, link: str) -> Path:
    return (page.parent / link).resolve()


def is_in_repository(path: Path) -> bool:
    return path.exists() and path.is_relative_to(ROOT)


def on_config(config):
    """Takes the navigation from the index: a section for each heading, and a page for each item."""
    index = DOCS / "README.md"
    config["nav"] = [{"Home": place(index)}]
    for shelf in index.read_text("utf-8").split("\n## ")[1:]:
        pages = [{title: place(target(index, link))} for title, link in SHELF_ITEM.findall(shelf)]
        config["nav"].append({shelf.splitlines()[0]: pages})


def on_files(files, config):
    """Adds what the pages link to outside docs/, and what that links to."""
    unread = sorted(DOCS.rglob("*.md"))
    while unread:
        page = unread.pop()
        for link in LINK.findall(page.read_text("utf-8")):
            source = target(page, link)
            if is_in_repository(source) and place(source) not in files:
                file = File(place(source), config["docs_dir"], config["site_dir"], config["use_directory_urls"])
                file.abs_src_path = str(source)
                files.append(file)
                if source.suffix == ".md":
                    unread.append(source)


def on_page_read_source(page, config) -> str:
    source = Path(page.file.abs_src_path).resolve()
    if source.suffix != ".md":
        return listing(source)

    def on_the_site(link: re.Match) -> str:
        linked = target(source, link[0])
        return os.path.relpath(place(linked), Path(place(source)).parent) if is_in_repository(linked) else link[0]

    return LINK.sub(on_the_site, source.read_text("utf-8"))


def listing(source: Path) -> str:
    """Returns a page that shows a source file, or the names in a folder."""
    text = "\n".join(sorted(os.listdir(source))) if source.is_dir() else source.read_text("utf-8")
    return f"# {source.name}\n\n`{source.relative_to(ROOT)}`\n\n`````{source.suffix[1:]}\n{text}\n`````\n"


def on_post_build(config):
    """Keeps source files, design notes and the changelog out of the search, where they would crowd out the manual."""
    path = Path(config["site_dir"], "search/search_index.json")
    index = json.loads(path.read_text("utf-8"))
    index["docs"] = [entry for entry in index["docs"] if not UNSEARCHED.match(entry["location"])]
    path.write_text(json.dumps(index), "utf-8")
