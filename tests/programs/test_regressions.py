# SPDX-License-Identifier: Apache-2.0
"""Findings of real programs as regression tests, and what a campaign says about them."""

import json
import re
import subprocess

import pytest

from build_directory import built
from test_virtual_time import VirtualCase

pytestmark = pytest.mark.ci

JOBS = {"acts": {"output": r"job (\d+)"}}
# A pause between `begin` and the second look at the clock is the bug.
WINDOW = """nap %s; echo begin; before=$SECONDS; nap 0.2
echo job 1; ((SECONDS - before < 2)) || echo job %d; nap 99"""


class FindingCase(VirtualCase):
    def edit(self, text):
        """Replace the program. `nap` waits without a child process, which keeps runs cheap."""
        (self.folder / "member.sh").write_text(
            f'exec 9<>/dev/udp/127.0.0.1/9; nap() {{ read -t "$1" -u 9; }}\n{text}\n')

    def shrink(self, *words):
        self.muster(0, "shrink", "x.yaml", "-j1", "-o", "small.yaml", *words)
        return (self.folder / "small.yaml").read_text()

    def rerun(self, code, path="small.yaml"):
        return self.muster(code, "run", path, "-j1", "--fail-fast", "--strict")


class Regression(FindingCase):
    def test_a_rare_failure_survives_harmless_edits(self):
        worker = "echo job $((SRANDOM % 8)); nap 99"
        self.write("", JOBS, 2, duration="1s")
        self.edit(worker)
        said = self.muster(1, "fuzz", "x.yaml", "--fail-fast", "--runs", 200, "-j1",
                           "--shrink-time", "1h")
        self.assertRegex(said, r"yaml\n    n\d repeated job (.*\n)+    \d+ of \d+ fresh seeds fail")
        finding, = self.folder.glob("findings/*.yaml")
        text = finding.read_text()
        failed, runs = map(int, re.search(r"Rate: (\d+) of (\d+) fresh seeds", text).groups())
        first, last = map(int, re.search(r"seeds: (\d+)\.\.(\d+)", text).groups())
        self.assertLess((1 - failed / runs) ** (last - first + 1), 0.01)
        self.assertIn(f"seed {first}: no_job_twice", self.rerun(1, finding))
        for edit in range(1, 6):
            self.edit(": $SRANDOM; " * edit + worker)
            self.rerun(1, finding)
        self.edit("echo job ${MUSTER_NODE#n}; nap 99")
        self.rerun(0, finding)

    def test_a_trigger_does_not_count_from_the_start_of_a_program(self):
        self.write("", JOBS, duration="9s", timeline=[{"at": "1100ms", "pause": "n1", "for": "3s"}])
        self.edit(WINDOW % (1, 1))
        self.assertIn("when: printed", self.shrink())
        self.edit(WINDOW % (2.5, 1))
        self.rerun(1)

    def test_a_time_becomes_a_trigger_that_must_be_reached(self):
        self.write("", {**JOBS, "events": {"began": "begin"}}, duration="10s",
                   timeline=[{"at": "1100ms", "pause": "n1", "for": "3s"}])
        self.edit(WINDOW % (1, 1))
        self.assertRegex(self.shrink(), r"(?s)Rate: 6 of 6 .*seeds: 1\.\.4.*when: began")
        self.edit(WINDOW % (2.5, 1))
        self.rerun(1)
        fixed = WINDOW % (1, 2)
        self.edit(fixed)
        self.rerun(0)
        self.edit(fixed.replace("begin", "reworded"))
        self.assertRegex(self.rerun(0), r"(?s)similar faults.*never\s+fired")
        self.edit(fixed.replace("job", "reworded"))
        self.assertIn("no_job_twice was never exercised", self.rerun(2))

    def test_a_narrow_window_is_tied_to_its_file_operation(self):
        worker = """cd; echo job $SRANDOM; [ -e f -a ! -s f ] && echo job 1 job 1
        nap %s; { nap %s; echo x; } >f; nap 99"""
        self.write("", JOBS, duration="3s",
                   timeline=[{"when": "job_done", "then": "15ms", "crash": "n1", "for": "1s"}])
        self.edit(worker % (0.01, 0.01))
        self.assertRegex(self.shrink(), r"when: '?file.created")
        self.edit(worker % (0.2, 0.001))
        self.rerun(1)
        self.edit(worker % (0.01, 0.3))
        self.assertNotIn("file.created", self.shrink())

    def test_a_crash_does_not_become_a_power_failure(self):
        crash = {"at": "1s", "crash": "n1", "for": "1s"}
        for word, keys in (("cached", {"timeline": [{**crash, "disk": "cached"}]}),
                           ("durable", {"timeline": [crash], "disk": {"model": "durable"}})):
            self.write("", JOBS, version=2, duration="3s", **keys)
            self.edit("echo job 1; nap 99")
            self.assertIn(word, self.muster(0, "shrink", "x.yaml", "-j1", "-o", "-"))

    def test_other_seeds_get_the_whole_duration(self):
        self.write("", JOBS, duration="100s")
        self.edit("echo $SRANDOM; nap 999")
        self.play(0)
        self.edit(f"((SRANDOM == {self.printed()[0]})) || nap 50; echo job 1; echo job 1")
        self.assertRegex(self.shrink(), r"(?s)\(at 0\..*Rate: 6 of 6 .*duration: '100s'")

    def test_a_failure_of_one_seed_is_called_too_rare(self):
        self.write("", JOBS, duration="1s")
        self.edit("echo job 0000000000; echo job $SRANDOM; nap 99")
        self.play(0)
        self.edit(f"echo {self.printed()[1]}; echo job $SRANDOM; nap 99")
        self.assertIn("Rate: 0 of 96 fresh seeds fail: too rare", self.shrink())

    def test_must_reach(self):
        entry = {"at": "1s", "crash": "leader"}
        leads = {"leads": {"output": "elected", "until": "deposed"}}
        for code, member, more in ((2, ":", {}), (0, ":", {"optional": True}),
                                   (0, "((SRANDOM % 2)) || echo elected", {})):
            self.write(member + "; idle", leads, lenient=True, must_reach=["timeline"],
                       seeds="1..8" if "elected" in member else 2, timeline=[{**entry, **more}])
            self.play(code, "-j1")
        for name, message in ("timelin", "did you mean"), ("one_leader", "is not checked"):
            self.write("idle", must_reach=[name])
            self.assertIn(message, self.play(65))


