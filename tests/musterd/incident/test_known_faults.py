# SPDX-License-Identifier: Apache-2.0
"""`muster new --recording` on runs whose faults are known.

Of a simulated run it reads only what the members can record. It must find each fault at about its
time, and nothing else.
"""
import pathlib
import re
import subprocess
import tempfile
import unittest

import pytest

from build_directory import built

pytestmark = pytest.mark.ci

MUSTER = built('tools/muster')
SEED = 1001  # the search never tries it
ENHANCED = """cluster: {nodes: 3, config: {orchestrator: enhanced, work_items: 4, recovery_policies:
  {power_fault: {severity_threshold: 0.5, escalation_chain: [{action: enter_safe_mode}]}}}}"""


def seconds(text):
    number, unit = re.fullmatch(r'([\d.]+)(m?s)', text).groups()
    return float(number) / (1000 if unit == 'ms' else 1)


class Incident(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix='muster-incident.')
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        self.trace = self.folder / f'run-{SEED}.jsonl'
        self.text = ''

    def muster(self, *words, code=0):
        result = subprocess.run([MUSTER, *map(str, words)], cwd=self.folder, capture_output=True,
                                text=True, timeout=240, check=False)
        self.assertEqual(result.returncode, code, result.stdout + result.stderr + self.text)
        return result.stdout + result.stderr

    def record(self, *timeline, head='cluster: {nodes: 3}', duration='110s', code=0):
        (self.folder / 'run.yaml').write_text(
            f'version: 2\nduration: {duration}\n{head}\ntimeline: [{", ".join(timeline)}]\n')
        self.muster('run', 'run.yaml', '--seed', SEED, '--trace-dir', '.', code=code)

    def leaders(self):
        return re.findall(r'"p":"(n\d)","k":"leader_elected"', self.trace.read_text())

    def rewrite(self, change):
        lines = self.trace.read_text().splitlines()[:-1]
        self.trace.write_text(''.join(change(line) + '\n' for line in lines))

    def lose_recording(self, member):
        mark = f',"p":"{member}"'
        self.rewrite(lambda line: line.split(mark)[0] + ',"k":"ended"}' if mark in line else line)

    def infer(self, *more, code=0):
        (self.folder / 'incident.yaml').unlink(missing_ok=True)
        self.muster('new', '--recording', self.trace, *more, code=code)
        self.text = (self.folder / 'incident.yaml').read_text()
        self.assertEqual(self.muster('lint', 'incident.yaml'), '1 scenario, 0 invalid\n')

    def says(self, words):
        self.assertIn(words, ' '.join(re.findall(r'^ *# (.*)', self.text, flags=re.M)))

    def finds(self, *wanted, within=2.0, leaders=None):
        """wanted: (at, for, a pattern of the other keys) for each entry, in order."""
        found = re.findall(r'^  # (?:Not in the rec.*\n(?:  #.*\n)*.*|.*\n(?:  #.*\n)*'
                           r'  - \{at: (\S+), (?:for: (\S+), )?(.*)\})', self.text, flags=re.M)
        found = [one for one in found if one[0]]
        self.assertEqual(len(found), len(wanted), self.text)
        for (at, lasts, keys), (wanted_at, wanted_for, pattern) in zip(found, wanted):
            self.assertRegex(keys.removesuffix(', optional: true'), f'^{pattern}$', self.text)
            self.assertAlmostEqual(seconds(at), wanted_at, delta=within, msg=self.text)
            self.assertAlmostEqual(seconds(lasts or '0s'), wanted_for, delta=within, msg=self.text)
        self.assertIn(f'{{leaders: [{", ".join(leaders or self.leaders())}]}}', self.text)
        self.muster('run', '--strict', 'incident.yaml')

    def round_trip(self, timeline, *wanted, within=2.0, **scenario):
        self.record(timeline, **scenario)
        self.infer()
        self.finds(*wanted, within=within)


