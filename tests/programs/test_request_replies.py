# SPDX-License-Identifier: Apache-2.0
"""What an HTTP request makes of its reply: redirects, `reply`, and broken responses."""
import os
import re
import shutil
import subprocess

import pytest

from build_directory import ROOT

pytestmark = pytest.mark.ci

FORM = 'http://app:3000/a/form'
OK = 'HTTP/1.1 200 OK\r\n\r\n'
CHUNKED = 'HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n'
LOCATIONS = {'list': '/a/list', './list': '/a/list', '../b/list': '/b/list', '.': '/a/',
             '?page=2': '/a/form?page=2', '/a/../list#top': '/list', '//app:3000/list': '/list',
             'HTTP://app:3000': '/', 'my list \t': '/a/my%20list',
             '/list?' + 'x' * 900: '/list?' + 'x' * 900}


def redirect(location, status=302):
    return f'HTTP/1.1 {status} X\r\nLocation: {location}\r\n\r\n'


def scenario(project, workload, form, page=OK + 'fine', groups=None, **keys):
    shutil.copy(ROOT / 'tests/programs/scripted_server.pl', project.path)
    (project.path / 'form').write_bytes(form.encode())
    (project.path / 'page').write_bytes(page.encode())
    app = {'run': ['perl', 'scripted_server.pl'], 'ready': {'output': 'listening'}}
    groups = {'app': app, 'client': {'idle': True, 'after': ['app']}} | (groups or {})
    return project.write('s.yaml', {'version': 2, 'duration': '2s', 'workload': workload,
                                    'cluster': {'process': 'command', 'groups': groups}} | keys)


def command(run=None, **request):
    return {'commands': [{'on': 'client', 'run': run or {'url': FORM} | request, 'concurrency': 1,
                          'every': '500ms', 'timeout': '1s'}]}


def requests(project, file, *codes):
    return re.findall(r'app +\| (\w+ /.*)', project.exits(codes or [0], 'logs', file))


def failure(project, file):
    return ' '.join(project.fails('run', file, '--strict').split())


def once(project, form, page=OK + 'fine', **request):
    """A write, whose failure ends the run without a long wait."""
    load = {'write': {'url': FORM, 'body': '$ID'} | request, 'read': {'url': 'http://app:3000/'},
            'clients': ['client']}
    return scenario(project, load, form, page)


# ---- redirects ----

@pytest.mark.parametrize('location', LOCATIONS, ids=lambda text: text[:20])
def test_a_location_is_resolved_against_the_url(project, location):
    file = scenario(project, command(), redirect(location))
    project.passes('run', file, '--strict')
    assert requests(project, file)[1].startswith(f'GET {LOCATIONS[location]} HTTP/1.1|')


@pytest.mark.parametrize('location', LOCATIONS, ids=lambda text: text[:20])
def test_curl_resolves_it_likewise(project, location):
    file = scenario(project, command(['curl', '-fsL', FORM]), redirect(location), duration='1s')
    assert requests(project, file)[1].startswith(f'GET {LOCATIONS[location]} HTTP/1.1|')


@pytest.mark.parametrize('method, status, sent', [
    ('HEAD', 301, 'HEAD'), ('HEAD', 302, 'HEAD'), ('HEAD', 303, 'HEAD'), ('GET', 301, 'GET'),
    ('DELETE', 303, 'GET'), ('DELETE', 308, 'DELETE')])
def test_the_method_after_a_redirect(project, method, status, sent):
    file = scenario(project, command(method=method), redirect('list', status))
    assert requests(project, file)[1].startswith(f'{sent} /a/list ')


@pytest.mark.parametrize('status, sent', [
    (303, 'GET /a/list HTTP/1.1|Host: app:3000|X: 1|Accept: */*|Connection: close||'),
    (307, 'POST /a/list HTTP/1.1|Host: app:3000|content-length: 3|X: 1|Accept: */*|'
          'Content-Type: application/x-www-form-urlencoded|Connection: close||a=1')])
def test_the_headers_of_a_body_go_with_it(project, status, sent):
    load = command(body='a=1', headers={'content-length': 3, 'X': 1})
    assert requests(project, scenario(project, load, redirect('list', status)))[1] == sent


def test_a_location_can_have_a_login(project):
    file = scenario(project, command(), redirect('//a:b@app:3000/list'))
    assert '|Authorization: Basic ****|' in requests(project, file)[1]


@pytest.mark.parametrize('host, node, follows', [('app2:3000', 'app2', True),
                                                 ('other:3000', 'other', False)])
