# SPDX-License-Identifier: Apache-2.0
"""`muster test` must find and shrink the race of each program in races/, and pass its fix."""
import os
import re
import shutil
import subprocess
from pathlib import Path

import pytest

RACES = [
    pytest.param('lock_order.c', 'cc -g -O1 -pthread -o race lock_order.c', './race',
                 r'transfer \(lock_order.*deadlock|deadlock.*transfer \(lock_order', id='c'),
    pytest.param('overdraft_test.go', 'go test -vet=off -c', './overdraft.test',
                 'failed test: TestTwoCustomers', id='go', marks=pytest.mark.ci),
    pytest.param('ticket.rs', 'rustc -g --test --out-dir deps ticket.rs', './deps/ticket',
                 'panicked at ticket.rs', id='rust', marks=pytest.mark.ci),
    pytest.param('Counter.java', 'javac -J-XX:TieredStopAtLevel=1 Counter.java', 'java Counter',
                 'lost an update', id='java', marks=pytest.mark.ci),
    pytest.param('singleton.py', 'true', 'python3 singleton.py', 'several pools', id='python',
                 marks=pytest.mark.ci),
]


def run(code, *words):
    result = subprocess.run(words, text=True, timeout=900, stdout=subprocess.PIPE,
                            stderr=subprocess.STDOUT)
    print('$', *words, '\n' + result.stdout)
    assert result.returncode == code, words
    return result.stdout


@pytest.mark.parametrize('name, build, command, failure', RACES)
def test_race(name, build, command, failure, tmp_path, monkeypatch):
    def rebuild(text):
        Path(name).write_text(text)
        run(0, *build.split())

    if not shutil.which(build.split()[0]):
        pytest.skip(f'{build.split()[0]} is not installed')
    monkeypatch.chdir(tmp_path)
    monkeypatch.delenv('MALLOC_PERTURB_', raising=False)
    monkeypatch.delenv('RUST_BACKTRACE', raising=False)
    muster, source = os.environ['MUSTER'], (Path(__file__).parent / 'races' / name).read_text()
    Path('go.mod').write_text('module example.com/overdraft\n')
    rebuild(source)
    if name.endswith('.go'):
        output = run(1, 'go', 'test', '-vet=off', '-exec', f"'{muster}' test -j1 --", './...')
    else:
        output = run(1, muster, 'test', '-j1', '--', *command.split())
    assert re.search(failure, output, re.S)
    assert re.search(rf'needs [12] stalls?, .*\n +\S+ at \S+ \({name}:\d+\)', output)
    [finding] = Path('findings').iterdir()

    # --seeds turns off the search for other stalls, so the saved ones must still fit.
    comment = '#' if name.endswith('.py') else '//'
    rebuild(re.sub(r'.*the race', rf'{comment} A comment\n\n\g<0>', source))
    output = run(1, muster, 'run', finding, '-j1', '--fail-fast', '--seeds', '1..50')
    assert re.search(failure, output, re.S)

    rebuild(source.replace('FIXED = 0', 'FIXED = 1'))
    assert 'did not show the failure either' in run(0, muster, 'run', finding, '-j1', '--strict')
    assert re.search(r'passed .* [1-9]\d+ stalls',
                     run(0, muster, 'test', '-j1', '--seeds', '1..20', '--', *command.split()))
