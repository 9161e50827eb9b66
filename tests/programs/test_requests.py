# SPDX-License-Identifier: Apache-2.0
"""HTTP requests without a process, `write` and `read` with $KEY, and `muster new --nodes`."""
import re
import shutil

import pytest

from build_directory import ROOT

URL = 'http://app:3000/'
KEYS = {'write': {'method': 'PUT', 'url': URL + '$KEY', 'body': '$ID'},
        'read': {'url': URL + '$KEY'}}
ITEMS = {'write': {'method': 'PUT', 'url': URL + '$ID', 'body': '$ID'}, 'read': {'url': URL}}
CURL = {'write': 'curl -fs -X PUT -d $ID app:3000/$KEY', 'read': 'curl -fs app:3000/$KEY'}
RESTART = [{'at': '2s', 'crash': 'app', 'for': '500ms'}]
LATE_RESTART = [{'at': '4500ms', 'crash': 'app', 'for': '100ms'}]


@pytest.fixture(autouse=True)
def server(project):
    shutil.copy(ROOT / 'tests/programs/key_server.pl', project.path)


def write(project, workload, *traits, app=None, **keys):
    groups = {'app': {'run': ['perl', 'key_server.pl', *traits], 'ready': {'port': 3000}}
              | (app or {}), 'client': {'idle': True, 'after': ['app']}}
    load = workload if 'commands' in workload else {'clients': ['client']} | workload
    return project.write('s.yaml', {'version': 2, 'duration': '5s', 'workload': load,
                                    'cluster': {'process': 'command', 'groups': groups}} | keys)


def command(**request):
    return {'commands': [{'on': 'client', 'run': {'url': URL} | request, 'concurrency': 1,
                          'every': '200ms', 'timeout': '1s'}]}


def flat(text):
    return ' '.join(text.split())


def times(project, file, text):
    return [float(at) for at in re.findall(rf'([\d.]+) s +\w+ +\| .*{text}',
                                           project.passes('logs', file))]


# ---- requests ----

@pytest.mark.parametrize('keys, sent', [
    ({}, 'GET / HTTP/1.1|Host: app:3000|Accept: */*|Connection: close||'),
    ({'url': 'app:3000?a=$MUSTER_NODE&b=$(MUSTER_INDEX)&c=$x#d', 'method': 'DELETE'},
     'DELETE /?a=client&b=1&c=$x HTTP/1.1|'),
    ({'body': 'a=1'}, 'x-www-form-urlencoded|Content-Length: 3|Connection: close||a=1'),
    ({'body': {'a': [1, '$MUSTER_NODE']}}, 'json|Content-Length: 18|Connection: close||'
                                          '{"a":[1,"client"]}'),
    ({'headers': {'host': 'shop', 'X-Id': 7}}, 'HTTP/1.1|host: shop|X-Id: 7|Accept')])
def test_what_is_sent(project, keys, sent):
    file = write(project, command(**keys))
    project.passes('run', file, '--strict', '--check-determinism')
    assert sent in project.passes('logs', file)


@pytest.mark.parametrize('traits, url, error', [
    ((), URL + 'none', 'HTTP status 404: no such key'),
    (('cuts=1',), URL, 'no whole response from app:3000'),
    (('leader=nobody',), URL, "cannot resolve 'nobody'"),
    ((), 'http://app:1/', 'cannot reach app:1: Connection refused')])
def test_what_fails(project, traits, url, error):
    file = write(project, {'write': {'url': url + '?$ID' * (url == URL)}, 'read': {'url': url}},
                 *traits)
    assert error in flat(project.fails('run', file))


@pytest.mark.parametrize('fault, error', [
    ({'partition': [['client'], ['app']]}, None), ({'pause': 'client'}, None),
    ({'crash': 'client'}, None), ({'dns': 'fail', 'on': 'client'}, 'cannot resolve'),
    ({'answer': 'app', 'error': 503}, 'HTTP status 503')])
def test_requests_obey_faults(project, fault, error):
    file = write(project, command(), timeline=[{'at': '1100ms', 'for': '2s'} | fault])
    project.passes('run', file, '--strict')
    arrived = times(project, file, 'GET /')
    assert min(arrived) < 1 and max(arrived) > 4 and not [at for at in arrived if 1.15 < at < 3]
    assert not error or times(project, file, error)


