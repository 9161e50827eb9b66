# SPDX-License-Identifier: Apache-2.0
"""Which values are secrets, the forms in which they are masked, and what stays readable."""
import base64
import html
import json
import os
import re
import urllib.parse

import pytest
from test_secrets import unpacked

from build_directory import SYSTEM_PYTHON

VALUE = 'Zq81 p@ss/"w&\'é\U0001f511+7x'
SLEEP = ['sleep', '99']


def write(project, config, name='s.yaml', cluster=None, **keys):
    return project.write(name, {'version': 2, 'duration': '2s', 'cluster': {
        'process': 'command', 'nodes': 1, 'config': config, **(cluster or {})}} | keys)


def printed(project, lines, config=None, **keys):
    project.write('lines', ''.join(f'{line}\n' for line in lines))
    write(project, {'run': ['sh', '-c', 'cat lines; sleep 99']} | (config or {}), **keys)
    return re.findall(r'n1 \| (.*)', project.passes('logs', 's.yaml'))


def test_every_spelling_of_a_value_is_masked(project):
    forms = [VALUE, urllib.parse.quote(VALUE), urllib.parse.quote_plus(VALUE), html.escape(VALUE),
             json.dumps(VALUE)[1:-1], json.dumps(VALUE, ensure_ascii=False)[1:-1],
             json.dumps(VALUE)[1:-1].replace('/', '\\/'),
             ''.join(f'%{byte:02x}' for byte in VALUE.encode())]
    lines = printed(project, [f'<{form}>' for form in forms], {'env': {'DB_PASS': VALUE}})
    assert lines == [f"<{'*' * len(form.encode())}>" for form in forms]


@pytest.mark.parametrize('encode, spell', [
    (base64.b64encode, str), (base64.urlsafe_b64encode, str),
    (base64.b64encode, lambda text: urllib.parse.quote(text, safe='*'))])
def test_base64_shows_no_bit_of_a_value(project, encode, spell):
    value, lines, masked = 'é>>>???~~~Zq81?', [], []
    for before in b'user:', b'user:\xff', b'user:\xff\xff', b'user:\xff\xff\xff':
        for after in b'', b'\xff and more':
            text = encode(before + value.encode() + after).decode()
            begin, end = 8 * len(before) // 6, -(-8 * (len(before) + len(value.encode())) // 6)
            lines.append(spell(text))
            masked.append(spell(text[:begin] + '*' * len(spell(text[begin:end])) + text[end:]))
    assert printed(project, lines, {'env': {'DB_PASS': value}}) == masked


def test_logins_that_no_variable_has_are_masked(project):
    masked = ['to amqp://u:{}@q/x', '> Authorization: Bearer {}', 'authorization: {} sent',
              '{{"Authorization": "Basic {}", "a": 1}}', 'map[Authorization:[Token {}] A:[b]]',
              '{{"url": "pg:\\/\\/u:{}@db"}}', "{{'Proxy-Authorization': 'Bearer {}'}}",
              "('Authorization', 'Bearer {}')", "[(b'authorization', b'Basic {}'), (b'a', b'b')]",
              'HTTP_AUTHORIZATION=Bearer {} A=b', '{{"Authorization" => "Bearer {}"}}']
    cookies = ['Cookie: {}', '{{"cookie": "{}"}}', 'Set-Cookie: {}; Path=/']
    plain = ['authorization: denied for bob', 'cookie: missing', 'token=123456', 'at 10:20:30',
             'http://db:80/users/bob2024@example.org', 'http://db:80/k8scluster@v1',
             'http://db:5432/a@b', '{"a": "http://db:80", "b": "me@example.org"}',
             'http://[::1]/a@b', 'http://db:$PORT/a@b', 'pg://a:1,b:2/x?u=a@b', 'cookie, a=b',
             'ssh://git@host:org/a@v1', "['authorization', 'accept']", 'authorization=denied']
    lines = [line.format('Zq81abcd') for line in masked] + [x.format('s=Zq81ab') for x in cookies]
    assert printed(project, lines + plain) == [x.format('*' * 8) for x in masked + cookies] + plain


def test_a_password_may_begin_like_a_port_and_a_path(project):
    url = 'http://app:42/Xk9fQ2mZ7w@db/x'
    assert printed(project, [url]) == ['http://app:*************@db/x']
    assert printed(project, ['42/Xk9fQ2mZ7w'], {'env': {'DB': url}}) == ['*************']