class RateCost(FindingCase):
    """The program writes all the time, as a database does, and fails after any pause."""

    def setUp(self):
        super().setUp()
        self.write("", JOBS, duration="6s", fuzz={"from": "1s", "faults": ["pause"]})
        self.edit("""cd; echo job 1; while :; do before=${EPOCHREALTIME/.}; nap 0.04; echo x >>log
        ((${EPOCHREALTIME/.} - before < 300000)) || echo job 1; done""")

    def fuzz(self):
        """Returns what was printed, the finding, and the number of runs for its rate."""
        said = self.muster(1, "fuzz", "x.yaml", "--fail-fast", "--runs", 20, "-j1",
                           "--shrink-time", "1h", "--json", "x.json")
        finding, = self.folder.glob("findings/*.yaml")
        text = finding.read_text()
        costs = json.loads((self.folder / "x.json").read_text())["costs"]
        return said, text, costs["rates"]["runs"]

    def test_a_certain_failure_costs_one_batch(self):
        said, text, runs = self.fuzz()
        self.assertEqual(runs, 6)
        self.assertRegex(said, r"shrunk findings/\S+, and now measuring its rate: n1 repeated")
        self.assertIn("Rate: 6 of 6", text)

    def test_a_sample_that_ends_early_does_not_depend_on_jobs(self):
        self.write("", JOBS, duration="1s", seeds="1..20")
        self.edit("echo job $((SRANDOM % 3)); echo job 1; nap 99")
        text = self.shrink("--time", "1h")
        self.assertRegex(text, r"Rate: 6 of \d\d fresh")
        self.assertEqual(self.shrink("--time", "1h", "-j4"), text)

    def test_an_announced_finding_is_saved_and_fails(self):
        self.write("", JOBS, duration="1s")
        self.edit("echo job 0000000000; echo job $SRANDOM; nap 99")
        self.play(0)
        self.edit(f"echo {self.printed()[1]}; echo job $SRANDOM; nap 99")  # so 96 more seeds pass
        with subprocess.Popen([built("tools/muster"), "fuzz", "x.yaml", "--fail-fast", "-j1"],
                              cwd=self.folder, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE,
                              text=True) as campaign:
            self.assertTrue(any("muster: shrunk" in line for line in campaign.stderr))
            finding, = self.folder.glob("findings/*.yaml")
            text = finding.read_text()
            campaign.terminate()
        self.assertRegex(text, r"(?s)^# Fails: no_job_twice.*# Rate: ")
        finding.write_text(text)
        self.rerun(1, finding)


@pytest.mark.slow
class Variants(FindingCase):
    def test_a_node_becomes_its_role(self):
        self.write("", {**JOBS, "leads": {"output": "elected", "until": "deposed"}}, 4,
                   duration="9s", seeds="1..50",
                   timeline=[{"at": "2s", "pause": "n4", "for": "5s"}])
        self.edit('''exec 3<>/dev/tcp/$REDIS_HOST/$REDIS_PORT; echo INCR nodes >&3; read -u 3
        nap 0.$((SRANDOM % 900 + 100)); echo INCR nodes >&3; read -u 3
        [[ $REPLY = :5* ]] || nap 99
        echo elected; nap 3; echo job 1; ((SECONDS < 6)) || echo job 1; nap 99''')
        self.assertRegex(self.shrink(), r"(?s)Rate: 6 of 6 .*pause: '?leader")

    def test_output_serves_as_a_trigger(self):
        self.write("", JOBS, duration="20s", seeds="1..99",
                   timeline=[{"at": "9100ms", "pause": "n1", "for": "3s"}])
        self.edit(WINDOW % ("$((SRANDOM % 8 + 2))", 1))
        self.assertRegex(self.shrink(), r"(?s)Rate: 6 of 6 .*when: printed")
