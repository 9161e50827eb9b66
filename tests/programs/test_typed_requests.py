# SPDX-License-Identifier: Apache-2.0
"""Requests as people type them for `muster new`, and logins in their URLs."""
import base64
import json
import os
import re
import shutil

import pytest
import yaml

from build_directory import ROOT

pytestmark = pytest.mark.ci

URL = 'http://app:3000/'
JSON = {'Content-Type': 'application/json', 'Accept': 'application/json'}
SERVER = ['perl', 'key_server.pl']
SECRET = 'tok-3f9a1c'


@pytest.fixture(autouse=True)
def server(project):
    shutil.copy(ROOT / 'tests/programs/key_server.pl', project.path)


def new(project, write, code=0):
    """The program is absent, so there is nothing to simulate."""
    return project.exits([code], 'new', '--write', write, '--read', 'true', '--', 'absent')


def written(project):
    return yaml.safe_load(project.read('scenario.yaml'))


def basic(login):
    return base64.b64encode(login.encode()).decode()


@pytest.mark.parametrize('text, keys', [
    (f'post {URL}', {'method': 'POST'}), (f'Put {URL} $ID', {'method': 'PUT', 'body': '$ID'}),
    ('POST app:3000/', {'method': 'POST'}), ('delete app:3000/', {'method': 'DELETE'}),
    ('GET app/a', {'url': 'http://app/a'}), ('GET HTTP://app:3000/', {}),
    (f'POST "{URL}"', {'method': 'POST'}), (f"GET '{URL}?a=1&b=2'", {'url': URL + '?a=1&b=2'}),
    (f' \tGET  {URL}\n', {}), (URL, {}), ('app:3000/', {}), (f'"{URL}" a=1', {'body': 'a=1'}),
    (f'PURGE {URL}', {'method': 'PURGE'}), (f'{URL} -X put', {'method': 'PUT'}),
    (f'''POST {URL} '{{"a": 1}}' ''', {'body': '{"a": 1}'}),
    (f'POST {URL} "{{\\"a\\": 1}}"', {'body': '{"a": 1}'}),
    (f'POST {URL} {{"a": "}} \\" | \'"}} A:b',
     {'body': '{"a": "} \\" | \'"}', 'headers': {'A': 'b'}}),
    (f'POST {URL} {{"a": 1}}\n[2]\n', {'body': '{"a": 1}\n[2]\n'}),
    (f'GET {URL} {{"query": 1}}', {'method': 'GET', 'body': '{"query": 1}'}),
    (f'POST {URL} -H "A: b c" -d a=1 \\\n -d b=2', {'headers': {'A': 'b c'}, 'body': 'a=1&b=2'}),
    (f'POST -HA:b {URL} --header=C:d --data "x y"',
     {'headers': {'A': 'b', 'C': 'd'}, 'body': 'x y'}),
    (f'POST {URL} --data-raw @a', {'body': '@a'}),
    (f'POST {URL} --data-urlencode "a=1&2"', {'body': 'a=1%262'}),
    (f'POST {URL} --json 7', {'headers': JSON, 'body': '7'}),
    (f'GET {URL} -u "me:p@/%"', {'url': 'http://me:p%40%2F%25@app:3000/'}),
    ('get me:secret@app:3000/', {'url': 'http://me:secret@app:3000/'}),
    (f'POST {URL} a=1 b=2&c=3 d="4 & 5"', {'body': 'a=1&b=2&c=3&d=4%20%26%205'}),
    (f'POST {URL} X-Key:1 "A: b" u=http://c', {'headers': {'X-Key': '1', 'A': 'b'},
                                              'body': 'u=http://c'}),
    (f'POST {URL} <a>$ID</a>', {'body': '<a>$ID</a>'})])
def test_spellings(project, text, keys):
    new(project, text)
    assert written(project)['workload']['write'] == {'url': URL} | keys


@pytest.mark.parametrize('text', [
    'get $ID', 'get list', 'head -n 1 ids', 'post ids/$ID', 'redis-cli set $ID 1', 'GET=1 ./a',
    f'curl -f {URL}', f'http POST {URL}', f'put {URL}', './a:1', 'bin/add $ID', "echo 'a",
    '[ -e a ]', '{ a; }'])
def test_shell_commands_stay(project, monkeypatch, text):
    project.write('bin/put', '').chmod(0o755)
    monkeypatch.setenv('PATH', f'{project.path}/bin:{os.environ["PATH"]}')
    new(project, text)
    assert written(project)['workload']['write'] == text


@pytest.mark.parametrize('text, remedy', [
    ('POST', 'needs a URL'), ('POST /items', 'needs a host'), ('post :3000/a', 'needs a host'),
    ('https://app/', 'such as curl'), (f'POST "{URL}a b"', '%20'), (f'POST "{URL}', 'not closed'),
    (f'POST {URL} {{"a": 1', 'do not match'), (f'POST {URL} some words', 'in quotes'),
    (f'POST {URL} a=1 {{}}', 'several bodies'), (f'POST {URL} -F a=1', 'no option -F'),
    (f'POST {URL} --insecure', 'no option --insecure'), (f'POST {URL} -H', 'needs a value'),
    (f'POST {URL} Authorization: Bearer {SECRET}', 'header in quotes'),
    (f'POST {URL} A:1 a:2', 'twice'), (f'POST {URL} -d @file', 'cannot send a file'),
    (f'POST {URL} @file', 'cannot send a file'), (f'POST {URL} a:=1', 'JSON body'),
    (f'GET {URL} a==1', 'query'), (f'GET {URL} id=$ID', 'into the URL'),
    (f'GET {URL} | jq .', 'curl -f'), (f'GET {URL} >out', 'curl -f'), (f'GET {URL}; a', 'curl -f'),
    (f'GET {URL} && a', 'curl -f'), (f'GET {URL}$(cat id)', 'curl -f'), (f'GET {URL} {URL}', 'two'),
    (f'GET {URL} -H "A: $token"', 'upper case'), (f'GET {URL} -u me', 'USER:PASSWORD'),
    (f'GET http://me:{SECRET}@app/ -u a:b', 'one login'), (f'GET http://me:{SECRET}/@app/', '%2F'),
    (f'GET http://me:{SECRET}@app/ Authorization:a', 'only one'), (f'GET {URL} -X PUT', 'two')])