def test_a_redirect_repeats_the_write(project):
    file = write(project, KEYS, 'leader=app2', app={'nodes': 2})
    project.passes('run', file, '--strict')
    assert re.search(r'app2 +\| PUT /k\d.*Host: app2', project.passes('logs', file))


@pytest.mark.parametrize('traits, code', [((), 0), (('chunks=1',), 0), (('forgets=1',), 1)])
def test_requests_serve_the_set_model(project, traits, code):
    project.exits([code], 'run', write(project, ITEMS, *traits, timeline=RESTART), '--strict')


@pytest.mark.parametrize('read, printed', [(URL, '`read` succeeded and printed nothing'),
                                           (URL + '$ID', 'failed.*HTTP status 404: no such key')])
def test_the_summary_follows_a_lost_item(project, read, printed):
    file = write(project, ITEMS | {'read': {'url': read}}, 'forgets=1', timeline=RESTART)
    output = flat(project.exits([1], 'run', file))
    item = re.search(r'such as "(\w+)"', output)[1]
    assert re.search(rf'the way of {item}: [01]\.\d+ s client → app: .*{item}', output)
    assert re.search(rf'{item} was acknowledged at \S+ s by HTTP status 200: stored', output)
    assert re.search(printed, output) and '`reply`' not in output


@pytest.mark.parametrize('keys, message', [
    ({'url': None}, "needs 'url'"), ({'url': 'https://app/'}, 'use a command such as curl'),
    ({'url': 'http://u:p/@app/'}, 'write %2F'), ({'url': URL + 'a b'}, '%20'),
    ({'url': 'http://app:99999/'}, 'expected http://'), ({'method': 'get'}, 'upper case'),
    ({'headers': {'A': 'b\nc'}}, 'one line'), ({'data': 'x'}, "unknown key 'data'")])
def test_bad_requests(project, keys, message):
    assert message in project.exits([65], 'lint', write(project, command(**keys)))


# ---- $KEY ----

@pytest.mark.parametrize('load', [KEYS, pytest.param(CURL, marks=pytest.mark.ci)],
                         ids=['request', 'command'])
@pytest.mark.parametrize('traits, timeline, code', [
    ((), RESTART, 0), (('stale=3',), [], 1), (('forgets=1',), LATE_RESTART, 1),
    (('hides=3',), RESTART, 0)], ids=['correct', 'stale', 'lost', 'hidden errors'])
def test_keys_are_checked_for_linearizability(project, load, traits, timeline, code):
    file = write(project, load | {'keys': 1}, *traits, timeline=timeline)
    output = project.exits([code], 'run', file, '--strict')
    assert ('linearizable' in output) == bool(code)


@pytest.mark.parametrize('trait, message', [
    ('encodes=1', 'does not print a value that was just stored'), ('lists=1', 'several ids')])
def test_an_unfit_read_neither_passes_nor_is_stale(project, trait, message):
    assert message in flat(project.exits([2], 'run', write(project, KEYS, trait)))


def test_a_variable_of_the_scenario_is_no_key(project):
    load = {'write': 'echo $ID >>$KEY && sync', 'read': 'cat $KEY', 'clients': ['app']}
    project.passes('run', write(project, load, app={'env': {'KEY': 'ids'}}), '--strict')


def lint_keys(project, load, app=None, client=None):
    """Returns the model, which `keys` reveals."""
    groups = {'app': {'run': ['true']} | (app or {}), 'client': {'idle': True} | (client or {})}
    file = project.write('s.yaml', {
        'version': 2, 'duration': '5s', 'cluster': {'process': 'command', 'groups': groups},
        'workload': load | {'clients': ['client'], 'keys': 1}})
    output = flat(project.exits([0, 65], 'lint', file))
    assert 'warning:' not in output and output.count('error:') == output.count("'keys' needs")
    return 'set' if "'keys' needs" in output else 'kv'


def shell(both='', write=''):
    return {'write': f'{both}{write}put $KEY $ID', 'read': f'{both}get $KEY'}


