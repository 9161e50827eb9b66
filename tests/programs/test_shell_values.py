# SPDX-License-Identifier: Apache-2.0
"""`muster new` copies only harmless values from the shell, for a daemon and for Compose alike."""
import json
import os

import pytest
import yaml

from build_directory import built

pytestmark = pytest.mark.ci

CREDENTIALS = {
    'DB_PASS': 'Zq81aaaa', 'ROUTING': 'Zq81', 'MOTTO': 'zqcorrect zqhorse', 'PIN': '4821',
    'ACCOUNT': '482148214821', 'CVV': '482', 'WEBHOOK_URL': 'https://chat.example/hook/Zq81dddd',
    'LOCAL_HOOK': 'http://localhost:8080/Zq81eeee', 'SIGNER': '/Zq81ffff/b+c=',
    'DB_PORT_TOO': '48219', 'READ_TIMEOUT': 'Zq81gggg', 'DSN': 'pg://Zq81hhhh:Zq81iiii@db/x',
    'term': 'Zq81kkkk'}
HARMLESS = {
    'WAIT': '7', 'DB_PORT': '5432', 'GRACE': '1m30s', 'HEAP': '512mb', 'RATIO': '0.75',
    'VERBOSE': 'True', 'LEVEL': 'debug', 'TOOL': '/bin/sh', 'PEER': 'north:7000,10.1.2.3:7000',
    'PROBE': 'http://localhost:8080/health', 'TZ': 'Europe/Oslo'}


def export(monkeypatch, variables):
    for name, value in variables.items():
        monkeypatch.setenv(name, value)


def load(project):
    text = project.read('scenario.yaml')
    assert 'zq' not in text.lower() and '482' not in text
    assert 'warning:' not in project.passes('lint', 'scenario.yaml')
    return yaml.load(text, yaml.BaseLoader)


def check_rule(output, scenario, env):
    assert {name: env[name] for name in HARMLESS} == HARMLESS
    assert all('${' in env[name] for name in CREDENTIALS)
    assert all(f'{name} gets a placeholder' in output for name in scenario['env'])
    assert 'include: scenario.yaml, env: {' in output and 'zq' not in output.lower()


def new_daemon(project, monkeypatch, **keys):
    monkeypatch.setenv('PATH', os.path.dirname(built('tools/musterd')), prepend=':')
    project.write('d.yaml', {'node': 'north', 'members': ['north'], 'state': 'state',
                             'lease_ttl': '3s', 'heartbeat_every': '1s'} | keys)
    return project.passes('new', '--daemon', 'd.yaml')


@pytest.mark.needs('musterd')
@pytest.mark.uninstrumented('b_sanitize')
class TestDaemon:
    def test_only_harmless_values_are_copied(self, project, monkeypatch):
        export(monkeypatch, CREDENTIALS | HARMLESS | {'SPARE': 'Zq81jjjj'})
        words = [f'${{{name}}}' for name in CREDENTIALS | HARMLESS] + ['${SPARE:none}']
        output = new_daemon(project, monkeypatch,
                            while_leading=['sh', '-c', 'echo "<$0>" | tr a-z A-Z; exec sleep 999',
                                           *words])
        scenario = load(project)
        check_rule(output, scenario, scenario['cluster']['groups']['daemon']['env'])
        assert set(scenario['env']) == set(CREDENTIALS) and 'warning' not in output
        project.write('mine.yaml', '{include: scenario.yaml, env: {DB_PASS: re$al$$(HOME)}}')
        assert '<RE$AL$(HOME)>' in project.passes('logs', 'mine.yaml', '--until', '10s')

    def test_members_and_settings_from_the_shell_still_work(self, project, monkeypatch):
        export(monkeypatch, {'FIRST': 'north', 'SECOND': 'south', 'LEASE': '3s',
                             'LISTEN': '127.0.0.1:7400', 'TOKEN': 'Zq81'})
        output = new_daemon(project, monkeypatch, members=['${FIRST}', '${SECOND}'],
                            authority='voters',
                            lease_ttl='${LEASE}', store={'host': 'x', 'password': '${TOKEN}'},
                            while_leading=['sh', '-c', 'exec sleep 999', '${LISTEN}'])
        scenario = load(project)
        assert scenario['cluster']['groups']['daemon']['nodes'] == ['north', 'south']
        assert list(scenario['env']) == ['TOKEN'] and 'warning' not in output

    def test_a_word_or_number_that_its_key_demands_is_copied(self, project, monkeypatch):
        settings = {'AUTH': 'voters', 'EXIT': 'restart', 'PPM': '500', 'TRIES': '100'}
        export(monkeypatch, settings | {'PIN': '4821'})
        output = new_daemon(project, monkeypatch, authority='${AUTH}', on_exit='${EXIT}',
                            max_clock_drift_ppm='${PPM}',
                            health={'command': ['true'], 'failure_threshold': '${TRIES}'},
                            while_leading=['sh', '-c', 'exec sleep 999', '${PIN}'])
        env = load(project)['cluster']['groups']['daemon']['env']
        assert env == settings | {'PIN': '${PIN}'} and 'warning' not in output