def test_a_value_in_a_request_or_in_settings_is_no_name(project):
    env = {'API_TOKEN': 'correct-horse', 'PGPASSWORD': 'staple', 'DB': 'host=db password=staple'}
    request = {'url': 'http://n1/a?b=correct-horse&api_key=battery'}
    curl = ['true', '-H', 'X-Api-Key: firstword', '--token=secondword']
    words = ['correct-horse', 'staple', 'battery', 'firstword', 'secondword']
    lines = printed(project, words, {'env': env}, workload={'commands': [
        {'run': request, 'may_fail': True}, {'run': curl}]})
    assert lines[:5] == ['*' * len(word) for word in words]


def test_the_env_files_of_the_project_have_secrets(project):
    secret = {'.env': 'API_TOKEN=firstword', 'app/.env.local': 'PAY=sk_live_Zq81XwPlm44Tt # a',
              'app/api/.env.production': 'DB="pg://u:thirdword@db/x"',
              'app/.envrc': 'export HOOK=https://hooks.example/T1/9f3a1c77e0'}
    plain = ['eu-west-1', 'webshop', 'postgres', 'hooks.example']
    project.write('.git/HEAD', '')
    project.write('app/.env', 'A=hunter22\nB=eu-west-1\nDB_USER=webshop\nDB_PASSWORD=webshop\n'
                              'PGPASSWORD=postgres\nC=correct-horse-battery\n')
    for name, text in secret.items():
        project.write(name, text)
    (project.path / 'app/.env.d').mkdir()
    os.mkfifo(project.path / 'app/.env.pipe')
    words = ['firstword', 'sk_live_Zq81XwPlm44Tt', 'thirdword', '9f3a1c77e0', 'hunter22',
             'correct-horse-battery']
    project.write('app/lines', '\n'.join(words + plain) + '\n')
    assert printed(project, [], {'directory': 'app'}) == ['*' * len(x) for x in words] + plain


def test_an_env_file_is_also_read_as_a_shell_does_and_in_its_comments(project):
    project.write('app/.env', '\n'.join([
        r"A_PASSWORD='it'\''sbadger'", """export B_PASSWORD='don'"'"'ttellanyone' # c""",
        r'C_PASSWORD=back\ slashsecret', 'DBPASS=joinedlemur', '#OLD_PASSWORD=commentedyak',
        '# export OLD_TOKEN = "former otter"', 'BYPASS=plainword', '# see the handbook']))
    words = ["it'sbadger", "don'ttellanyone", 'back slashsecret', 'joinedlemur', 'commentedyak',
             'former otter']
    plain = ['plainword', 'see the handbook']
    project.write('app/lines', '\n'.join(words + plain) + '\n')
    assert printed(project, [], {'directory': 'app'}) == ['*' * len(x) for x in words] + plain


def test_the_address_of_a_webhook_is_a_credential(project):
    names = ['SLACK_WEBHOOK', 'WEBHOOK_URL', 'alertWebHookUri', 'WEBHOOK_OPS', 'TEAMSWEBHOOK']
    urls = [f'https://hooks.example.com/services/TABC/{word}'
            for word in ('badger', 'lemur', 'otter', 'weasel', 'marmot')]
    plain = {'WEBHOOK_HOST': 'hooks.example.com', 'DOCS_URL': 'https://example.com/manual'}
    project.write('app/.env', ''.join(f'{name}={value}\n'
                                      for name, value in [*zip(names, urls), *plain.items()]))
    words = [*urls, '/services/TABC/badger']
    project.write('app/lines', '\n'.join([*words, *plain.values()]) + '\n')
    assert printed(project, [], {'directory': 'app'}) == [
        *('*' * len(x) for x in words), *plain.values()]


def test_lists_colors_and_slashes_do_not_hide_a_login(project):
    lines = printed(project, [
        '{"set-cookie":["a=1; Path=/","b=Zq81"],"c":"kept"}', 'Set-Cookie:[a=1 b=Zq81] kept',
        '\x1b[1mAuthorization\x1b[0m: Bearer Zq81 kept', 'pg://u:a/b/Zq81@db/kept@x',
        "\x1b[32m'cookie'\x1b[39m: [ \x1b[32m'a=1'\x1b[39m, \x1b[32m'b=Zq81'\x1b[39m ] kept",
        '\x1b[3mauthorization\x1b[0m\x1b[2m=\x1b[0mBearer \x1b[1;31mZq81\x1b[0m kept'])
    assert lines[0] == '{"set-cookie":["' + '*' * 20 + '"],"c":"kept"}'
    assert ['kept' in line and 'Zq81' not in line for line in lines] == [True] * 6


