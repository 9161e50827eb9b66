# SPDX-License-Identifier: Apache-2.0
"""Bursts and long outages keep to a scenario's limits and to their share of a campaign."""
import json
import re

import pytest

pytestmark = pytest.mark.ci

# With an address it sends one request, and otherwise it serves them while SERVES holds.
PROGRAM = r"""
    #include <arpa/inet.h>
    #include <time.h>
    #include <unistd.h>
    int main(int count, char **words)
    {
        struct sockaddr_in a = {AF_INET, htons(8000), {count > 1 ? inet_addr(words[1]) : 0}};
        int s = socket(AF_INET, SOCK_STREAM, 0), served = 0;
        char c = 0;
        if (count > 1)
            return connect(s, (void *)&a, sizeof a) || write(s, &c, 1) != 1 ||
                   read(s, &c, 1) != 1 || !c;
        setsockopt(s, SOL_SOCKET, SO_REUSEADDR, &count, sizeof count);
        bind(s, (void *)&a, sizeof a);
        listen(s, 64);
        for (time_t last = time(0);;) {
            const int peer = accept(s, 0, 0);
            setsockopt(peer, SOL_SOCKET, SO_RCVTIMEO, &(struct timeval){1}, sizeof(struct timeval));
            if (read(peer, &c, 1) == 1) {
                const long idle = time(0) - last;
                c = SERVES;
                served += c;
                last += c ? idle : 0;
                send(peer, &c, 1, MSG_NOSIGNAL);
            }
            close(peer);
        }
    }
"""
REQUEST = {'on': 'client', 'run': ['./p', '10.0.0.1']}
STOCK, SESSION = 'served < 30', 'idle < 600'


def ticker(seconds):
    return {'run': ['perl', '-e', f'select undef, undef, undef, {seconds} while 1']}


def write(project, serves, command, workload=None, groups=None, **keys):
    project.write('p.c', PROGRAM)
    project.compile('p.c', 'p', '-static', f'-DSERVES={serves}')
    groups = {'app': {'run': ['./p'], 'ready': {'port': 8000}}, 'client': {'idle': True},
              **(groups or {})}
    command = {**REQUEST, 'timeout': '2s', 'every': '1s', **command}
    project.write('s.yaml', {'version': 2, 'duration': '5s', **keys,
                             'cluster': {'process': 'command', 'groups': groups},
                             'workload': {'commands': [command], **(workload or {})}})


def fuzz(runs, *more, shrink_time=0):
    return 'fuzz', 's.yaml', '--runs', runs, '--shrink-time', shrink_time, '--json', 'j', *more


def report(project):
    return json.loads(project.read('j'))


def long_outages(project):
    """The first two add 20 minutes each."""
    return report(project)['simulated_ns'] // (1200 * 10**9)


def follow_advice(project, needed, output):
    [line] = re.findall(f'it needs {needed}\\n +if your system .*?, set (.*)', output)
    if inside := re.fullmatch(r'`(.*)` inside your `fuzz` key', line):
        line = 'fuzz: {%s}' % inside[1]
    else:
        assert '\nfuzz:' not in project.read('s.yaml')
    (project.path / 's.yaml').rename(project.path / 'old.yaml')
    project.write('s.yaml', f'include: old.yaml\n{line}\n')


# ---- limits ----

@pytest.mark.parametrize('command, workload', [({'concurrency': 2}, {}), ({}, {'concurrency': 2})])
def test_stated_concurrency_rules_out_bursts(project, command, workload):
    write(project, STOCK, command, workload, fuzz={'length': '1ms..5s'}, **{'finally': [REQUEST]})
    assert not re.search(r'exec \d', project.passes(*fuzz(14, '-v')))


def test_stated_concurrency_rules_out_bursts_of_writes(project):
    items = {'write': './p 10.0.0.1 && echo $ID >>$MUSTER_STATE/all', 'clients': ['client'],
             'read': 'cat $MUSTER_STATE/all', 'every': '1s'}
    for stated in {}, {'concurrency': 2}:
        write(project, 1, {'concurrency': 1}, {**items, **stated}, fuzz={'nodes': ['app']})
        assert bool(re.search(r'exec \d', project.passes(*fuzz(4, '-v')))) == (not stated)


