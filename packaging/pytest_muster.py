# SPDX-License-Identifier: Apache-2.0
"""Run muster's scenarios and findings as pytest tests. See `muster docs ci`."""
from __future__ import annotations

import ctypes
import difflib
import functools
import importlib.metadata
import json
import os
import re
import shlex
import shutil
import signal
import subprocess
import tempfile
from pathlib import Path
from typing import Any, Iterator

import pytest

DIRECTORIES = {"scenarios", "findings"}
STEPS = {"timeline", "expect", "always", "eventually", "workload", "finally"}
KEYS = {"version", "duration", "include", "cluster", "seeds", *STEPS}
ALL_KEYS = {*KEYS, "name", "description", "defends", "tags", "origin", "env", "parameters",
            "network", "clocks", "store", "disk", "health", "targets", "schedule", "luck",
            "recovery", "strict", "assumptions", "expect_failure", "events_max", "trace_payloads",
            "lenient", "must_reach", "fuzz", "finding", "tolerates", "stretch", "never", "allow",
            "recurs", "prepare", "action_on_crash", "decrypt"}
OUR_PROCESS = re.compile(r"""\bprocess["']? *: *["']?(command|lua|\S+\.lua)\b""")
OUR_VALUES = {"version": r"[12](?![\w.])",
              "duration": r"[\d.]+ ?(ns|us|µs|ms|s|min|m|h|d)(?![a-z])|\$"}
REPORT_OPTIONS = {"--json", "--junit", "--html", "--code-coverage"}
INVALID = 65  # muster's exit code
NOT_OURS = "If this file is not for muster, pass --ignore PATH, or -p no:muster (`muster docs ci`)."
PR_SET_PDEATHSIG = 1
FILE_NAME = re.compile(r"(?is)[^.].*(?<!\.inc)\.(ya?ml|json)")
TOKEN = re.compile(r"""(["']?)([\w.-]+)\1 *:|"(?:\\.|[^"\\])*"|\#.*|[][{}]|[\w.-]+""")


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addini("muster_args", "options of `muster run`", type="args", default=["--strict"])
    parser.getgroup("muster").addoption(
        "--muster-args", action="append", default=[], metavar="OPTIONS",
        help="pass more options to `muster run`, as in --muster-args='--seeds 1..100'")


def pytest_configure(config: pytest.Config) -> None:
    if int(pytest.__version__.split(".")[0]) < 7:
        raise pytest.UsageError("muster's plugin needs pytest 7; upgrade, or pass -p no:muster")
    config.addinivalue_line("markers", "muster: a scenario or finding that muster runs")
    run_options(config)
    config.pluginmanager.register(Finder())


def run_options(config: pytest.Config) -> list[str]:
    try:
        options = [*config.getini("muster_args"),
                   *shlex.split(" ".join(config.getoption("muster_args")))]
    except ValueError as error:
        raise pytest.UsageError(f"invalid --muster-args or muster_args: {error}") from None
    for name in REPORT_OPTIONS & {option.partition("=")[0] for option in options}:
        raise pytest.UsageError(f"each scenario would overwrite the report of {name}; "
                                "use pytest's --junitxml, or call `muster run` yourself")
    return options


def find_program() -> str:
    """The wheel's own program, by the shortest name, since muster prints commands with it."""
    recorded = [file.locate() for file in importlib.metadata.files("muster-sim") or []
                if file.name == "muster"]
    beside = Path(__file__).parent / "bin/muster"  # after `pip install --target`
    own = next(filter(os.path.isfile, map(str, [beside, *recorded])), None)
    found = shutil.which("muster")
    return os.path.realpath(own) if own and not (found and Path(own).samefile(found)) else "muster"


def muster(config: pytest.Config, *words: str) -> subprocess.CompletedProcess[str]:
    prctl = getattr(ctypes.CDLL(None), "prctl", None)
    end_with_pytest = functools.partial(prctl, PR_SET_PDEATHSIG, signal.SIGTERM) if prctl else None
    return subprocess.run([find_program(), *words], cwd=config.invocation_params.dir, check=False,
                          stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, encoding="utf-8", errors="replace",
                          preexec_fn=end_with_pytest)


def read_text(path: Path) -> str:
    try:
        data = path.read_bytes()
    except OSError:
        return ""
    return data.decode("utf-16" if data[:2] in (b"\xff\xfe", b"\xfe\xff") else "utf-8-sig",
                       "replace")


def top_level(text: str) -> dict[str, str]:
    """The keys, each with the start of its value.

    Scans instead of parsing, so that a syntax error cannot hide a scenario."""
    if not any(key in text for key in KEYS - {"version"}):
        return {}
    text = re.sub(r"\A(?:[ \t\r]*(?:[#%].*)?\n|--- *)*", "", text)
    if not text.lstrip().startswith("{"):
        indent = len(text) - len(text.lstrip(" "))
        return dict(re.findall(rf"""(?m)^ {{0,{indent}}}["']?(\w[\w.-]*)["']? *:(.*)""", text))
    keys, depth = {}, 0
    for token in TOKEN.finditer(text):
        depth += (token[0] in "{[") - (token[0] in "]}")
        if depth == 1 and token[2]:
            keys[token[2]] = text[token.end():token.end() + 80]
    return keys