@pytest.mark.parametrize('load, app, client, model', [
    (KEYS, {'env': {'KEY': 'x'}}, {'env': {'API_KEY': 'x'}}, 'kv'),
    (KEYS | {'write': {'url': URL, 'body': {'KEY': '$KEY', 'id': '$ID'}}}, {}, {}, 'kv'),
    (shell('API_KEY=x '), {}, {}, 'kv'),
    (shell('env KEY="$KEY" '), {}, {}, 'kv'),
    (shell('KEY=user:$KEY; '), {}, {}, 'kv'),
    (shell(write='curl "app/?KEY=1&KEY=2"; '), {}, {}, 'kv'),
    (KEYS, {}, {'env': {'KEY': 'ids'}}, 'set'),
    (shell('KEY=ids; '), {}, {}, 'set'),
    (shell(write='KEY=ids;'), {}, {}, 'set'),
    (shell('true && export KEY=$${KEY:-ids}; '), {}, {}, 'set'),
    (shell('case x in x)KEY=ids;; esac; '), {}, {}, 'set'),
    (KEYS | {'model': 'kv'}, {}, {'env': {'KEY': 'x'}}, 'kv'),
    (shell('KEY=ids; ') | {'model': 'kv'}, {}, {}, 'kv'),
    (shell('. ./vars; ') | {'model': 'set'}, {}, {}, 'set')])
def test_key_follows_the_model_or_else_a_definition(project, load, app, client, model):
    assert lint_keys(project, load, app, client) == model


@pytest.mark.ci
@pytest.mark.parametrize('put, get, model', [('$KEY', '$KEY', 'kv'), ('$ID', '', 'exactly-once')])
def test_new_states_the_model(project, put, get, model):
    project.passes('new', '--write', f'PUT {URL}{put} $ID', '--read', f'GET {URL}{get}',
                   '--', 'env', 'SECRET_KEY=dev', 'perl', 'key_server.pl')
    assert f'model: {model}' in project.read('scenario.yaml')
    project.passes('run', 'scenario.yaml', '--strict')


# ---- clusters ----

def new_cluster(project, *traits, init=()):
    return project.passes('new', '--nodes', 3, *init,
                          '--write', 'PUT http://localhost:3000/$KEY $ID',
                          '--read', 'GET http://localhost:3000/$KEY',
                          '--', 'perl', 'key_server.pl', *traits)


@pytest.mark.ci
def test_new_forms_a_cluster_and_sends_to_every_server(project):
    assert 'warning' not in new_cluster(project, 'leader=app1', 'formed=1',
                                        init=['--init', 'touch formed'])
    text = project.read('scenario.yaml')
    assert 'tolerates' in text and len(re.findall(r'(?m)^ *[^ #]', text)) <= 25
    project.passes('run', 'scenario.yaml', '--strict')
    log = project.passes('logs', 'scenario.yaml')
    assert set(re.findall(r'(app\d) +\| PUT.*Host: localhost', log)) == {'app1', 'app2', 'app3'}


@pytest.mark.ci
def test_new_reports_servers_that_do_not_replicate(project):
    assert 'does not pass yet' in new_cluster(project)
    assert 'linearizable' in project.exits([1], 'run', 'scenario.yaml')


@pytest.mark.ci
def test_new_sends_requests_to_a_server_on_localhost(project):
    output = project.passes('new', '--write', f'PUT {URL}$ID $ID', '--read', f'GET {URL}',
                            '--', 'perl', 'key_server.pl', 'host=127.0.0.1')
    assert 'warning' not in output
    project.passes('run', 'scenario.yaml', '--strict')


@pytest.mark.parametrize('second, code', [(1, 0), (0, 1)])
def test_term_0_is_valid(project, second, code):
    config = {'run': ['sh', '-c', 'sleep $MUSTER_INDEX; echo leads $TERM; sleep 9'],
              'env': {'TERM': {'n1': 0, 'n2': second}},
              'leads': {'output': r'leads (\d+)', 'term': 1}}
    project.exits([code], 'run', project.write('s.yaml', {
        'version': 2, 'duration': '3s',
        'cluster': {'process': 'command', 'nodes': 2, 'config': config}}))
