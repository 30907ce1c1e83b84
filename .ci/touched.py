"""Finds the test classes whose code or page recent commits have changed, from the sources and the git history."""
import functools
import os
import re
import subprocess
from pathlib import Path

RECENT_COMMITS = 50
# Files that are this many references away from a test, or more, count alike.
FAR = 5


def git(*arguments):
    """Empty without git or without a history."""
    try:
        return subprocess.run(["git", *arguments], capture_output=True, encoding="utf-8", check=True).stdout
    except (OSError, subprocess.CalledProcessError):
        return ""


class Tree:
    """The Java sources below the current directory, and what each of them refers to."""

    def __init__(self):
        self.classes = {}
        for directory, children, files in os.walk("."):
            children[:] = sorted(set(children) - {"target", ".git"})
            for path in (str(Path(directory, file)) for file in files):
                if match := re.search(r"/src/(?:main|test)/java/(.*)\.java$", path):
                    self.classes[match[1].replace("/", ".")] = path
        # Tests of pages name constants of Section. That file names all pages, so it is not followed itself.
        self.sections = self.classes.get("io.synod.integration.docs.Section")
        text = Path(self.sections).read_text("utf-8") if self.sections else ""
        self.pages = dict(re.findall(r'(\w+)\(\s*"([^"]+\.md)"', text))

    @functools.cache
    def references(self, path):
        """The classes that a source imports or names; for a test also pages, files and directories."""
        if not path.endswith(".java") or path == self.sections:
            return set()
        text = Path(path).read_text("utf-8")
        package = "".join(re.findall(r"(?m)^package ([\w.]+);", text)[:1])
        names = re.findall(r"\b(?:[a-z]\w*\.)+[A-Z]\w*", text) + [f"{package}.{word}" for word in re.findall(r"\b[A-Z]\w*", text)]
        found = {self.classes[name] for name in names if name in self.classes}
        if "/src/test/" in path:
            found |= {self.pages[name] for name in re.findall(r"\bSection\.(\w+)", text) if name in self.pages}
            found |= {name for name in re.findall(r'"(?:\.\.?/)*(\w[\w./-]*\w)', text)
                      if os.path.isfile(name) or "/" in name and os.path.isdir(name)}
        return found

    def distances(self, name):
        """For each file that the class depends on, how many references lead to it."""
        found, step, files = {}, 0, {self.classes[name]}
        while files:
            found.update(dict.fromkeys(files, min(step, FAR)))
            files = set().union(*map(self.references, files)) - found.keys()
            step += 1
        return found


def ages():
    """For each file of the recent commits, its last one, counted from 1. The first commit of a clone changes nothing."""
    log = git("-c", "log.showRoot=false", "-c", "core.quotePath=false", "log", f"-{RECENT_COMMITS}", "--no-merges", "--no-renames",
              "--name-only", "--format=%x00")
    found = {}
    for age, files in enumerate(log.split("\0")):
        for file in filter(None, files.splitlines()):
            found.setdefault(file, age)
    return found


def ranked(tree, names):
    """The touched classes, each with a changed file. New and near changes come first, such as the fix for a failed class."""
    changed = ages()
    found = []
    for name in names:
        distances = tree.distances(name)
        weights = []
        for file, age in changed.items():
            near = [distances[path] for path in (file, *map(str, Path(file).parents)) if path in distances]
            # Whole nodes load plugins and resources that no source names.
            if tree.classes[name].startswith("integration-tests/") and "/src/main/" in file:
                near.append(FAR)
            weights += [(age * 3 ** distance, age, name, file) for distance in near]
        found += sorted(weights)[:1]
    return [(name, file) for _, _, name, file in sorted(found)]
