# SPDX-License-Identifier: Apache-2.0
"""`tools/run` and `tools/coverage SCENARIO`, with the programs that are already built."""

import shutil
import subprocess
from xml.etree import ElementTree

import pytest

from build_directory import ROOT, built

CALM = "version: 2\nseeds: 1..4\nduration: 30s\ncluster: {nodes: 3}\n"
UNMET = CALM + "expect: [{at: 29s, leader: none}]\n"
FAILOVER = ROOT / "examples/three-faults.yaml"


def run(directory, code, *command):
    done = subprocess.run(command, cwd=directory, text=True, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, check=False)
    assert done.returncode == code, done.stdout
    return done.stdout


@pytest.fixture
def checkout(tmp_path):
    root = tmp_path / "mon projet é"
    for name in "tools", "examples", "scenarios", "build/tools":
        (root / name).mkdir(parents=True)
    for name in "tools/run", "tools/lib.sh", "examples/three-faults.yaml":
        shutil.copy(ROOT / name, root / name)
    (root / "build/build.ninja").write_text("build tools/muster: phony\n")
    (root / "build/tools/muster").symlink_to(built("tools/muster"))
    return root


@pytest.mark.ci
def test_run_shows_progress_and_totals_and_leaves_a_report(checkout):
    for number in range(101):
        (checkout / f"scenarios/s{number}.yaml").write_text(CALM.replace("1..4", "1..1"))
    output = run(checkout, 0, "tools/run")
    assert "running [100/101]\n101 scenarios, 101 runs: 101 passed, 0 failed" in output
    assert output.index(f"{checkout}/build/report.html") < output.index("running 101 scenarios")
    assert (checkout / "build/report.html").read_text().rstrip().endswith("</html>")


@pytest.mark.ci
@pytest.mark.parametrize("text, code, said", [(UNMET, 2, "FAILED  bad"),
                                              (CALM + "timelin: []", 65, "bad.yaml:5:1: error")])
def test_run_shows_a_failure_and_keeps_its_exit_code(checkout, text, code, said):
    (checkout / "scenarios/bad.yaml").write_text(text)
    output = run(checkout, code, "tools/run")
    assert output.index("build/report.html") < output.index(said)
    assert (checkout / "build/report.html").read_text().rstrip().endswith("</html>")


@pytest.mark.ci
@pytest.mark.uninstrumented("b_sanitize", "b_coverage")
@pytest.mark.skipif(not shutil.which("gcovr"), reason="needs gcovr")
def test_coverage_counts_only_the_given_scenarios_even_if_they_fail(tmp_path):
    def cover(code, *words):
        output = run(tmp_path, code, ROOT / "tools/coverage", *words, "-j2")
        report = ElementTree.parse(tmp_path / "core-coverage/cobertura.xml")
        return output, {c.get("filename"): float(c.get("line-rate")) for c in report.iter("class")}

    output, failover = cover(1, "--fail-under", "99.5", FAILOVER, "--seeds", "1..4")
    assert "1 passed" in output and "fewer than 99.5 %" in output
    (tmp_path / "not met.yaml").write_text(UNMET)
    output, calm = cover(2, "not met.yaml")
    assert f"reproduce: {built('tools/muster')} run" in output
    assert all(name.startswith("core/") for name in calm)
    intents = "core/recovery/intents.c"
    assert failover[intents] > calm[intents] > 0
    assert calm["core/anomalies/chain.c"] == 0
    assert "intents.c" in (tmp_path / "core-coverage/index.html").read_text()


@pytest.mark.parametrize("words", ["5 --fail-under", "--fail-under most x.yaml",
                                   "--framework x.yaml", "x.yaml --real"])
def test_coverage_refuses_what_it_cannot_do(tmp_path, words):
    assert run(tmp_path, 64, ROOT / "tools/coverage", *words.split()).startswith("tools/coverage: ")


@pytest.mark.needs("muster-native")
def test_code_coverage_of_the_core_points_to_the_script(tmp_path):
    assert "tools/coverage SCENARIO" in run(tmp_path, 0, built("tools/muster"), "run", FAILOVER,
                                            "--seed", "1", "--code-coverage", "lines")
