"""shared_files.py FOLDER: copies the manual, the example files and the demo to the folder that
becomes /usr/share."""

import pathlib
import re
import shutil
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]
# They keep their places relative to each other, so the manual's links and paths stay right.
MANUAL = ["README.md", "CONTRIBUTING.md", "CHANGELOG.md", "docs"]
EXAMPLES = ["deploy/proxy", "deploy/monitoring"]
LINK = re.compile(r"\[([^\[\]]*)\]\(([^()#:\s]+)(?:#[^()\s]*)?\)")


def copy(source: pathlib.Path, target: pathlib.Path) -> None:
    """Copies a file or a folder, without the permissions that it has in the checkout."""
    if source.is_dir():
        for child in source.iterdir():
            copy(child, target / child.name)
    else:
        target.parent.mkdir(parents=True, exist_ok=True)
        shutil.copyfile(source, target)


def replace_source_links(page: pathlib.Path, folder: pathlib.Path) -> None:
    """Replaces each link to a source file, which the folder lacks, with its text and path."""

    def replace(link: re.Match[str]) -> str:
        target = (page.parent / link[2]).resolve()
        if target.exists() or not target.is_relative_to(folder):
            return link[0]
        path = target.relative_to(folder)
        if not (ROOT / path).exists():
            return link[0]
        if link[1].strip("`/") == str(path):
            return f"`{path}`"
        return f"{link[1]} (`{path}` in the sources)"

    page.write_text(LINK.sub(replace, page.read_text(encoding="utf-8")), encoding="utf-8")


def copy_documents(names: list[str], folder: pathlib.Path) -> None:
    """Copies files and folders of the checkout, for the package or for deploy/manual.py."""
    for name in names:
        copy(ROOT / name, folder / name)
    for page in folder.rglob("*.md"):
        replace_source_links(page, folder)


def copy_demo(folder: pathlib.Path) -> None:
    """Copies the scripts and their data. package.sh builds the library of demo/clock.c."""
    for script in ROOT.glob("demo/*.py"):
        copy(script, folder / script.name)
    copy(ROOT / "demo/content", folder / "content")
    copy(ROOT / "web/public/pictures", folder / "pictures")


if __name__ == "__main__":
    share = pathlib.Path(sys.argv[1]).resolve()
    copy_documents(MANUAL + EXAMPLES, share / "doc/resalehub")
    copy_demo(share / "resalehub/demo")
