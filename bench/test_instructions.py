# SPDX-License-Identifier: Apache-2.0
"""The core and a policy take at most 3% more instructions than in the last release."""
import os
import re
import shlex
import subprocess
import tempfile
from pathlib import Path

import pytest

from build_directory import built, introspect
from releases import RELEASES, extract

pytestmark = [pytest.mark.slow, pytest.mark.uninstrumented('b_sanitize', 'b_coverage')]

GROWTH_MAX = 1.03
CODE_OPTIONS = {'optimization', 'b_lto', 'b_ndebug', 'b_pie', 'b_staticpic', 'legacy_wire'}
# Valgrind counts each byte of `rep stosb` and `rep movsb`, which memset and memcpy would use.
TUNABLES = ':'.join(f'glibc.cpu.x86_rep_{name}_threshold=1000000000' for name in ('stosb', 'movsb'))


@pytest.fixture(scope='module')
def release(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Its sources, and in build/ its muster, with the compiler and options of the current build."""
    source = extract(list(RELEASES)[-1], tmp_path_factory.mktemp('release'))
    [core] = [target for target in introspect('targets') if target['name'] == 'muster-core']
    compiler = shlex.join(core['target_sources'][0]['compiler'])
    values = {each['name']: each['value'] for each in introspect('buildoptions')}
    options = [f'-D{name}={str(values[name]).lower()}' for name in sorted(CODE_OPTIONS)]
    subprocess.run(['meson', 'setup', 'build', '-Ddebug=false', *options,
                    f'-Dc_args={shlex.join(values["c_args"])}'],
                   cwd=source, env=os.environ | {'CC': compiler}, check=True)
    subprocess.run(['ninja', '-C', 'build', 'tools/muster'], cwd=source, check=True)
    return source


def instructions(muster: Path | str, scenario: Path, seeds: int) -> int:
    """Those of the worker. Its parent takes a few percent, which depend on real time."""
    with tempfile.TemporaryDirectory() as directory:
        subprocess.run(['valgrind', '-q', '--tool=cachegrind', '--cache-sim=no', muster, 'run',
                        scenario, '--seeds', f'1..{seeds}', '-j1'],
                       cwd=directory, env=os.environ | {'GLIBC_TUNABLES': TUNABLES}, check=True)
        return max(int(count) for path in Path(directory).glob('cachegrind.out.*')
                   for count in re.findall(r'^summary: (\d+)', path.read_text(), re.M))


@pytest.mark.xdist_group('instructions')
@pytest.mark.parametrize('scenario, seeds', [
    ('bench/scenarios/three-failover.yaml', 100),
    ('scenarios/policy/successor-finishes-the-repair.yaml', 10)], ids=['core', 'policy'])
def test_instructions_have_not_grown(release: Path, scenario: str, seeds: int) -> None:
    [path] = release.glob(f'**/{scenario}')  # 0.10.0 has its benchmarks under tests/
    before = instructions(release / 'build/tools/muster', path, seeds)
    now = instructions(built('tools/muster'), path, seeds)
    summary = f'{now:,} instructions, against {before:,} in the release: {now / before - 1:+.2%}'
    print(summary)
    assert now < before * GROWTH_MAX, summary