def test_xml_and_yaml_templates_have_secrets(project):
    files = {'/a.xml': {'text': '<password>Zq81a</password><port>kept1a</port>\n'
                                '<a:Token b="c">\n Zq81&amp;b\n</a:Token>\n'
                                '<secret><![CDATA[Zq81c]]></secret>\n'},
             '/a.yml': {'text': 'a:\n- password: |\n    Zq81d\n\n    Zq81e\n  user: kept1b\n'
                                'token: >-\r\n  Zq81f\r\n'}}
    secret = ['Zq81a', 'Zq81&b', 'Zq81c', 'Zq81d', 'Zq81e', 'Zq81f', 'Zq/81g']
    config = {'files': files, 'env': {'DB': 'postgres://u:Zq/81g@db/x'}}
    assert printed(project, secret + ['kept1a', 'kept1b'], config) == [
        *('*' * len(value) for value in secret), 'kept1a', 'kept1b']


def test_a_list_of_cookies_may_take_several_lines(project):
    lines = printed(project, ["  'set-cookie': [", "    'a=Zq81; Path=/',", "    'b=Zq81'", '  ],',
                              "  a: 'kept'", 'cookie: [', 'kept', ' kept',
                              'pg://u:8080/Zq81@db/kept'])
    assert len(lines) == 9 and 'Zq81' not in ''.join(lines) and ''.join(lines).count('kept') == 4


def test_a_setting_may_be_a_pair_of_name_and_value(project):
    text = """<property name="password" value="Zq81a"/><property name="port" value="kept1a"/>
        <entry key="db.password">Zq81b</entry> {"name": "API_TOKEN", "value": "Zq81c"}
        - name: DB_PASSWORD
          value: Zq81d
        """
    assert printed(project, [f'Zq81{c}' for c in 'abcd'] + ['kept1a'],
                   {'files': {'/a': {'text': text}}}) == ['*****'] * 4 + ['kept1a']


@pytest.mark.parametrize('change', ['env.TOKEN=[Zq81aaaa', 'tokn=Zq81aaaa', 'env.TOKEN=a1,Zq81',
                                    'env.TOKEN=Zq81aaaa,x', 'redis.password=Zq81aaaa'])
def test_an_invalid_change_does_not_show_its_secret(project, change):
    write(project, {'run': SLEEP})
    project.write('core.yaml', {'version': 2, 'duration': '2s'})
    for file in 's.yaml', 'core.yaml':
        output = project.exits([65], 'run', file, '--with', change, '--json', 'r', '--junit', 'x')
        assert 'Zq81' not in output + project.read('r') + project.read('x')


def test_names_and_throwaway_values(project):
    secret = {'PGPASSWORD': 'correcthorse', 'authToken': 'Zq81a', 'API_KEY_PROD': 'Zq81bbbb',
              'SIGNING_KEY': 'Zq81cccc', 'INDIRECT': 'Zq81dddd'}
    plain = {'POSTGRES_PASSWORD': 'postgres', 'DB_USER': 'webshop', 'DB_PASSWORD': 'webshop',
             'LOCK_KEY': 'jobs:lock1', 'TOKEN_TTL': '3600000', 'TLS_KEY': '/etc/a1.pem',
             'QUEUE': 'orders2024', 'PIN': '123456'}
    env = secret | plain | {'TOKEN': '$(INDIRECT)'}
    assert printed(project, [*secret.values(), *plain.values(), 'stated'], {'env': env},
                   cluster={'secrets': ['stated']}) == [
        *('*' * len(value) for value in secret.values()), *plain.values(), '******']


def test_commands_and_templates_have_secrets(project):
    files = {'/etc/a.conf': {'text': 'port = 123456\npassword = Zq81a\nrequirepass Zq81b\n'},
             '/run/secrets/db': {'text': 'Zq81c\n'},
             '/k.pem': {'text': '-----BEGIN PRIVATE KEY-----\nZq81d\n-----END PRIVATE KEY-----\n'}}
    run = ['sh', '-c', 'cat lines; sleep 99', '--token', 'Zq81e', '--api-key=Zq81f',
           '-u', 'u:Zq81g', 'u:Zq81h@tcp(db)/x']
    assert printed(project, [f'Zq81{c}' for c in 'abcdefgh'] + ['123456'],
                   {'run': run, 'files': files}) == ['*****'] * 8 + ['123456']


