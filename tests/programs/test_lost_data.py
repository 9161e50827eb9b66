# SPDX-License-Identifier: Apache-2.0
"""`write` and `read` see a loss: absent keys, old keys, reused ids, and what the reads cost."""
import json
import re
import shutil
from collections import Counter

import pytest

from build_directory import ROOT

CI = pytest.mark.ci
URL = 'http://app:3000/'
# Much cheaper than curl. Like `curl -f`, it fails unless the status is 200.
GET = r"""exec 3<>/dev/tcp/app/3000 && printf 'GET /%s HTTP/1.0\r\n\r\n' $1 >&3 || exit
read -r _ status _ <&3; read -r <&3; read -r body <&3; echo "$body"; [ "$status" = 200 ]"""
KEYS = {'write': {'url': URL + 'put/$KEY/$ID'}, 'read': {'url': URL + 'get/$KEY'}}
ITEMS = {'write': {'url': URL + 'put/$ID/$ID'}, 'read': {'url': URL + 'get/$ID'}}
RESTART = [{'at': '3s', 'crash': 'app', 'for': '200ms'}]
LATE_RESTART = [{'at': '6300ms', 'crash': 'app', 'for': '50ms'}]  # the load ends at 6.4 s


@pytest.fixture(autouse=True)
def files(project):
    shutil.copy(ROOT / 'tests/programs/lossy_server.pl', project.path)
    project.write('get', GET)


def scenario(project, load, *traits, clients=1, **keys):
    groups = {'app': {'run': ['perl', 'lossy_server.pl', *traits], 'ready': {'port': 3000}},
              'client': {'idle': True, 'after': ['app'], 'nodes': clients}}
    return project.write('s.yaml', {
        'version': 2, 'seeds': 1, 'duration': '8s', 'workload': {'clients': ['client']} | load,
        'cluster': {'process': 'command', 'groups': groups}} | keys)


def shell(read):
    return {'write': 'bash get put/$KEY/$ID', 'read': read}


def records(project, file):
    shutil.rmtree(project.path / 'traces', ignore_errors=True)
    project.passes('run', file, '--trace-dir', 'traces')
    [trace] = project.glob('traces/*.jsonl')
    return [json.loads(line) for line in trace.read_text().splitlines()]


def operations(project, file):
    """Those that have succeeded, each with the times at which it began and ended."""
    began, done = {}, []
    for record in records(project, file):
        if record.get('k') == 'op_invoke':
            began[record['op']] = record['t']
        elif record.get('k') == 'op_ok':
            done.append(json.loads(record['data']) | {'began': began[record['op']],
                                                      'ended': record['t']})
    return done


# ---- absent keys ----

@pytest.mark.parametrize('load, traits', [
    (KEYS, []), (KEYS, ['absent=410']), (KEYS, ['absent=200', 'silent=1']),
    pytest.param(shell('bash get get/$KEY'), [], marks=CI),
    pytest.param(shell('bash get get/$KEY || true'), [], marks=CI)],
    ids=['404', '410', 'empty 200', 'command that fails', 'command that succeeds'])
@pytest.mark.parametrize('loading, code', [('absent', 1), ('503', 0)])
def test_a_stored_key_may_be_unavailable_but_not_absent(project, load, traits, loading, code):
    file = scenario(project, load, *traits, f'loading={loading}', timeline=RESTART)
    assert ('-> null' in project.exits([code], 'run', file)) == bool(code)


@pytest.mark.parametrize('load, traits', [
    (KEYS, ['loading=404', 'says=no route']),
    (KEYS, ['absent=500', 'silent=1', 'loading=500']),
    (KEYS, ['refuses=3']),
    pytest.param(shell('bash get get/$KEY >/tmp/$$ && cat /tmp/$$'), ['silent=1', 'loading=503'],
                 marks=CI),
    pytest.param(shell('bash get get/$KEY 2>&1 | grep item || echo none'), ['loading=503'],
                 marks=CI)],
    ids=["a proxy's 404", '500 for both', 'refusals with 200', 'silent failure', 'hidden error'])
def test_an_error_that_resembles_absence_is_no_loss(project, load, traits):
    project.passes('run', scenario(project, load, *traits, timeline=RESTART))


def test_a_404_that_varies_is_confirmed_by_a_probe(project):
    file = scenario(project, KEYS | {'keys': 1, 'every': '50ms'}, 'stamps=1', 'keeps=0',
                    timeline=RESTART)
    assert '-> null' in project.exits([1], 'run', file)


def test_a_final_read_waits_for_a_key_that_is_unavailable(project):
    project.passes('run', scenario(project, KEYS, 'moves=k2', timeline=RESTART, recovery=True))


# ---- old keys ----

@pytest.mark.parametrize('traits, code', [([], 0), (['keeps=16'], 1)],
                         ids=['correct', 'keeps the latest writes'])
def test_the_final_reads_audit_old_writes(project, traits, code):
    file = scenario(project, KEYS | {'every': '20ms..60ms'}, *traits, timeline=LATE_RESTART)
    assert ('-> null' in project.exits([code], 'run', file)) == bool(code)


def test_a_fault_after_the_audit_repeats_it(project):
    file = scenario(project, KEYS | {'every': '20ms..60ms'}, 'keeps=16', recovery=True, clients=2,
                    timeline=[{'at': '7500ms', 'crash': 'app', 'for': '50ms'}])
    assert '-> null' in project.exits([1], 'run', file)


