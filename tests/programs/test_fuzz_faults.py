# SPDX-License-Identifier: Apache-2.0
"""The faults that real programs get: gray failures, repeated transitions and the crash sweep."""

import json
import shutil
import subprocess
from pathlib import Path

import pytest
from test_program_keys import IDLE, shell
from test_search import SearchCase

pytestmark = pytest.mark.ci

# Two callers sync one file. Only the rare one leaves it inconsistent meanwhile.
TWO_CALLERS = """#include <fcntl.h>
#include <unistd.h>
int fd;
void commit(const char *state) { pwrite(fd, state, 1, 0); fsync(fd); }
void compact(void) { commit("x"); }
int main(void) {
    char state = 0;
    read(fd = open("db", O_RDWR | O_CREAT, 0600), &state, 1);
    for (int i = 1; state != 'x'; i++, usleep(50000)) { if (i % 50 == 0) compact(); commit("."); }
    return 1;
}"""
# One thread notices that the node was away. The other acts on what it knew before, with no system
# call in between.
STALE_ROLE = """#include <pthread.h>
#include <stdio.h>
#include <time.h>
#include <unistd.h>
volatile int term;
int is_current(int seen) { return seen == term; }
void *watch(void *unused) {
    for (time_t before; (before = time(0)); term += time(0) > before + 1) usleep(500000);
}
int main(void) {
    pthread_create(&(pthread_t){0}, 0, watch, 0);
    fputs("up\\n", stderr);
    while (is_current(term)) usleep(200000);
    return 1;
}"""

# A node leads once those before it stop answering, and the first one starts as the leader.
BY_RANK = """serve(sub { 'ok' }) unless fork; nap(.1); $rank = substr $ENV{MUSTER_NODE}, 1;
while (1) { $leads = !grep { ask("n$_", 'x') } 1 .. $rank - 1;
  print $leads ? "leader $rank\\n" : "follower\\n" if $leads != $led; $led = $leads; nap(.2) }"""
OVERLAP = """local elected, away = -1000, {}
always("no_overlap", function(e)
  if e.event == "leader_elected" then elected = e.at end
  if e.event == "fired" then away[e.entry] = {at = e.at, is_early = e.at - elected < 20} end
  if e.event ~= "ended" then return end
  local back = away[e.entry]
  away[e.entry] = nil
  for _, other in pairs(away) do
    if other.is_early and other.at > back.at and e.at - other.at > 500 then
      return "a leader returns while its successor, which had hardly begun, is away"
    end
  end
  return true
end)"""
VOTER_CRASH = """local leader, elected, crashed
always("voters_stay", function(e)
  if e.event == "leader_elected" then leader, elected = e.member, e.at end
  if e.event == "crash" and e.member ~= leader and e.at == elected then crashed = e.at end
  return e.event ~= "partition" or e.at ~= crashed, "a voter crashes as its leader is cut off"
end)"""


class FaultsCase(SearchCase):
    def perl(self, script):
        shutil.copy(Path(__file__).parent.parent / "verdicts/Pair.pm", self.folder)
        return {"run": ["perl", "-e", "require './Pair.pm'; " + script]}

    def compiled(self, source):
        (self.folder / "app.c").write_text(source)
        subprocess.run(["cc", "-w", "-g", "-pthread", "app.c"], cwd=self.folder, check=True)
        return {"run": ["./a.out"]}

    def pair(self, client, server="serve(sub { 'ok' })", **keys):
        self.write(self.perl(client), **keys, cluster={
            "groups": {"db": {**self.perl(server), "ready": {"output": "ready"}}}})

    def report(self):
        return json.loads((self.folder / "out.json").read_text())

    def finder(self, runs):
        self.fuzz(1, runs, "--fail-fast", "--shrink-time", 0)
        return self.report()["findings"][0]["strategy"]


class GrayFailures(FaultsCase):
    def test_a_disk_hangs_for_as_long_as_length_says(self):
        script = "while (sleep 1) { $t = time; save('a', 1); die if time > $t + 6 }"
        self.write(self.perl(script), duration="30s",
                   fuzz={"faults": ["disk_slow"], "length": "8s..15s"})
        self.assertNotIn("latency", self.finding(1))

    def test_a_thin_link_passes_heartbeats_and_starves_a_transfer(self):
        self.pair("while (sleep 1) { die if ask('db', 'beat') && !ask('db', 'x' x 9999) }",
                  fuzz={"faults": ["link"]})
        self.assertIn("bandwidth", self.finding(8))