@pytest.mark.parametrize('size', [1, 7, 150])
def test_a_secret_in_several_packets_is_masked(project, size):
    token = 'Zq81' + ''.join(f'{i}x' for i in range(150))
    project.write('peer.pl', r'''use Socket; socket $s, PF_INET, SOCK_STREAM, 0;
        if ($ENV{MUSTER_NODE} eq "n1") {
            bind $s, sockaddr_in(80, INADDR_ANY); listen $s, 1; accept $c, $s; 1 while <$c> }
        select undef, undef, undef, .1; connect $s, sockaddr_in(80, inet_aton("n1")) or die;
        $other = reverse $ENV{TOKEN};
        $all = "GET /kept\r\nCookie: a=$other\r\nHost: n1\r\n\r\n<$ENV{TOKEN}>";
        for ($all =~ /.{1,$ARGV[0]}/gs) {
            syswrite $s, $_; select undef, undef, undef, .005 }
        sleep 99''')
    write(project, {'run': ['perl', 'peer.pl', str(size)], 'env': {'TOKEN': token}},
          cluster={'nodes': 2}, duration='9s')
    project.passes('run', 's.yaml', '--seed', 1, '--trace-dir', 't')
    project.passes('export', 't/s-1.jsonl', '-o', 'full.jsonl')
    records = [json.loads(line) for line in project.read('full.jsonl').splitlines()]
    sent = ''.join(r['data'] for r in records if 'net.sent' in r.values())
    assert re.search(r'GET /kept\r\nCookie: ?\*+\r\nHost: n1\r\n\r\n<(Zq8|Zq|Z|)\*+>$', sent)


def test_a_secret_across_the_parts_of_a_long_line_is_masked(project):
    output = ''.join(printed(project, ['.' * (32768 - 6) + 'Zq81aaaabbbb'],
                             {'env': {'TOKEN': 'Zq81aaaabbbb'}}))
    assert 'Zq81' not in output and 'abbbb' not in output and output.endswith('******')


BAD_REPLY = ('use IO::Socket; $s = IO::Socket::INET->new(LocalPort => 80, Listen => 9); '
             'while ($c = $s->accept) { sysread $c, $_, 999; '
             'print $c "HTTP/1.0 500 X\\r\\n\\r\\n", "-" x 88, $ENV{TOKEN}; close $c }')


@pytest.mark.parametrize('program, keys, message', [
    ('print "-" x 28, $ENV{TOKEN}, "x" x 9e6; sleep 9', {}, 'more than 8 MiB'),
    (BAD_REPLY, {'workload': {'commands': [{'run': {'url': 'http://n1/'}, 'on': 'n1'}]}},
     'HTTP status 500')],
    ids=['long line', 'reply'])
def test_a_secret_that_a_message_cuts_short_is_masked(project, program, keys, message):
    write(project, {'run': ['perl', '-e', program], 'events': {'e': 'no'},
                    'env': {'TOKEN': 'Zq81aaaabbbbccccdddd'}}, **keys)
    output = project.exits((0, 1, 2), 'run', 's.yaml', '--logs')
    assert message in output and '---****' in output and 'Zq81' not in output


def test_a_trace_omits_only_the_files_with_secrets(project):
    write(project, {'run': SLEEP}, 'base.yaml', description='kept as it is')
    project.write('old.yaml', 'include: base.yaml\nenv: {UNUSED_TOKEN: Zq81aaaa}\n')
    project.write('s.yaml', 'include: old.yaml\nenv: {UNUSED_TOKEN: Zq81bbbb}\n')
    project.passes('run', 's.yaml', '--seed', 1, '--trace-dir', 't')
    trace, = project.glob('t/*.jsonl')
    assert 'Zq81' not in trace.read_text() and 'kept as it is' in trace.read_text()
    project.passes('replay', trace)
    (project.path / 'old.yaml').unlink()
    assert "cannot read 'old.yaml'" in project.exits([74], 'replay', trace)


@pytest.mark.parametrize('version, change', [('0.10.0', None), ('0.9.0', 'env.TOKEN=Zq81aaaa')])
def test_a_trace_from_before_masking_is_masked_when_it_is_read(project, version, change):
    config = {'run': ['sh', '-c', 'echo got $TOKEN; exit 1'], 'env': {'TOKEN': 'Zq81aaaa'}}
    write(project, config)
    project.fails('run', 's.yaml', '--seed', 1, '--trace-dir', 't')
    first, rest = project.read('t/s-1.jsonl').split('\n', 1)
    sources = {'s.yaml': project.read('s.yaml'), '--at s.yaml': 's.yaml'}
    if change:
        sources |= {f'--with {change}': 'env: {TOKEN: Zq81aaaa}', f'--at --with {change}': './'}
    header = json.loads(first) | {'version': version, 'sources': sources}
    rest = rest.replace('*' * 8, 'Zq81aaaa')
    project.write('old.jsonl', json.dumps(header) + '\n' + rest)
    (project.path / 's.yaml').unlink()
    texts = [project.passes('replay', 'old.jsonl'), project.passes('logs', 'old.jsonl')]
    assert 'identical' in texts[0] and 'got ********' in texts[1]
    assert texts[1].count('digest does not match') == 1
    for command, file in ('report', 'r.html'), ('export', 'e.jsonl'):
        texts += [project.passes(command, 'old.jsonl', '-o', file),
                  unpacked(project.read(file).encode()).decode()]
        assert 'got ********' in texts[-1]
    assert not [text for text in texts if 'Zq81' in text]