class Processes(Incident):
    def test_a_calm_run_has_no_entries_and_no_settings(self):
        self.round_trip('')
        self.assertIn('cluster: {nodes: [n1, n2, n3]}', self.text)

    def test_crash(self):
        self.round_trip('{at: 30s, for: 40s, crash: leader}', (30, 40, 'crash: leader'))

    def test_crash_for_good(self):
        self.round_trip('{at: 30s, crash: follower}', (30, 0, r'crash: n\d'))

    def test_crash_of_the_daemon_alone(self):
        self.round_trip('{at: 30s, for: 2s, crash: leader, disk: cached}',
                        (30, 2, 'crash: leader, disk: cached'))

    def test_stop(self):
        self.round_trip('{at: 30s, for: 5s, stop: leader}', (30, 5, 'stop: leader'), within=0.01)

    def test_pause(self):
        self.round_trip('{at: 30s, for: 25s, pause: leader}', (30, 25, 'pause: leader'))
        self.assertRegex(self.text, r'leaderless: \{longest: \S+\.\.\S+\}')

    def test_slow_process(self):
        self.round_trip('{at: 30s, for: 30s, slow: follower, by: 700ms}',
                        (30, 30, r'slow: n\d, by: \d+ms'), within=8)

    def test_late_member(self):
        self.round_trip('{at: 0s, crash: n3}, {at: 40s, restart: n3, bootstrap: true}',
                        (0, 0, 'crash: n3'), (40, 0, 'restart: n3, bootstrap: true'))

    def test_restart_with_another_config(self):
        self.round_trip('{at: 30s, stop: n2}, {at: 35s, restart: n2, config: longer}',
                        (30, 0, 'stop: n2'), (35, 0, 'restart: n2, config: config2'),
                        head='cluster: {nodes: 3, config: {lease_ttl: 12s}, '
                             'configs: {longer: {lease_ttl: 20s}}}')
        self.assertIn('config: {lease_ttl: 12s}, configs: {config2: {lease_ttl: 20s}}', self.text)

    def test_twin(self):
        self.round_trip('{at: 30s, twin: n2}', (30, 0, 'twin: n2'),
                        head='cluster: {nodes: 3}\nassumptions: {unique_ids: false}')

    def test_clock_jump(self):
        self.round_trip('{at: 30s, clock: leader, step: +1h}',
                        (30, 0, r'clock: leader, step: \+3(599\.9\d*|600(\.0\d*)?)s'),
                        head='cluster: {nodes: 3}\nassumptions: {drift: false}')


class Redis(Incident):
    def test_cut(self):
        self.round_trip('{at: 30s, for: 25s, partition: [[leader], [store]]}',
                        (30, 25, r'partition: \[\[leader\], \[store\]\]'))

    def test_hang(self):
        self.round_trip('{at: 30s, for: 25s, partition: [[all], [store]]}',
                        (30, 25, r'partition: \[\[all\], \[store\]\]'))

    def test_slow_link(self):
        self.round_trip('{at: 30s, for: 30s, link: n2-store, latency: 300ms}',
                        (30, 30, r'link: (n2|leader)-store, latency: 300ms\.\.300ms'))

    def test_restart(self):
        self.round_trip('{at: 30s, for: 20s, store: crash}', (30, 20, 'store: crash'))

    def test_restart_without_keys(self):
        self.round_trip('{at: 30s, for: 5s, store: crash}', (30, 5, 'store: crash'),
                        (35, 0, 'store: flushall'),
                        head='cluster: {nodes: 3}\nstore: {persistence: none}')

    def test_reset(self):
        self.round_trip('{at: 30s, store: reset}, {at: 50s, reset: n2}', (30, 0, 'store: reset'),
                        (50, 0, r'reset: \[n2\]'))

    def test_flush(self):
        self.round_trip('{at: 30s, store: flushall}', (30, 0, 'store: flushall'))

    def test_evicted_leader_record(self):
        self.round_trip('{at: 30s, store: evict, key: leader}',
                        (30, 0, 'store: evict, key: leader'))

    def test_older_keys(self):
        self.round_trip('{at: 30s, store: dump}, {at: 40s, store: restore}', (30, 0, 'store: dump'),
                        (40, 0, 'store: reset'), (40, 0, 'store: restore'), within=3)

    def test_errors(self):
        self.round_trip('{at: 30s, for: 25s, store: answer, error: OOM}',
                        (30, 25, 'store: answer, error: OOM'), within=3)

    def test_demoted_master(self):
        self.round_trip('{at: 30s, for: 12s, store: stale_address}, {at: 30s, store: demote}',
                        (30, 12, 'store: stale_address'), (30, 0, 'store: demote'), within=3,
                        head='cluster: {nodes: 3}\nstore: {replicas: 1}')

    def test_two_masters(self):
        self.record('{at: 30s, for: 40s, store: failover, stay: leader}',
                    head='cluster: {nodes: 3}\nstore: {replicas: 1}')
        self.infer()
        self.finds((30, 40, rf'store: failover, replica: 1, stay: \[{self.leaders()[0]}\]'))