def test_credentials_follow_a_redirect_only_within_their_service(project, host, node, follows):
    server = {'run': ['perl', 'scripted_server.pl'], 'ready': {'output': 'listening'}}
    names = 'Authorization', 'cookie', 'X-Api-Key', 'X-Custom', 'Plain'
    headers = dict.fromkeys(names, 'x') | {'X-Api-Key': 'Zq81aaaa', 'X-Custom': 'is Zq81aaaa'}
    load = command(url='http://app1:3000/a/form', headers=headers)
    file = scenario(project, load, redirect(f'//{host}/list', 307),
                    groups={'app': server | {'nodes': 2}, 'other': server})
    line = re.search(rf'{node} +\| GET /list.*', project.passes('logs', file))[0]
    assert [f'|{name}: ' in line for name in names] == [follows] * 4 + [True]


@pytest.mark.parametrize('form, error', [
    (redirect('list', 301), 'HTTP status 301'),
    (redirect(''), 'HTTP status 302'),
    (redirect('https://me:pw@app/'), "HTTP status 302 to 'https://app/': only plain HTTP"),
    (redirect('mailto:a@app'), 'only plain HTTP'),
    (redirect('//app:x/'), 'expected http://HOST:PORT/PATH'),
    (redirect('form', 307), 'sixth redirect'),
    (redirect('x' * 9000), 'longer than 8 kB'),
    (CHUNKED + '1\r\na0\r\n\r\n', 'a chunk lacks its line end'),
    (CHUNKED + '1\r\na\r\n\r\n0\r\n\r\n', 'a chunk lacks its size'),
    ('HTTP/1.1 2000 OK\r\n\r\n', 'not valid HTTP: HTTP/1.1 2000 OK')], ids=lambda text: text[-24:])
def test_what_acknowledges_no_write(project, form, error):
    output = failure(project, once(project, form))
    assert 'no write succeeded' in output and error in output


# ---- what is sent ----

@pytest.mark.parametrize('headers, sent', [
    ({'Content-Length': 3, 'Connection': 'keep-alive', 'Content-Type': 'a/b'},
     'Content-Length: 3|Connection: keep-alive|Content-Type: a/b|Accept: */*||a=1'),
    ({'Transfer-Encoding': 'chunked', 'Content-Type': 'a/b'},
     'Transfer-Encoding: chunked|Content-Type: a/b|Accept: */*|Connection: close||3|a=1|0||')])
def test_a_stated_header_is_sent_once(project, headers, sent):
    file = scenario(project, command(body='a=1', headers=headers), OK)
    assert requests(project, file)[0] == 'POST /a/form HTTP/1.1|Host: app:3000|' + sent


def test_each_request_of_a_command_has_a_new_id(project):
    load = command(url='http://app:3000/$ID', body='$ID', headers={'X': '$ID'}, reply='^/$ID$')
    file = scenario(project, load, OK, OK + '@', duration='3s',
                    timeline=[{'at': '1200ms', 'crash': 'client', 'for': '100ms'}])
    project.passes('run', file, '--strict', '--check-determinism')
    ids = [re.fullmatch(r'POST /(request\d+x) .*\|X: \1\|.*\|\1', line)[1]
           for line in requests(project, file)]
    assert len(set(ids)) == len(ids) > 3


def test_an_id_of_the_node_stays(project):
    file = scenario(project, command(url='http://app:3000/$ID'), OK,
                    groups={'client': {'idle': True, 'after': ['app'], 'env': {'ID': 'mine'}}})
    assert requests(project, file)[0].startswith('GET /mine ')


@pytest.mark.parametrize('env, has_warning', [({}, True), ({'KEY': 'k'}, False)])
def test_a_key_that_is_sent_as_text_gets_a_warning(project, env, has_warning):
    file = scenario(project, command(url='http://app:3000/$KEY'), OK,
                    groups={'client': {'idle': True, 'after': ['app'], 'env': env}})
    assert ('sends $KEY as text' in project.exits([2 * has_warning], 'run', file, '--strict')
            ) == has_warning


@pytest.mark.parametrize('host, reaches', [('localhost', True), ('127.0.0.1', False)])
def test_localhost_is_also_ipv6(project, host, reaches):
    file = scenario(project, command(url=f'http://{host}:3000/'), OK, recovery=False, groups={
        'app': {'run': ['perl', 'scripted_server.pl', '::1'], 'ready': {'output': 'listening'}},
        'client': {'idle': True, 'after': ['app'], 'network': 'app'}})
    assert bool(requests(project, file, 0, 1, 2)) == reaches


# ---- `reply` ----