def is_scenario(path: Path, keys_needed: int) -> bool:
    """Other tools use our keys too, but with other values or beside keys of their own."""
    text = read_text(path)
    found = top_level(text)
    keys = KEYS & set(found)
    if len(keys) < keys_needed and not ("include" in keys and (keys & STEPS or keys_needed < 3)):
        return False
    if "cluster" in keys and OUR_PROCESS.search(text):
        return True
    values = {}
    for key, value in found.items():
        meant = difflib.get_close_matches(key, ALL_KEYS, 1, 0.8)  # a typo must not hide it either
        if not meant and len(keys) < 4:
            return False
        values[meant[0] if meant else key] = re.sub(r"""^\s*(&\S+\s+)?["']?""", "", value)
    return all(re.match(pattern, values[key]) if key in values
               else "include" in values or "origin" in values
               for key, pattern in OUR_VALUES.items())


class Finder:
    def __init__(self) -> None:
        self.listings: dict[Path, str] = {}
        self.suites: dict[Path, bool] = {}

    def is_suite(self, directory: Path) -> bool:
        """Other tools have directories of these names too, so it must contain a scenario."""
        if directory.name in DIRECTORIES and directory not in self.suites:
            files = [path for path in directory.rglob("*") if FILE_NAME.fullmatch(path.name)]
            self.suites[directory] = any(is_scenario(path, 2) for path in files)
            for path in files:  # pytest would pass over it
                if self.suites[directory] and not path.exists():
                    raise pytest.UsageError(f"the scenario {path} is a broken link")
        return self.suites.get(directory, False)

    def is_listed(self, config: pytest.Config, path: Path) -> bool:
        """Whether `muster run` on its directory would run the file, or refuse it as invalid."""
        if path.parent not in self.listings:
            done = muster(config, "list", str(path.parent))
            if done.returncode not in (0, 64, 65, 74):  # no scenarios, invalid, unreadable
                raise pytest.UsageError(f"`muster list {path.parent}` failed:\n{done.stdout}")
            self.listings[path.parent] = "\n" + re.sub(  # undo the escapes that protect CI logs
                r"\\x([0-9a-fA-F]{2})", lambda code: chr(int(code[1], 16)), done.stdout)
        return f"\n{path}  " in self.listings[path.parent]

    def pytest_collect_file(self, file_path: Path, parent: pytest.Collector) -> Any:
        if not FILE_NAME.fullmatch(file_path.name):
            return None
        above = set(file_path.parents) - set(parent.config.rootpath.parents)
        is_expected = parent.session.isinitpath(file_path) or any(map(self.is_suite, above))
        if is_scenario(file_path, 3) or (is_expected and (
                STEPS & set(top_level(read_text(file_path)))
                or self.is_listed(parent.config, file_path))):
            return ScenarioFile.from_parent(parent, path=file_path)
        return None


class ScenarioFile(pytest.File):
    def collect(self) -> Iterator[pytest.Item]:
        item = Scenario.from_parent(self, name=self.path.stem)
        item.add_marker("muster")
        if os.environ.get("MUSTER_TEST") == "1":
            item.add_marker(pytest.mark.skip(reason="simulations do not nest in `muster test`"))
        yield item


def describe_failure(done: subprocess.CompletedProcess[str]) -> str:
    """The first line is for pytest's short summary."""
    cause = re.search(r"(?m)(?:^  seed \d+|: error): (.*)", done.stdout)
    status = f"muster exited with {done.returncode}"
    return ((f"{cause[1]}; {status}" if cause else status) + f"\n\n{done.stdout}"
            + (NOT_OURS if done.returncode == INVALID else ""))


class Scenario(pytest.Item):
    def runtest(self) -> None:
        options = run_options(self.config)
        path = os.path.relpath(self.path, self.config.invocation_params.dir)
        with tempfile.TemporaryDirectory() as directory:
            report = Path(directory, "report.json")
            done = muster(self.config, "run", *options, "--json", str(report), "--", path)
            if done.returncode != 0:
                pytest.fail(describe_failure(done), pytrace=False)
            results = json.loads(report.read_bytes()) if report.exists() else []
        if not any(result["runs"] for result in results):
            pytest.fail(f"muster ran nothing\n{done.stdout}", pytrace=False)
        self.add_report_section("call", "stdout", done.stdout)

    def reportinfo(self) -> tuple[Path, int, str]:
        return self.path, 0, f"scenario {self.name}"