class Strategies(FaultsCase):
    def test_network_faults_do_not_fall_between_requests(self):
        self.pair("ask('db', 'x') while sleep 2", duration="30s",
                  fuzz={"faults": ["partition", "link", "reset", "reset_silent"], "length": "50ms"})
        self.fuzz(0, 6, "--skip-strategy", "matrix")
        tour, = (each for each in self.report()["patterns"] if each["name"] == "fault_tour")
        self.assertEqual((tour["faults"], tour["effective_faults"]), (4, 4))

    def test_an_input_has_many_commands(self):
        self.write(self.perl("sleep 1 until -s '/tmp/a' > 5"),
                   cluster={"commands": {"add": ["sh", "-c", "echo >>/tmp/a"]}},
                   fuzz={"faults": ["exec"]})
        self.assertEqual(self.finder(4), "transitions")

    def test_other_commands_meet_the_state_that_one_command_leaves(self):
        self.write(self.perl("while (sleep 1) { open F, '/tmp/a'; die if <F> =~ /^b[ac]{9}/ }"),
                   cluster={"commands": {name: ["sh", "-c", f"printf {name} >>/tmp/a"]
                                         for name in "abc"}},
                   duration="10s", fuzz={"faults": ["exec"]})
        self.assertEqual(self.finder(32), "transitions")

    def test_the_crash_sweep_reads_what_is_left(self):
        # A leftover of one round spoils the next, which only a start notices.
        self.write(self.perl("""die if -e 'bad';
          while (sleep 3) { mkdir 'bad' if -e 'b'; mkdir 'a'; rename 'a', 'b'; rmdir 'b' }"""),
                   duration="30s", fuzz={"faults": ["kill"]})
        self.assertEqual(self.finder(10), "crash_sweep")

    def test_the_crash_sweep_tells_callers_apart(self):
        self.write(self.compiled(TWO_CALLERS), fuzz={"faults": ["kill"]})
        self.assertIn("commit < compact < main", self.finding(4))

    def test_a_thread_is_held_across_a_change_of_role(self):
        self.write(self.compiled(STALE_ROLE), nodes=2, duration="45s",
                   fuzz={"faults": ["stall", "pause"]})
        self.assertEqual(self.finder(60), "holds")

    def test_a_leader_returns_while_its_short_lived_successor_is_away(self):
        config = {**self.perl(BY_RANK),
                  "leads": {"output": r"^leader (\d)", "term": 1, "until": "^follower"}}
        keys = {"nodes": 3, "duration": "30s", "cluster": {"script": OVERLAP},
                "always": ["no_overlap"]}
        self.write(config, **keys, fuzz={"faults": ["partition"]})
        self.assertEqual(self.finder(16), "succession")
        self.write(config, **keys, fuzz={"faults": ["partition"], "at_once": 1})
        self.fuzz(0, 16)

    def test_the_voters_restart_at_the_election_of_a_successor(self):
        config = {**self.perl(BY_RANK),
                  "leads": {"output": r"^leader (\d)", "term": 1, "until": "^follower"}}
        self.write(config, nodes=3, duration="30s", cluster={"script": VOTER_CRASH},
                   always=["voters_stay"], fuzz={"faults": ["partition", "crash"]})
        self.assertEqual(self.finder(100), "succession")

    def test_a_long_timeline_still_gets_faults(self):
        self.write({"run": shell("echo did 1"), "acts": {"output": r"did (\d+)"}},
                   *({"at": f"{i + 1}ms", "name": "n1", "as": f"a{i}"} for i in range(60)),
                   fuzz={"faults": ["crash"], "from": "1s"}, always=["no_job_twice"])
        self.assertIn("crash", self.finding(1))


class Model(FaultsCase):
    def test_a_new_address_is_a_kind_of_its_own(self):
        server = """$old = load('at'); die if $old && $old ne $ENV{MUSTER_ADDRESS};
          save('at', $ENV{MUSTER_ADDRESS}); serve(sub { 'ok' })"""
        client = "ask('db', 'x') while sleep 2"
        self.pair(client, server, fuzz={"faults": ["kill", "new_address"], "nodes": ["db"]})
        self.assertIn("`without: [others, new_address]` inside your `fuzz` key",
                      self.fuzz(1, 16, "--fail-fast", "--shrink-time", 0))
        self.pair(client, server,
                  fuzz={"faults": ["kill", "dns"], "without": ["new_address"], "nodes": ["db"]})
        self.fuzz(0, 16)

    def test_only_templates_with_the_address_follow_it(self):
        config = {"run": shell("cat /etc/a /etc/b; echo edited >/etc/b"),
                  "files": {"/etc/a": {"text": "$(MUSTER_ADDRESS)\n"}, "/etc/b": {"text": "b\n"}}}
        lines = self.lines(config, {"at": "1s", "for": "1s", "stop": "n1", "address": "new"})
        self.assertEqual(lines, ["10.0.0.1", "b", self.records("dns.changed")[0]["data"], "edited"])

    def test_a_bound_holds_for_its_group_alone(self):
        script = """local down = {}
          always("p", function(e)
            if e.event == "crash" or e.event == "restart" then
              down[e.member] = e.event == "crash"
            end
            return not (down.a1 and down.a2), "both are down" end)"""
        cluster = {"script": script, "groups": dict.fromkeys("ab", {"nodes": 2, "run": IDLE})}
        for group, code in ("a", 0), ("b", 1):
            self.write({}, cluster=cluster, fuzz={"faults": ["crash"], "at_once": {group: 1}})
            self.fuzz(code, 20, "--fail-fast", "--shrink-time", 0)
        self.assertIn("unknown group", self.error({}, cluster=cluster, fuzz={"at_once": {"c": 1}}))

    def test_left_out_gives_reasons_that_can_be_acted_on(self):
        config = self.perl("write_file('a', 1) while sleep 1")
        self.write(config)
        output = self.fuzz(0, 1, "--left-out")
        self.assertRegex(output, r"disk_read_only no_reply \(opt-in; list them under 'often'")
        self.assertRegex(output, r"partition .*\(the programs did not use")
        self.write(config, fuzz={"often": ["disk_read_only"]})
        self.assertNotRegex(self.fuzz(0, 1, "--left-out"), "leaves out.*disk_read_only")