@pytest.mark.parametrize('body, reply', [('{\n  "ok": true\n}\n', '"ok": ?true'), ('', '^$'),
                                         ('saved\r\n', '^saved$'), ('app', '$${MUSTER_NODE}|app')])
def test_a_reply_that_matches_succeeds(project, body, reply):
    project.passes('run', scenario(project, command(reply=reply), OK + body), '--strict')


@pytest.mark.parametrize('form, reply, error', [
    (OK + '{\n  "ok": false\n}\n', 'true', 'it is HTTP status 200: { "ok": false }'),
    (OK + 'a\n', '^$', 'it is HTTP status 200: a'),
    (OK, 'saved', 'it is HTTP status 200 without a body'),
    (redirect('/sorry'), 'saved',
     "it is HTTP status 302 to 'http://app:3000/sorry', then HTTP status 200: fine")])
def test_another_reply_fails(project, form, reply, error):
    assert f"the reply lacks '{reply}'; {error}" in failure(project,
                                                            once(project, form, reply=reply))


def test_a_command_that_only_gets_an_error_page_fails(project):
    file = scenario(project, command(reply='saved'), OK + 'try again')
    assert "the reply lacks 'saved'" in failure(project, file)


@pytest.mark.parametrize('reply, message', [('(', 'not a valid reg'), ('a\nb', 'within one line'),
                                            ({'ok': True}, 'expected')])
def test_a_bad_reply_is_rejected(project, reply, message):
    for load in command(reply=reply), {'write': {'url': FORM, 'reply': reply},
                                       'read': {'url': FORM}, 'clients': ['client']}:
        assert message in project.exits([65], 'lint', scenario(project, load, OK))


def test_a_variable_can_make_a_reply_bad(project):
    file = scenario(project, command(reply='$OPEN'), OK,
                    groups={'client': {'idle': True, 'after': ['app'], 'env': {'OPEN': '('}}})
    assert "the `reply` '$OPEN' is not a valid" in failure(project, file)


APP = r'''
    use IO::Socket;
    my $listener = IO::Socket::INET->new(LocalPort => 3000, Listen => 9);
    print "listening\n";
    STDOUT->flush;
    while (my $peer = $listener->accept) {
        my ($path) = do { local $/ = "\r\n\r\n"; <$peer> } =~ m{ /(\S*)};
        my $is_refused = $path =~ /^item/ && !IO::Socket::INET->new('db:3000');
        push @items, $path if !$is_refused;
        print $peer $is_refused ? "HTTP/1.1 302 X\r\nLocation: sorry\r\n\r\n"
            : "HTTP/1.1 200 OK\r\n\r\n" . ($path eq 'sorry' ? "Please\ntry again" : "saved @items");
    }'''


@pytest.mark.parametrize('reply', [{}, {'reply': 'saved'}])
def test_an_error_page_acknowledges_a_write_unless_reply_says_otherwise(project, reply):
    project.write('app.pl', APP)
    load = {'write': {'method': 'POST', 'url': 'http://app:3000/$ID'} | reply,
            'read': {'url': 'http://app:3000/'}, 'clients': ['client']}
    file = scenario(project, load, OK, duration='5s', groups={
        'db': {'run': ['perl', 'scripted_server.pl'], 'ready': {'output': 'listening'}},
        'app': {'run': ['perl', 'app.pl'], 'ready': {'output': 'listening'}, 'after': ['db']}},
        timeline=[{'at': '1s', 'crash': 'db', 'disk': 'cached', 'for': '1500ms'}])
    output = ' '.join(project.exits([0 if reply else 1], 'run', file, '--strict').split())
    if not reply:
        item = re.search(r'such as "(\w+)"', output)[1]
        assert re.search(rf"{item} was acknowledged at \S+ s by HTTP status 302 to "
                         "'http://app:3000/sorry', then HTTP status 200: Please try again; if that "
                         'means an error, give `write` a `reply`', output)


# ---- memory ----

def test_responses_do_not_stay_in_memory(project):
    def peak_mib(seconds):
        file = scenario(project, command(), OK + ('a' * 4095 + '\n') * 256, duration=f'{seconds}s')
        no_quarantine = os.environ.get('ASAN_OPTIONS', '') + ':quarantine_size_mb=1'
        run = subprocess.Popen([project.program, 'run', '-q', '-j1', file],
                               env=os.environ | {'ASAN_OPTIONS': no_quarantine})
        _, status, usage = os.wait4(run.pid, 0)
        run.returncode = status
        assert status == 0
        return usage.ru_maxrss // 1024

    assert peak_mib(40) < peak_mib(5) + 30
