# SPDX-License-Identifier: Apache-2.0
"""Which longer tests a changed file calls for."""
import fnmatch
from collections.abc import Iterable
from pathlib import PurePosixPath

# A file takes the row with the longest directory that contains it. DIRECTORY/NAME stands for
# tests/DIRECTORY/test_NAME.py, and a word without a slash for a Meson test. The best come first.
RELATED = {
    'config': 'document_* musterd/live/config_parity cli/config_coverage saved/*',
    'core': 'node_fuzz production-sample one-core state_text musterd/live/*',
    'core/recovery': 'policy-scenarios production-sample musterd/policy/*',
    'docs': 'cli/docs cli/json_keys cli/transcripts',
    'examples': 'example-raft cli/transcripts programs/consensus musterd/policy/*_example',
    'examples/known-servers': 'programs/known_servers programs/whole_services',
    'live': 'live_* production-sample musterd/live/* musterd/embed/*',
    'live/admin': 'musterd/admin/*',
    'packaging': 'install/*',
    'packaging/python': 'musterd/embed/python_*',
    'reports': 'cli/html cli/export verdicts/summary_advice verdicts/named_causes',
    'sim': 'more-fault-kinds example-raft cli/*',
    'sim/campaign': 'cli/fuzz* programs/campaigns programs/budgets verdicts/c*_inputs '
                    'verdicts/campaign_*',
    'sim/explore': 'explore* cli/explore programs/power_loss verdicts/pairs',
    'sim/fuzz': 'plan cli/fuzz* programs/strategies programs/fuzz_faults programs/fault_matrix '
                'programs/first_pass programs/large_writes verdicts/*search*',
    'sim/history': 'cli/histor* programs/lost_data programs/consensus programs/raft_rules',
    'sim/hosts': 'programs/*',
    'sim/hosts/command': 'verdicts/runner_totals programs/failed_tests programs/*',
    'sim/hosts/images': 'programs/images programs/containers programs/like_docker',
    'sim/hosts/library': 'example-raft wrap/*',
    'sim/hosts/lua': 'example-raft cli/lua_protocols cli/language',
    'sim/hosts/native/load': 'programs/*request* programs/preparation programs/*workloads',
    'sim/judge': 'cli/expectations verdicts/pairs verdicts/recovery_* verdicts/majority verdicts/*',
    'sim/musterd': 'policy-scenarios musterd/incident/* musterd/policy/*',
    'sim/redis': 'like-redis programs/redis_conformance',
    'sim/runner': 'cli/signals cli/honest_runs supervisor/snapshots verdicts/law_*',
    'sim/scenario': 'saved/* cli/unknown_words cli/fault_keys programs/program_keys',
    'sim/scenario/stored': 'programs/released verdicts/short_findings',
    'sim/search': 'programs/search verdicts/*search* verdicts/law_findings',
    'sim/secrets': 'programs/secret* musterd/incident/secret_params',
    'sim/shrink': 'shrink cli/shrink verdicts/law_findings verdicts/pairs',
    'sim/supervisor': 'supervisor/* programs/linux_behavior programs/disk programs/dns '
                      'programs/virtual_time',
    'sim/wire': 'verdicts/*calls verdicts/http_answers programs/traffic programs/broker_calls '
                'programs/tls_stubs',
    'tests/lib': 'tests/test_test_tools.py',
    'tests/style': 'style-selftest',
    'tools': 'tests/test_test_tools.py musterd/fence/* musterd/live/descendants',
    'tools/muster': 'verdicts/law_outputs cli/* programs/first_use',
    'tools/muster/new': 'programs/shell_values programs/typed_requests programs/new_scenarios '
                        'programs/first_use programs/known_servers programs/whole_services',
    'tools/musterctl': 'musterd/admin/*',
    'trace': 'trace_stream cli/compact_traces cli/export cli/travel',
    'wrap': 'wrap/* install/api_reference',
}


def matching(word: str, steps: Iterable[str]) -> list[str]:
    directory, _, name = word.rpartition('/')
    if not directory:
        return sorted(step for step in fnmatch.filter(steps, word) if '/' not in step)
    pattern = word if word.endswith('.py') else f'tests/{directory}/test_{name}.py'
    return sorted(fnmatch.filter(steps, pattern))


def own_steps(path: str, steps: Iterable[str]) -> list[str]:
    """The step whose source this is, if any: a Python module, or a file of unit tests."""
    name = PurePosixPath(path).stem.removeprefix('test_')
    return [step for step in steps
            if step == path or step == name and path.startswith('tests/unit/')]


def related_steps(path: str, steps: Iterable[str]) -> list[str]:
    """A helper or a data file of tests needs no row: it calls for the nearest modules above it."""
    file = PurePosixPath(path)
    for directory in file.parents:
        if words := RELATED.get(str(directory)):
            return [step for word in words.split() for step in matching(word, steps)]
        if len(directory.parts) > 1 and not file.name.startswith('test_'):
            if beside := sorted(fnmatch.filter(steps, f'{directory}/test_*.py')):
                return beside
    return []