class Inputs(Incident):
    SICK = 'cluster: {nodes: 3, config: {poll_interval: 2s, cooldowns: {safe_mode: 10s}}}'

    def test_full_disk(self):
        self.record('{at: 20s, disk: full, on: leader}', '{at: 30s, trigger: safe_mode}')
        self.infer()
        self.assertIn('disk: full, on: leader', self.text)

    def test_failing_disk(self):
        self.record('{at: 30s, crash: leader}', '{at: 30s, for: 30s, disk: error, on: followers}',
                    duration='130s')
        self.infer()
        self.assertEqual(len(re.findall(r'disk: error, on: n\d', self.text)), 2, self.text)

    def test_lost_disk(self):
        self.round_trip('{at: 30s, for: 10s, crash: n2, disk: lost}',
                        (30, 10, 'crash: (n2|leader)'), (35, 0, 'disk: lost, on: n2'),
                        head='cluster: {nodes: 3}\nassumptions: {durable_voters: false}')

    def test_health_and_results(self):
        self.round_trip('{at: 30s, for: 50s, health: {n2: {components: {a: FAILED, b: FAILED}}}}, '
                        '{at: 55s, target: modes, result: fail}',
                        (30, 0, 'health: {n2: {failed_components: 2, total_components: 3, '
                                'components: {a: FAILED, b: FAILED}}}'),
                        (55, 0, r'target: safe_mode, result: fail, takes: \S+'),
                        (80, 0, 'health: {n2: {healthy: true}}'), within=7,
                        head=self.SICK + '\ntargets: {modes: {runs: safe_mode, takes: 2s}}')
        self.assertRegex(self.text, r'safe_mode: \{runs: safe_mode, result: success, takes: 2\.0')

    def test_a_subject_dies_with_its_action(self):
        self.record('{at: 29s, name: follower, as: sick}',
                    '{at: 30s, health: {sick: {failed_components: 3}}}',
                    '{when: target_started, then: 2s, for: 20s, crash: sick}',
                    head='cluster: {nodes: 3, config: {poll_interval: 2s, recovery_actions: '
                         '{safe_mode: {runs_on: subject}}}}\n'
                         'targets: {modes: {runs: safe_mode, takes: 9s}}')
        self.infer()
        self.assertRegex(self.text, r'when: target_started, action: safe_mode, .* crash: n\d')
        self.assertIn('on_crash: dies', self.text)
        self.muster('run', '--strict', 'incident.yaml')

    def test_a_program_that_keeps_failing(self):
        self.record('{at: 40s, for: 40s, program: leader, exits_after: 2s, code: 3}',
                    head='cluster: {nodes: 3, config: {while_leading: [scheduler]}}')
        self.infer()
        self.assertEqual(len(self.leaders()), 2)
        self.assertIn('program: leader, exits_after: 1ms, code: 3', self.text)
        self.assertIn(f'program: {self.leaders()[0]}, exits_after: 2', self.text)

    def test_rolling_restarts_are_as_quick_as_they_were(self):
        stops = [f'{{at: {8 + 2.6 * i:.1f}s, for: 50ms, stop: n{i % 3 + 1}}}' for i in range(9)]
        self.record('{at: 0s, program: all, stops_in: 3ms, on_change_takes: 7ms}', *stops,
                    head='cluster: {nodes: 3, config: {lease_ttl: 4s, heartbeat_every: 1s, '
                         'while_leading: [scheduler], on_change: [notify]}}', duration='40s')
        self.infer()
        self.assertGreater(len(self.leaders()), 3)
        self.assertIn(f'program: {self.leaders()[0]}, stops_in: 3ms', self.text)
        self.assertEqual(self.text.count('on_change_takes: 7ms'), 3, self.text)
        self.muster('run', '--strict', 'incident.yaml')

    def test_a_program_that_stops_slowly_the_second_time(self):
        self.record('{at: 0s, program: all, stops_in: 5ms}', '{at: 30s, for: 9s, stop: n1}',
                    '{at: 50s, program: all, stops_in: 2s}', '{at: 70s, for: 9s, stop: n1}',
                    head='cluster: {nodes: 1, config: {while_leading: [scheduler]}}')
        self.infer()
        self.assertEqual(re.findall(r'stops_in: (\w+)', self.text), ['5ms', '2s'])

    def test_unreachable_target(self):
        self.record('{at: 0s, partition: [[all], [modes]]}',
                    head='cluster: {nodes: 3}\ntargets: {modes: {runs: safe_mode}}')
        self.infer()
        self.assertIn(f'partition: [[{self.leaders()[0]}], [safe_mode]]', self.text)

    def test_orders(self):
        self.round_trip('{at: 30s, switchover: follower}, {at: 40s, pause_recovery: true}, '
                        '{at: 45s, dry_run: true, on: n1}, {at: 50s, step_down: leader}, '
                        '{at: 70s, trigger: safe_mode, reason: "\\"}]: $${x} #"}, '
                        '{at: 75s, anomaly: {type: power_fault, severity: 0.9}, on: n2}, '
                        '{at: 80s, work: {id: job, action: safe_mode}, on: n3}',
                        (30, 0, r'switchover: n\d, on: leader'),
                        (40, 0, 'pause_recovery: true, on: leader'),
                        (45, 0, 'dry_run: true, on: n1'), (50, 0, 'step_down: leader'),
                        (70, 0, r'trigger: .safe_mode., on: leader'),
                        (75, 0, 'anomaly: {type: .power_fault., severity: 900000ppm}, on: n2'),
                        (80, 0, 'work: {id: .job., action: .safe_mode.}, on: n3'),
                        head=ENHANCED)

    def test_a_standing_anomaly_is_one_entry(self):
        self.record('{at: 30s, every: 250ms, until: 400s, on: n2, '
                    'anomaly: {type: power_fault, severity: 0.2, persists: true}}',
                    head=ENHANCED, duration='420s')
        reports = re.findall(r'"type=power_fault[^"]*"', self.trace.read_text())
        self.assertEqual((len(reports), sum('stands' not in one for one in reports)), (1481, 2))
        self.infer()
        self.finds((30, 0, r'every: 250ms, until: (399|400)[.\d]*s, anomaly: {type: .power_fault., '
                    'severity: 200000ppm, persists: true}, on: n2'))

    def test_a_severity_that_wavers_is_one_entry(self):
        self.record(*(f'{{at: {30 + i / 4}s, on: n2, anomaly: {{type: power_fault, '
                      f'stands: {i > 0}, severity: 0.2{i % 2}}}}}'.lower() for i in range(200)),
                    head=ENHANCED)
        self.infer()
        self.finds((30, 0, 'every: 250ms, .*severity: 200000ppm, persists: true}, on: n2'))
        self.says('Changes of up to 12500ppm')

    def test_the_scenario_includes_the_real_config_and_so_tests_a_fix(self):
        self.record('{at: 40s, anomaly: {type: power_fault, severity: 0.9}}', head=ENHANCED)
        real = ('node: ${NO_SUCH_NAME}\nmembers: [n1, n2, n3]\nbootstrap: false\nstate: s\n'
                'store: {host: h, password: "${NO_SUCH_SECRET}"}\nactions: {default: ["true"]}\n'
                'work_items: 4\nrecovery_policies: {power_fault: {severity_threshold: 0.5, '
                'escalation_chain: [{action: enter_safe_mode}]}}\n')
        (self.folder / 'd.yaml').write_text(real)
        self.infer('--daemon', 'd.yaml')
        self.assertRegex(self.text, r'include: .?d\.yaml')
        self.assertNotRegex(self.text, 'severity_threshold|differ')
        self.muster('run', '--strict', 'incident.yaml')
        self.muster('shrink', 'incident.yaml')
        (self.folder / 'd.yaml').write_text(real.replace('0.5', '0.95'))
        self.assertIn('enter_safe_mode', self.muster('run', 'incident.yaml', code=2))
        (self.folder / 'incident.yaml').unlink()
        self.assertIn('differ from the recorded',
                      self.muster('new', '--recording', self.trace, '--daemon', 'd.yaml'))
        (self.folder / 'd.yaml').write_text(real + 'lease_ttl: ${NO_SUCH_TIME}\n')
        self.assertIn("cannot include 'd.yaml'", self.muster(
            'new', '--recording', self.trace, '--daemon', 'd.yaml', 'other.yaml', code=65))

    def test_an_order_that_was_refused_is_a_remark(self):
        self.record('{at: 30s, trigger: safe_mode, on: follower}')
        self.rewrite(lambda line: line.replace('"safe_mode scenario"', '"\\"]} ${x}\\u00ff #"'))
        self.infer()
        self.finds()
        self.says('A scenario cannot say what')