def new_compose(project, monkeypatch, written, normalized):
    """`written` is the service in the Compose file, or None to pass only the JSON."""
    def document(service):
        others = {name: {'image': 'base'} for name in ('db', 'north')}
        return {'services': {'app': {'image': 'base'} | service} | others}

    project.write('c.json', json.dumps(document(normalized)))
    project.write('compose.yaml', yaml.dump(document(written or {})))
    project.write('bin/docker', '#!/bin/sh\ncat c.json\n')
    (project.path / 'bin/docker').chmod(0o755)
    monkeypatch.setenv('PATH', str(project.path / 'bin'), prepend=':')
    output = project.passes('new', '--compose', 'compose.yaml' if written else 'c.json')
    scenario = load(project)
    return output, scenario, scenario['cluster']['groups']['app']


@pytest.mark.parametrize('origin', ['shell', 'passed on', '.env', 'env_file', 'shell and JSON',
                                    'JSON'])
def test_compose_has_the_same_rule(project, monkeypatch, origin):
    values = CREDENTIALS | HARMLESS
    written = {'passed on': {'environment': list(values)}, 'env_file': {'env_file': 'app.env'},
               'shell and JSON': None, 'JSON': None}.get(
        origin, {'environment': {name: f'${{{name}:-unset}}' for name in values}})
    if origin == '.env':
        project.write('.env', ''.join(f"{name}='{value}'\n" for name, value in values.items()))
    elif origin not in ('env_file', 'JSON'):
        export(monkeypatch, values)
    output, scenario, app = new_compose(project, monkeypatch, written, {'environment': values})
    check_rule(output, scenario, app['env'])
    assert scenario['env']['PIN'].isdigit() and app['env']['DSN'].endswith('@db/x')


def test_a_value_is_found_within_a_word_and_defaults_stay(project, monkeypatch):
    export(monkeypatch, {'PIN': '4821', 'WEB_PORT': '8080'})
    project.write('.env', 'NESTED=Zq81${PIN}Zq82\n')
    written = ['-a${PIN}x', 'port${WEB_PORT}', '${UNSET_HERE:-fallback}', '${NESTED}']
    app = new_compose(project, monkeypatch, {'command': written},
                      {'command': ['-a4821x', 'port8080', 'fallback', 'Zq814821Zq82']})[2]
    assert app['args'] == ['-a${PIN}x', 'port8080', 'fallback', '${VALUE}']


def test_a_client_and_its_server_share_a_placeholder(project, monkeypatch):
    env = {'DB_PASS': 'Zq81aaaa', 'URL': 'pg://u:Zq81aaaa@db:5432/x?sslmode=disable&key=Zq81b'}
    app = new_compose(project, monkeypatch, {'env_file': 'app.env'}, {'environment': env})[2]
    assert app['env']['URL'] == 'pg://u:${DB_PASS}@db:5432/x?sslmode=disable&key=${URL_KEY}'


def test_a_path_stays_within_its_volume(project, monkeypatch):
    volumes = {'volumes': [{'type': 'volume', 'source': 'v', 'target': '/srv/data'}]}
    app = new_compose(project, monkeypatch, volumes | {'env_file': 'app.env'},
                      volumes | {'environment': {'PGDATA': '/srv/data/Zq81'}})[2]
    assert app['env'] == {'PGDATA': '/srv/data/${PGDATA_SUBPATH}'}


def test_a_value_that_a_name_needs_is_copied_and_named(project, monkeypatch):
    export(monkeypatch, {'TAG': 'nightly-7'})
    output, _, app = new_compose(
        project, monkeypatch, {'image': 'base:${TAG}', 'environment': ['TAG']},
        {'image': 'base:nightly-7', 'environment': {'TAG': 'nightly-7'}})
    assert app['env'] == {'TAG': 'nightly-7'} and 'The value of TAG is copied' in output


def test_an_extended_file_is_part_of_the_project_but_a_mounted_one_is_not(project, monkeypatch):
    project.write('base.yml', 'services:\n  b: {environment: {QUEUE: orders}}\n')
    project.write('conf.yml', 'token: Zq81aaaa\n')
    written = {'extends': {'file': 'base.yml', 'service': 'b'}, 'labels': ['conf.yml']}
    app = new_compose(project, monkeypatch, written,
                      {'environment': {'QUEUE': 'orders', 'OTHER': 'Zq81aaaa'}})[2]
    assert app['env'] == {'QUEUE': 'orders', 'OTHER': '${OTHER}'}


