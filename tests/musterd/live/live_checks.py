# SPDX-License-Identifier: Apache-2.0
"""The programs that the tests of real daemons run, and their checks."""
import os
import subprocess
import time

from build_directory import built

TOOLS = {
    **{name: built('tools/' + name)
       for name in ('muster', 'musterd', 'musterctl', 'muster-fence', 'muster-lead')},
    **{name: built('tests/musterd/live/live_' + name)
       for name in ('target', 'judge', 'writer', 'names.so')},
    'events_of_runs': built('tests/musterd/live/events_of_runs'),
}
failures = []


def check(good, text):
    """A soft assertion: the test fails at its end, after it has stopped its daemons."""
    if not good:
        failures.append(text)
    print(f'{"passed" if good else "FAILED"}  {text}', flush=True)
    return good


def require_all(test, **arguments):
    """Call a test, and fail if one of its checks has, even if it is skipped afterwards."""
    failures.clear()
    try:
        test(**arguments)
    finally:
        assert not failures, '; '.join(failures)


def wait(what, within=15):
    """The first true value of what(), asked again and again; None when it does not come."""
    end = time.monotonic() + within
    while time.monotonic() < end:
        if value := what():
            return value
        time.sleep(0.01)
    return None


def percentile(values, share):
    values = sorted(values)
    return values[min(len(values) - 1, int(share * len(values)))]


def judge(cluster, tools, what, untried=()):
    """Never two leaders: the simulator's properties over the recordings and the target's log.
    untried: the properties that do not apply to this cluster."""
    recordings = [r for d in cluster.daemons.values() for r in d.recordings]
    result = subprocess.run(
        [tools['judge'], *recordings, '--target', os.path.join(cluster.folder, 'target.log'),
         '--events', os.path.join(cluster.folder, 'events')],
        capture_output=True, text=True, timeout=600, check=False)
    epochs = [epoch for epoch, _, _ in cluster.accepted()]
    rest = [line.split()[:3] for line in result.stdout.splitlines() if not line.startswith('holds')]
    holds = rest == [['NOT', 'TRIED', n] for n in untried] if untried else result.returncode == 0
    check(holds and epochs == sorted(epochs),
          f'{what}: never two leaders, by the properties over {len(recordings)} recordings and '
          f'{len(epochs)} effects of {len(set(epochs))} epochs: exit {result.returncode}')
    if not holds:
        print(result.stdout, result.stderr)