class Recordings(Incident):
    def test_clocks_that_differ(self):
        self.round_trip('{at: 30s, for: 25s, pause: leader}, {at: 70s, for: 5s, store: crash}',
                        (30, 25, 'pause: leader'), (70, 5, 'store: crash'),
                        head='cluster: {nodes: 3}\nclocks: {n1: {offset: 3d, wall_offset: -2h}, '
                             'n2: {wall_offset: +7s, drift: 400ppm}, n3: {drift: -400ppm}}')
        self.says('The wall clock of n1 is 7')

    def without_the_leader(self, fault, wanted):
        self.record(fault)
        leaders = self.leaders()
        self.lose_recording(leaders[0])
        self.infer()
        self.finds(wanted, within=4, leaders=leaders)
        self.says(f'There is no recording of {leaders[0]}.')

    def test_crash_without_a_recording(self):
        self.without_the_leader('{at: 30s, crash: leader}', (30, 0, 'crash: leader'))

    def test_pause_without_a_recording(self):
        self.without_the_leader('{at: 30s, for: 30s, pause: leader}', (30, 30, 'pause: leader'))

    def test_cut_without_a_recording(self):
        self.without_the_leader('{at: 30s, for: 30s, partition: [[leader], [store]]}',
                                (30, 30, r'partition: \[\[leader\], \[store\]\]'))

    def test_step_down_without_a_recording(self):
        self.without_the_leader('{at: 30s, step_down: leader}', (30, 0, 'step_down: leader'))

    def test_quiet_hours_are_shortened(self):
        self.round_trip('{at: 40m, for: 25s, pause: leader}', (615, 25, 'pause: leader'),
                        duration='42m')
        self.says('are shortened to 600s')

    def test_a_part(self):
        self.record('{at: 30s, for: 5s, stop: leader}', '{at: 100s, for: 25s, pause: leader}',
                    '{at: 170s, crash: leader}', duration='200s')
        self.infer('--since', '2026-01-01T00:01:20Z', '--until', '50s')
        self.finds((60, 25, 'pause: leader'), leaders=self.leaders()[1:3])

    def test_many_elections_need_tie_breaks(self):
        self.record('{at: 30s, every: 40s, count: 14, for: 25s, pause: leader}', duration='590s')
        self.infer()
        self.finds(*((30 + 40 * i, 25, 'pause: leader') for i in range(14)), within=5)
        self.says('Not in the recordings.')

    def test_an_election_without_a_cause_is_not_reproduced(self):
        self.record('{at: 30s, step_down: leader}')
        self.rewrite(lambda line: re.sub(r'"k":"in.command".*', '"k":"ended"}', line))
        self.infer(code=2)
        self.says('Not reproduced')
        self.assertIn('election 2 never came', self.muster('run', 'incident.yaml', code=2))

    def test_the_same_recordings_give_the_same_file(self):
        self.round_trip('{at: 30s, crash: leader}', (30, 0, 'crash: leader'))
        again = self.muster('new', '--recording', self.trace, '--recording', self.trace, '-')
        self.assertIn(self.text, again)