def test_each_node_reads_the_current_keys_and_one_the_others(project):
    done = operations(project, scenario(project, KEYS | {'every': '100ms..200ms'}, clients=3))
    written = {op['key'] for op in done if op['f'] == 'write'}
    finals = Counter(op['key'] for op in done if op.get('final'))
    assert len(written) > 9 and set(finals) >= written and finals['k1'] == 3
    assert finals.total() <= len(finals) + 2 * 3 + 2  # two may read the last key once more


@pytest.mark.parametrize('clients', [1, 3])
def test_operations_on_a_key_overlap_at_the_same_pace(project, clients):
    file = scenario(project, KEYS, clients=clients, duration='30s')
    done = [op for op in operations(project, file) if not op.get('final')]
    overlaps = [a for a in done if any(
        a is not b and a['key'] == b['key'] and a['began'] < b['ended'] and b['began'] < a['ended']
        for b in done)]
    assert len(overlaps) > len(done) / 5
    assert 0.85 < len(done) / (clients * 24 / 0.4) < 1.15  # 24 s of load, with pauses of 0.4 s


# ---- items ----

@CI
@pytest.mark.parametrize('traits, code', [([], 0), (['keeps=0'], 1)])
def test_lost_items_are_reported_although_their_ids_are_reused(project, traits, code):
    load = {'write': 'bash get add/$ID >/tmp/$ID', 'read': 'bash get get/$(cat /tmp/$ID)',
            'every': '200ms'}
    file = scenario(project, load, *traits, timeline=LATE_RESTART, recovery=True)
    output = project.exits([code], 'run', file)
    assert ('no_lost_items' in output) == bool(code)
    assert re.search(r'2 nodes +[1-4]?\d\.\d s in', output)  # only the first loss waits for 15 s


@pytest.mark.parametrize('traits, code', [([], 0), (['broken=1'], 2)])
def test_an_empty_store_may_answer_404(project, traits, code):
    load = ITEMS | {'read': {'url': URL + 'list'}, 'from': '1s', 'until': '4s'}
    file = scenario(project, load, *traits, recovery=True,
                    timeline=[{'at': '500ms', 'crash': 'app', 'for': '4s', 'disk': 'cached'}])
    assert ('recovery' in project.exits([code], 'run', file)) == bool(code)


@pytest.mark.parametrize('clients', [1, 2, 4])
def test_nodes_share_the_reads_by_id(project, clients):
    file = scenario(project, ITEMS, clients=clients)
    paths = [record['data'] for record in records(project, file)
             if record.get('k') == 'printed' and record['p'] == 'app']
    written = {path.split('/')[2] for path in paths if path.startswith('/put/')}
    read = [path.split('/')[2] for path in paths if path.startswith('/get/')]
    assert set(read) >= written and len(read) <= 2 * len(written)


def test_shared_reads_see_the_loss_of_old_items(project):
    file = scenario(project, ITEMS, 'keeps=40', clients=4, timeline=LATE_RESTART, recovery=True)
    assert 'no_lost_items' in project.exits([1], 'run', file)


def test_a_node_reads_the_share_of_one_that_is_down(project):
    file = scenario(project, ITEMS, clients=2, recovery=['app', 'client1'],
                    timeline=[{'at': '6s', 'crash': 'client2'}])
    done = operations(project, file)
    read = next(op for op in done if op.get('final'))
    added = {op['value'] for op in done if op['f'] == 'add' and op['ended'] < read['began']}
    assert set(read['value']) == added and len(added) >= 16


def test_shared_reads_see_servers_that_do_not_replicate(project):
    groups = {'app': {'run': ['perl', 'lossy_server.pl'], 'ready': {'port': 3000}, 'nodes': 2},
              'client': {'idle': True, 'machine': 'app'}}
    load = json.loads(json.dumps(ITEMS).replace('app:', 'localhost:'))
    file = scenario(project, load, cluster={'process': 'command', 'groups': groups})
    assert 'omits some acknowledged ids' in ' '.join(project.exits([2], 'run', file).split())


# ---- the summary ----

def test_the_summary_counts_the_operations_that_succeeded(project):
    count = sum(not op.get('final') for op in operations(project, scenario(project, KEYS)))
    assert f'\n  {count} operations succeeded\n' in project.passes('run', 's.yaml')
    output = project.passes('run', 's.yaml', '--seeds', '1..3')
    fewest, most = re.search(r'(\d+) to (\d+) operations succeeded per run\n', output).groups()
    assert int(fewest) <= count <= int(most)


def test_a_thin_history_gets_a_note(project):
    output = project.passes('run', scenario(project, ITEMS | {'every': '2s'}), '--strict')
    assert 'note: 2 operations succeeded, too few' in output


@CI
def test_a_campaign_and_its_merged_shards_count_operations(project):
    file = scenario(project, KEYS, fuzz={'nodes': ['app']})
    counts = []
    for shard in 1, 2:
        output = project.passes('fuzz', file, '--runs', 4, '--shard', f'{shard}/2', '-j1', '-v',
                                '--corpus', f'shards/{shard}/corpus', '-o', f'shards/{shard}/out')
        counts += re.search(r'(\d+) to (\d+) operations succeeded per run', output).groups()
    merged = project.passes('fuzz', file, '--runs', 0, '-j1', '--merge', 'shards', '-v')
    assert f'{min(map(int, counts))} to {max(map(int, counts))} operations succeeded' in merged