def test_json_alone_replaces_settings_and_says_how_to_keep_them(project, monkeypatch):
    env = {'QUEUE': 'orders', 'DB_PASS': 'Zq81aaaa', 'ALERTS': CREDENTIALS['WEBHOOK_URL']}
    export(monkeypatch, {'FIRST': '4821', 'SECOND': 'Zq81x'})
    output, _, app = new_compose(project, monkeypatch, None,
                                 {'environment': env, 'command': ['-a4821', 'Zq81x']})
    assert app['env']['QUEUE'] == '${QUEUE}' and 'pass the Compose file' in output


@pytest.mark.parametrize('has_file', [True, False])
def test_a_password_that_an_image_also_has_is_replaced(project, monkeypatch, has_file):
    export(monkeypatch, {'DB_PASSWORD': 'shop2024'})
    image = {'image': 'acme/shop2024-api'}
    output, _, app = new_compose(
        project, monkeypatch, has_file and image | {'environment': {'P': '${DB_PASSWORD}'}},
        image | {'environment': {'P': 'shop2024'}})
    assert app['env'] == {'P': '${DB_PASSWORD}'} and app['image'] == image['image']
    assert ('The value of DB_PASSWORD is copied' in output) != has_file


def test_an_ordinary_word_of_the_compose_file_is_copied_and_named(project, monkeypatch):
    export(monkeypatch, {'PW': 'postgres'})
    output, _, app = new_compose(project, monkeypatch, {'command': 'postgres ${PW}'},
                                 {'command': ['postgres', 'postgres']})
    assert app['args'] == ['postgres', 'postgres'] and 'The value of PW is copied' in output


@pytest.mark.parametrize('has_file', [True, False])
def test_a_variable_with_a_secret_in_its_name_is_dropped(project, monkeypatch, has_file):
    export(monkeypatch, {'TOKEN': 'Zq81a', 'BARE': 'Zq81b', 'LEFT': 'Zq81c', 'PADDED': 'Zq81d=='})
    written = ['TOKEN:${TOKEN}', '${BARE}', '${LEFT}=1', 'K:${PADDED}', 'KEPT=1']
    env = {'TOKEN:Zq81a': None, 'Zq81b': None, 'Zq81c': '1', 'K:Zq81d': '=', 'KEPT': '1'}
    output, _, app = new_compose(project, monkeypatch, has_file and {'environment': written},
                                 {'environment': env})
    assert app['env'] == {'KEPT': '1'} and 'zq' not in output.lower()
    assert all(f'has the value of {name};' in output for name in ('TOKEN', 'BARE', 'PADDED'))


@pytest.mark.parametrize('has_file', [True, False])
@pytest.mark.parametrize('value, words, expected', [
    ('Zq4"x"yzw', ['Zq4xyzw'], ['${V}']), ('Zq5\\yzw', ['Zq5yzw'], ['${V}']),
    ('Zq6', ['Zq6'], ['${V}']), ('Zq7;rest', ['Zq7'], ['${V}']),
    ('Zq2 a b', ['Zq2', 'a', 'b'], ['${V_WORD_1}', '${V_WORD_2}', '${V_WORD_3}']),
    ('--pass Zq81 -m 1gb', ['--pass', 'Zq81', '-m', '1gb'],
     ['--pass', '${V_WORD_2}', '-m', '1gb'])])
def test_a_value_is_found_after_compose_has_split_it(project, monkeypatch, has_file, value, words,
                                                     expected):
    export(monkeypatch, {'V': value})
    app = new_compose(project, monkeypatch, has_file and {'command': 'a --f=${V}'},
                      {'command': ['a', f'--f={words[0]}', *words[1:]]})[2]
    assert app['args'] == ['a', f'--f={expected[0]}', *expected[1:]]


def test_a_dollar_sign_does_not_escape_a_placeholder(project, monkeypatch):
    export(monkeypatch, {'V': 'Zq81'})
    app = new_compose(project, monkeypatch, {'command': ['$$$$${V}']},
                      {'command': ['$$$$Zq81']})[2]
    assert app['args'] == ['${DOLLAR:$}${DOLLAR:$}${V}']


def test_a_placeholder_has_the_name_of_the_users_variable(project, monkeypatch):
    url = 'pg://Zq81u:Zq81aaaa@db/x'
    export(monkeypatch, {'URL': url, 'DB_PASSWORD': 'Zq81aaaa'})
    output, _, app = new_compose(
        project, monkeypatch, {'environment': ['URL', 'P=${DB_PASSWORD}']},
        {'environment': {'URL': url, 'P': 'Zq81aaaa'}})
    assert app['env'] == {'URL': 'pg://${URL_USER}:${DB_PASSWORD}@db/x', 'P': '${DB_PASSWORD}'}
    assert 'URL_USER gets a placeholder under `env`; it is a part of URL.' in output