class Afterwards(Incident):
    def test_shrinking_keeps_the_cause_and_its_evidence(self):
        self.record('{at: 20s, reset: n1}', '{at: 30s, for: 25s, pause: leader}',
                    '{at: 60s, for: 3s, store: crash}', '{at: 70s, for: 5s, crash: follower}')
        self.infer()
        self.assertIn('entries 4 -> 1', self.muster('shrink', 'incident.yaml'))
        self.muster('run', '--strict', 'incident-shrunk.yaml')
        self.text = (self.folder / 'incident-shrunk.yaml').read_text()
        self.finds((30, 25, 'pause: leader'))
        self.says('takes no input')

    def test_a_longer_lease_would_have_made_the_outage_longer(self):
        self.round_trip('{at: 70s, for: 20s, pause: leader}', (70, 20, 'pause: leader'))
        words = self.muster('run', 'incident.yaml', '--with', 'lease_ttl=45s', code=2)
        self.assertRegex(words, r'nobody led for 2[01]\.\d+ s')

    def test_leaders_counts_every_election(self):
        self.record('{at: 30s, stop: leader}')
        first, second = self.leaders()
        for leaders, words in ((f'{first}', f'election 2 went to {second}'),
                               (f'{second}, {first}', f'election 1 went to {first}'),
                               (f'{first}, {second}, {first}', 'election 3 never came')):
            with (self.folder / 'other.yaml').open('w') as file:
                file.write((self.folder / 'run.yaml').read_text()
                           + f'expect: [{{leaders: [{leaders}]}}]\n')
            self.assertIn(words, self.muster('run', 'other.yaml', '--seed', SEED, code=2))


