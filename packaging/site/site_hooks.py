# SPDX-License-Identifier: Apache-2.0
"""MkDocs hooks that make a website of pages that are written for GitHub."""

import logging
import posixpath
import re
from pathlib import Path
from typing import Any

LOG = logging.getLogger("mkdocs.hooks")
CODE_OR_LINK = re.compile(r"(?s:```.*?```)|`[^`\n]*`|\[([^][]+)\]\((\.\./[^)#]*)[^)]*\)")


def navigation(index: str) -> list[Any]:
    """The index's headings become sections, and its list items pages."""
    sections: list[list[Any]] = [[{"Contents": "README.md"}]]  # the open one of each level
    for line in index.splitlines():
        if heading := re.match(r"#(#+) (.*)", line):
            sections[len(heading[1]):] = [[]]
            sections[-2].append({heading[2]: sections[-1]})
        elif item := re.match(r"- \[(.*?)\]\((.*?)\)", line):
            sections[-1].append({item[1]: item[2]})
    return sections[0]


def github_anchor(heading: str, separator: str) -> str:
    return re.sub(r"[^\w -]", "", heading.lower()).replace(" ", separator)


def on_config(config: Any) -> None:
    config["nav"] = navigation(Path(config["docs_dir"], "README.md").read_text("utf-8"))
    config["mdx_configs"]["toc"] = {"slugify": github_anchor}


def on_page_markdown(markdown: str, page: Any, config: Any, **_: Any) -> str:
    """The site has only the manual, so a link to another part of the source becomes its path."""
    def replace(match: re.Match[str]) -> str:
        text, target = match.groups()
        if not target:
            return match[0]
        path = posixpath.normpath(
            posixpath.join("docs", posixpath.dirname(page.file.src_uri), target))
        if path.startswith("docs/"):
            return match[0]
        if not (Path(config["docs_dir"]).parent / path).exists():
            LOG.warning("%s links to %s, which does not exist", page.file.src_uri, path)
        return text if path in text else f"{text} (`{path}`)"
    return CODE_OR_LINK.sub(replace, markdown)
