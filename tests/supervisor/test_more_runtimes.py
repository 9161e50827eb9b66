# SPDX-License-Identifier: Apache-2.0
"""Servers on .NET, Elixir, Bun and Deno repeat their runs, and a missing sync in them is found."""
import os
import shutil
import subprocess

import pytest

from build_directory import ROOT

pytestmark = pytest.mark.tooling


@pytest.mark.parametrize('runtime', ['dotnet', 'elixir', 'bun', 'deno'])
def test_a_server_repeats_and_loses_only_what_it_does_not_sync(project, monkeypatch, runtime):
    if not (prefix := os.environ.get('MORE_RUNTIMES')):
        pytest.skip('needs micromamba; see tools/test-runtimes')
    monkeypatch.setenv('PATH', f'{prefix}/lib/dotnet:{prefix}/bin:{os.environ["PATH"]}')
    shutil.copytree(ROOT / 'tests/supervisor/notes', project.path, dirs_exist_ok=True)
    if runtime == 'dotnet':  # `--source` keeps it away from any registry
        subprocess.run(['dotnet', 'build', 'Notes.csproj', '-o', 'out', '--source', '.',
                        '--disable-build-servers'], cwd=project.path, check=True,
                       env=os.environ | {'DOTNET_CLI_TELEMETRY_OPTOUT': '1',
                                         'DOTNET_CLI_WORKLOAD_UPDATE_NOTIFY_DISABLE': '1'})
    scenario = f'on-{runtime}.yaml'
    project.passes('run', scenario, '--strict', '--check-determinism')
    assert 'no_lost_items' in project.exits([1], 'run', scenario, '--with', 'env.SYNC=no')