class Refusals(Incident):
    def refuses(self, code, words, *arguments):
        self.assertIn(words, self.muster('new', *arguments, code=code))
        self.assertFalse((self.folder / 'incident.yaml').exists())

    def test_bad_input(self):
        self.record('', head='cluster: {nodes: 5}', duration='20s')
        self.trace.replace(self.folder / 'five.jsonl')
        self.record('', head='cluster: {nodes: 3, config: {cluster: other}}', duration='20s')
        self.trace.replace(self.folder / 'other.jsonl')
        self.record('', duration='20s')
        (self.folder / 'head.jsonl').write_text(self.trace.read_text().partition('\n')[0] + '\n')
        own = ('--recording', self.trace)
        self.refuses(74, 'absent.jsonl: error: cannot be read', '--recording', 'absent.jsonl')
        self.refuses(65, 'this is a scenario, not a trace', '--recording', 'run.yaml')
        self.refuses(65, 'no record of a member', '--recording', 'head.jsonl')
        self.refuses(65, 'its members or voters are not those of', *own,
                     '--recording', 'five.jsonl')
        self.refuses(65, "a recording of cluster 'other'", *own, '--recording', 'other.jsonl')
        self.refuses(65, 'the recordings are from 2026-01-01', *own, '--since', '2030-01-01 00:00')
        self.refuses(64, 'expected a time in UTC', *own, '--since', 'yesterday')
        self.refuses(64, "each needs '--recording'", *own, 'five.jsonl')
        self.refuses(64, "go with '--recording'", '--until', '5m')
        self.refuses(74, 'File exists', *own, 'run.yaml')

    def test_older_files_of_another_cluster_are_left_out(self):
        self.record('', head='cluster: {nodes: 5}', duration='20s')
        self.trace.replace(f'{self.trace}.1')
        self.record('', duration='20s')
        self.assertIn('and older files are left out', self.muster('new', '--recording', self.trace))