def test_the_files_of_a_model_stay_out_as_well(project):
    project.write('d.yaml', 'lease_ttl: 3s\nheartbeat_every: 1s\nredis: {password: Zq81aaaa}\n')
    project.write('s.yaml', {'version': 2, 'duration': '9s', 'env': {'API_TOKEN': 'Zq81bbbb'},
                             'cluster': {'nodes': 3, 'config': {'include': 'd.yaml'}}})
    output = project.passes('run', 's.yaml', '--seed', 1, '--trace-dir', 'out')
    output += project.passes('replay', 'out/s-1.jsonl')
    output += project.passes('fuzz', 's.yaml', '--runs', 20, '--corpus', 'out')
    assert 'Zq81' not in output + ''.join(map(project.read, project.glob('out/*.*')))
    assert project.glob('out/*.yaml')


def test_failures_that_differ_only_in_a_secret_stay_apart(project):
    messages = set()
    for name in 'A_TOKEN', 'B_TOKEN':
        write(project, {'run': ['sh', '-c', f'echo refused ${name}; exit 1'],
                        'env': {'A_TOKEN': 'Zq81aaaa', 'B_TOKEN': 'Zq81bbbb'}})
        messages.add(re.search(r'last line: refused (\S+)', project.fails('run', 's.yaml'))[1][:8])
    assert messages == {'********', '*******#'}


def test_a_secret_is_passed_in_a_file_and_not_on_the_command_line(project):
    script = '[ -e /ran ] && echo $TOKEN && exit 1; >/ran; sync; sleep 99'
    write(project, {'run': ['sh', '-c', script], 'env': {'TOKEN': 'placeholder'}},
          fuzz={'faults': ['crash']})
    texts = [project.exits([65], 'run', 's.yaml', '--with', 'env.TOKEN=Zq81aaaa', '--github',
                           '--junit', 'out/r.xml', '--json', 'out/r.json', '--html', 'out/r.html')]
    assert '--with FILE' in texts[0]
    project.write('mine.yaml', 'env: {TOKEN: Zq81aaaa}')
    texts += [project.fails('fuzz', 's.yaml', '--with', 'mine.yaml', '-j1', '--runs', 9,
                            '--fail-fast', '--shrink-time', 0)]
    finding, = project.glob('findings/*.yaml')
    assert "in mine.yaml was left out" in project.exits([65], 'run', finding)
    texts += [project.fails('run', finding, '--with', 'mine.yaml')]
    assert '********' in texts[-1]
    texts += [path.read_text() for path in project.glob('findings/*.*') + project.glob('out/*')]
    assert not [text for text in texts if 'Zq81' in text]


def test_the_variables_that_a_test_inherits_are_masked(project, monkeypatch):
    monkeypatch.setenv('DEPLOY_TOKEN', 'Zq81aaaa')
    monkeypatch.setenv('BROKER', 'amqp://u:Zq81bbbb@q')
    output = project.exits([1], 'test', '--junit', 'r.xml', '--', 'sh', '-c',
                           'echo got $0 ${BROKER#*u:}; exit 1', 'Zq81aaaa')
    assert 'got ******** ********@q' in output and 'Zq81' not in output + project.read('r.xml')


@pytest.mark.ci
def test_the_finding_of_a_test_takes_a_credential_from_the_shell(project, monkeypatch):
    monkeypatch.setenv('DEPLOY_TOKEN', 'Zq81aaaa')
    project.write('racy.py', '''import sys, threading, time
done = []
def work():
    done.append(1)
threading.Thread(target=work).start()
time.sleep(.001)
sys.exit(0 if done else sys.argv[1])
''')
    output = project.exits([1], 'test', '--', SYSTEM_PYTHON, 'racy.py', 'Zq81aaaa')
    finding, = project.glob('findings/*.yaml')
    assert '$(DEPLOY_TOKEN)' in finding.read_text()
    output += project.fails('run', finding)
    assert 'last line: ********' in output
    assert 'Zq81' not in output + ''.join(map(project.read, project.glob('findings/*.*')))