def test_what_is_not_understood_is_refused(project, text, remedy):
    output = ' '.join(new(project, text, 64).split())
    assert remedy in output and SECRET not in output and not project.glob('*.yaml')


def scenario(project, request, *traits, **keys):
    groups = {'app': {'nodes': 2, 'run': [*SERVER, *traits], 'ready': {'port': 3000}},
              'client': {'idle': True, 'after': ['app'], 'env': {'PASS': 'a/b#%41'}}}
    return project.write('s.yaml', {
        'version': 2, 'duration': '2s', 'cluster': {'process': 'command', 'groups': groups},
        'workload': {'commands': [{'on': 'client', 'run': request, 'every': '500ms'}]}} | keys)


@pytest.mark.parametrize('text, has_hint', [(f'POST {URL} $ID', True), ('get $ID', False)])
def test_such_a_line_in_a_scenario_gets_a_hint(project, text, has_hint):
    file = scenario(project, None, workload={'write': text, 'read': 'a', 'clients': ['client']})
    assert ('a request is a mapping' in project.passes('lint', file)) == has_hint


@pytest.mark.parametrize('login, sent', [('me:secret', 'me:secret'), ('token', 'token:'),
                                         ('a%40b:p@s%2f%', 'a@b:p@s/%'), ('m:$PASS', 'm:a/b#%41')])
def test_a_login_becomes_a_header(project, login, sent):
    output = project.passes('logs', scenario(project, {'url': f'http://{login}@app1:3000/'}))
    assert 'GET / HTTP/1.1|Host: app1:3000|Authorization: Basic ****' in output
    assert f'reversed login {basic(sent)[::-1]}\n' in output


@pytest.mark.parametrize('leader, node', [('app2', 'app2'), ('app1', 'app1')])
def test_a_login_follows_a_redirect_only_to_its_host(project, leader, node):
    """The server compares names exactly, so APP1 sends a client to itself."""
    leader = leader.upper() if node == 'app1' else leader
    output = project.exits([0, 1, 2], 'logs', scenario(project, {'url': 'http://a:b@app1:3000/'},
                                                       f'leader={leader}'))
    again = re.findall(rf'{node} +\| GET / HTTP/1.1\|Host: {leader}.*', output)
    assert again and all(('Authorization' in line) == (node == 'app1') for line in again)


def test_a_login_is_masked(project):
    url = f'http://me:{SECRET}%21@app1:3000/'
    file = scenario(project, None, 'forgets=1', duration='5s', workload={
        'write': {'method': 'PUT', 'url': url + '$ID', 'body': '$ID'}, 'read': {'url': url},
        'clients': ['client'], 'commands': [{'on': 'client', 'run': {'url': url}, 'every': '1s'}]})
    texts = [project.passes('logs', file),
             project.fails('fuzz', file, '--runs', 20, '--fail-fast', '--shrink-time', 0)]
    finding, = project.glob('findings/*.yaml')
    texts.append(project.exits([1], 'run', finding, '--trace-dir', 'traces'))
    texts += [path.read_text(errors='replace') for directory in ('findings', 'traces')
              for path in (project.path / directory).rglob('*') if path.is_file()]
    assert 'Authorization: Basic ***' in texts[0] and len(texts) > 4
    assert not [text for text in texts if SECRET in text or basic(f'me:{SECRET}!') in text]


def test_a_variable_of_the_shell_gets_a_placeholder(project, monkeypatch):
    monkeypatch.setenv('TOKEN', SECRET)
    output = project.passes('new', '--write', f'PUT {URL}$ID $ID -H "Authorization: Bearer $TOKEN"',
                            '--read', f'GET {URL} -u me:${{TOKEN}}',
                            '--', *SERVER, 'host=127.0.0.1')
    assert '$TOKEN gets a placeholder' in output
    assert SECRET not in output + project.read('scenario.yaml')
    assert basic('me:placeholder')[::-1] in project.passes('logs', 'scenario.yaml')
    project.write('mine.yaml', {'include': 'scenario.yaml',
                                'cluster': {'groups': {'client': {'env': {'TOKEN': 'mine'}}}}})
    log = project.passes('logs', 'mine.yaml')
    assert 'Bearer ****|' in log and basic('me:mine')[::-1] in log


def test_a_shell_command_does_not_get_a_variable_silently(project, monkeypatch):
    monkeypatch.setenv('TOKEN', SECRET)
    assert "your shell's $TOKEN" in new(project, 'curl -f -H "A: $TOKEN" app/$ID')


def test_a_compose_file_gets_the_same_requests(project):
    project.write('c.json', json.dumps({'services': {'api': {'image': 'api'}}}))
    project.passes('new', '--compose', 'c.json', '--write', 'post api:80/ id=$ID A:$TOKEN',
                   '--read', 'api:80/')
    keys = written(project)
    assert keys['workload']['write'] == {'url': 'http://api:80/', 'headers': {'A': '$TOKEN'},
                                         'body': 'id=$ID'}
    assert keys['cluster']['groups']['client']['env'] == {'TOKEN': 'placeholder'}