@pytest.mark.parametrize('shrink_time', [0, '10m'])
def test_finding_that_needs_a_burst_says_how_to_exclude_it(project, shrink_time):
    write(project, STOCK, {}, fuzz={'length': '1ms..5s'}, **{'finally': [REQUEST]})
    output = project.fails(*fuzz(14, '--fail-fast', shrink_time=shrink_time))
    assert 'long outage' not in output
    follow_advice(project, 'a burst of requests', output)
    project.passes(*fuzz(14))


@pytest.mark.parametrize('shrink_time', [0, pytest.param('10m', marks=pytest.mark.slow)])
def test_finding_that_needs_a_long_outage_says_how_to_exclude_it(project, shrink_time):
    write(project, SESSION, {'concurrency': 1})
    output = project.fails(*fuzz(22, '--fail-fast', shrink_time=shrink_time))
    assert 'burst' not in output
    follow_advice(project, 'a long outage', output)
    project.passes(*fuzz(22))


def test_long_outage_is_not_blamed_for_what_a_short_one_shows(project):
    """Other inputs pause a node for less than 4 s, and the long outage is cut to `duration`."""
    watch = {'run': ['sh', '-c', 'while timeout 4 ./p 10.0.0.1; do sleep 0.5; done; exit 1'],
             'after': ['app']}
    write(project, 1, {'concurrency': 1}, groups={'watch': watch},
          fuzz={'faults': ['pause'], 'nodes': ['app']})
    output = project.fails(*fuzz(9, '--fail-fast'))
    assert 'stretch' in project.glob('findings/*.yaml')[0].read_text()
    assert 'long outage' not in output


def test_long_outage_is_named_if_a_program_exits_without_its_dependency(project):
    script = 'while [ $((n += 1)) -lt 30 ]; do timeout 4 ./p 10.0.0.1 && n=0; sleep 4; done; exit 1'
    watch = {'run': ['sh', '-c', script], 'after': ['app']}
    write(project, 1, {'concurrency': 1}, groups={'watch': watch},
          fuzz={'faults': ['pause'], 'nodes': ['app']})
    output = project.fails(*fuzz(9, '--fail-fast'))
    assert 'watch exited while app was unavailable' in output
    assert 'it needs a long outage' in output


# ---- cost ----

@pytest.mark.parametrize('every', ['1s', '50ms'])
def test_dense_load_gets_the_same_outage(project, every):
    write(project, SESSION, {'concurrency': 1, 'every': every}, duration='3s')
    assert 'for: 900s' in project.fails(*fuzz(22, '--fail-fast'))


def test_busy_cluster_with_load_pays_for_one_stopped_run(project):
    """A run goes on until a dozen requests have followed its last fault, so they are frequent."""
    write(project, 1, {'concurrency': 1, 'every': '100ms'}, groups={'busy': ticker(0.001)},
          duration='2s')
    assert 'too busy' in project.passes(*fuzz(22))
    assert report(project)['simulated_ns'] < 75 * 10**9


def test_full_load_ends_soon_after_a_stretch(project):
    """It gets the last third of `duration`, where other inputs have no faults either."""
    ask = {'run': ['sh', '-c', 'echo asked at $(date +%s); exec ./p 10.0.0.1'], 'concurrency': 1}
    write(project, SESSION, ask, duration='30s', fuzz={'faults': ['partition']})
    project.fails(*fuzz(3))
    project.compile('p.c', 'p', '-static', '-DSERVES=1')
    output = project.passes('logs', *project.glob('findings/*.yaml'))
    times = [int(time) for time in re.findall(r'\| asked at (\d+)', output)]
    assert 9 <= len([time for time in times if time >= times[0] + 1200]) <= 11


ONE_LONG_CELL = '--skip-strategy', 'long_partition'  # which runs once no other cell is due


def test_costly_outage_waits_until_it_has_a_quarter_of_the_work(project):
    """The ticker waits 15,000 times in a stretch, and 60 times in a plain run."""
    write(project, 1, {'concurrency': 1}, groups={'ticker': ticker(0.08)})
    project.passes(*fuzz(24, *ONE_LONG_CELL))
    assert long_outages(project) == 1


@pytest.mark.slow
def test_deferred_outage_comes_later_with_any_number_of_jobs(project):
    write(project, 1, {'concurrency': 1, 'every': '200ms'}, groups={'ticker': ticker(0.12)})
    reports = []
    for jobs in 1, 3:
        project.passes(*fuzz(70, '--jobs', jobs, *ONE_LONG_CELL))
        assert long_outages(project) == 2
        reports.append([report(project)[key] for key in ('strategies', 'simulated_ns')])
    assert reports[0] == reports[1]
