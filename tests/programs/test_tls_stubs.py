# SPDX-License-Identifier: Apache-2.0
"""Stubs behind TLS: the names of their calls, a proxy's errors, and the dates of certificates."""
import re
import subprocess

import pytest

pytestmark = pytest.mark.ci

SERVER = '''import ssl, sys
from http.server import *
class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    def do_POST(self):
        size = int(self.headers["Content-Length"])
        assert len(self.rfile.read(size)) == size
        peer = self.connection.getpeercert()
        print("executed", self.path, peer and peer["subject"][0][0][1], flush=True)
        self.send_response(200)
        self.send_header("Content-Length", "2")
        self.end_headers()
        self.wfile.write(b"ok")
context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain("certs/psp.pem", "certs/psp.key")
exec(sys.argv[1])
server = HTTPServer(("", 443), Handler)
server.socket = context.wrap_socket(server.socket, server_side=True)
print("listening", flush=True)
server.serve_forever()'''
CLIENT = '''import http.client, ssl, sys, time
context, size = ssl.create_default_context(cafile="certs/ca.pem"), 5
exec(sys.argv[1])
connection = http.client.HTTPSConnection("psp", context=context)
for i in range(3):
    try:
        connection.request("POST", f"/charges/{i}", b"x" * size)
        response = connection.getresponse()
        print("got", response.status, len(response.read()), flush=True)
    except (OSError, http.client.HTTPException) as error:
        print("got", type(error).__name__, flush=True)
        connection.close()
    time.sleep(2)
time.sleep(99)'''
NODE_SERVER = '''const read = name => require("fs").readFileSync("certs/psp." + name);
require("https").createServer({key: read("key"), cert: read("pem")}, (request, response) => {
  request.resume().on("end", () => { console.log("executed", request.url); response.end("ok") });
}).listen(443, () => console.log("listening"))'''
NODE_CLIENT = '''for (let i = 0; i < 3; i++) {
  const response = await fetch("https://psp/charges/" + i, {method: "POST", body: "x"});
  console.log("got", response.status, (await response.text()).length);
  await new Promise(done => setTimeout(done, 2000));
}
setTimeout(() => {}, 99000)'''
GO = '''package main
import ("fmt"; "io"; "net"; "net/http"; "os"; "strings"; "time")
func main() {
    if os.Args[1] == "server" {
        listener, _ := net.Listen("tcp", ":443")
        fmt.Println("listening")
        handler := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
            fmt.Println("executed", r.URL.Path)
            w.Write([]byte("ok"))
        })
        panic(http.ServeTLS(listener, handler, "certs/psp.pem", "certs/psp.key"))
    }
    for i := range 3 {
        url := fmt.Sprint("https://psp/charges/", i)
        response, err := http.Post(url, "", strings.NewReader("x"))
        if err != nil { panic(err) }
        body, _ := io.ReadAll(response.Body)
        fmt.Println("got", response.StatusCode, len(body))
        time.Sleep(2 * time.Second)
    }
    time.Sleep(99 * time.Second)
}'''
MUTUAL = ('context.verify_mode = ssl.CERT_REQUIRED; context.load_verify_locations("certs/ca.pem")',
          'context.load_cert_chain("certs/shop.pem", "certs/shop.key")')
OLD = 'context.maximum_version = ssl.TLSVersion.TLSv1_2'


def certify(project, kind='ec -pkeyopt ec_paramgen_curve:P-256'):
    (project.path / 'certs').mkdir(exist_ok=True)
    for name in 'ca', 'psp', 'shop':
        signed = (f'-CA ca.pem -CAkey ca.key -addext subjectAltName=DNS:{name} '
                  '-addext basicConstraints=CA:false') * (name != 'ca')
        subprocess.run(f'openssl req -x509 -newkey {kind} -nodes -keyout {name}.key -days 365 '
                       f'-out {name}.pem -subj /CN={name} {signed}'.split(), check=True,
                       capture_output=True, cwd=project.path / 'certs')


def python(program, setting=''):
    return ['python3', '-S', '-c', program, setting]


def write(project, server, client, *faults, **keys):
    project.write('s.yaml', {
        'version': 2, 'seeds': 1, 'duration': '6s', 'timeline': list(faults), **keys,
        'cluster': {'process': 'command', 'groups': {
            'psp': {'run': server, 'ready': {'output': 'listening'}},
            'shop': {'run': client, 'after': ['psp'],
                     'env': {'NODE_EXTRA_CA_CERTS': 'certs/ca.pem',
                             'SSL_CERT_FILE': 'certs/ca.pem'}}}}})


def check_answer(project, server, client, status, *faults):
    """The second of three requests gets it."""
    write(project, server, client, {'at': '1900ms', 'answer': 'psp', 'error': status, 'for': '2s'},
          *faults)
    log = project.passes('logs', 's.yaml', '--network')
    assert re.findall(r'got (.*)', log) == ['200 2', f'{status} 0', '200 2']
    assert re.findall(r'executed /charges/(\d)', log) == list('012' if status == 504 else '02')
    assert log.count('[calls: POST /charges/*]') == 3 and 'warning' not in log
    return log


@pytest.mark.parametrize('status, server, client', [
    (429, '', ''), (503, '', 'size = 900000'), (504, '', 'size = 900000'), (503, OLD, ''),
    (504, '', OLD), (503, 'context.set_ecdh_curve("secp384r1")', ''),
    (503, '', 'context.set_ecdh_curve("secp384r1")')])
def test_answers(project, status, server, client):
    certify(project)
    check_answer(project, python(SERVER, server), python(CLIENT, client), status,
                 {'at': '0s', 'short_reads': 'all'})


@pytest.mark.parametrize('version', ['pass', OLD])
def test_the_server_sees_the_clients_certificate(project, version):
    certify(project, 'rsa:2048')
    log = check_answer(project, python(SERVER, f'{MUTUAL[0]}; {version}'),
                       python(CLIENT, MUTUAL[1]), 503)
    assert 'executed /charges/2 shop' in log


@pytest.mark.parametrize('status', [503, 504])
def test_node(project, status):
    certify(project)
    check_answer(project, ['node', '-e', NODE_SERVER],
                 ['node', '--input-type=module', '-e', NODE_CLIENT], status)


@pytest.mark.slow
def test_go_which_would_choose_http2(project):
    certify(project)
    project.write('main.go', GO)
    subprocess.run(['go', 'build', '-o', 'app', 'main.go'], cwd=project.path, check=True)
    for status in 429, 504:
        check_answer(project, ['./app', 'server'], ['./app', 'client'], status)


@pytest.mark.parametrize('server, client, error', [
    ('', 'context = ssl.create_default_context(cafile="certs/shop.pem")',
     'SSLCertVerificationError'),
    ('context.minimum_version = ssl.TLSVersion.TLSv1_3', OLD, 'SSLError'),
    (OLD, 'context.minimum_version = ssl.TLSVersion.TLSv1_3', 'SSLError'),
    (MUTUAL[0], '', '(SSL|Connection|Broken|Remote).*')])
def test_a_handshake_that_would_fail_still_does(project, server, client, error):
    certify(project)
    write(project, python(SERVER, server), python(CLIENT, client), decrypt=['psp'])
    log = project.passes('logs', 's.yaml')
    assert len(re.findall(f'got {error}', log)) == 3 and 'executed' not in log


@pytest.mark.parametrize('calls, nth, reply, executed', [
    ('POST /charges/*', 2, 'lost', '012'), ('POST /charges/*', 2, 'half_closed', '012'),
    ('POST /charges/*', 2, 'unsent', '02'), ('POST /charges/*', 2, 'half_sent', '02'),
    ('64-127 bytes', 2, 'lost', '012')])  # the name in 0.10.0
def test_reply_faults(project, calls, nth, reply, executed):
    certify(project)
    write(project, python(SERVER), python(CLIENT, 'size = 0'),
          {'when': 'net.sent', 'of': 'shop', 'calls': calls, 'nth': nth, 'reset': 'shop',
           'reply': reply}, fuzz={'proxied': ['psp']})
    log = project.passes('logs', 's.yaml')
    assert [got == '200 2' for got in re.findall(r'got (.*)', log)] == [True, False, True]
    assert re.findall(r'executed /charges/(\d)', log) == list(executed)


def test_only_listed_nodes_are_decrypted(project):
    certify(project)
    write(project, python(SERVER), python(CLIENT), fuzz={'proxied': ['psp']}, decrypt=[])
    log = project.passes('logs', 's.yaml', '--network')
    assert log.count('got 200 2') == 3 and 'calls: POST' not in log
    write(project, python(SERVER), python(CLIENT), decrypt=['bank'])
    assert "'decrypt' lists nodes or groups" in project.exits([65], 'lint', 's.yaml')


def test_a_missing_key_gets_a_message(project):
    certify(project)
    (project.path / 'certs/shop.key').rename(project.path / 'certs/shop.secret')
    write(project, python(SERVER, MUTUAL[0]), python(CLIENT, MUTUAL[1].replace('key', 'secret')),
          decrypt=['psp'])
    assert "lacks the key of shop's" in ' '.join(project.fails('run', 's.yaml', '--strict').split())
    assert project.passes('logs', 's.yaml').count('got 200 2') == 2


@pytest.mark.slow
def test_runs_repeat_also_from_snapshots(project, monkeypatch):
    certify(project, 'rsa:2048')
    write(project, python(SERVER), python(CLIENT), fuzz={
        'proxied': ['psp'], 'faults': ['answer', 'reset'], 'from': '1s', 'length': '1s..2s'})
    project.passes('run', 's.yaml', '--check-determinism')
    monkeypatch.setenv('MUSTER_SNAPSHOTS', 'check')
    output = project.passes('fuzz', 's.yaml', '--runs', 6, '--strict', '-v')
    assert re.search(r'passed:.* proxy_errors', output)


@pytest.mark.slow
def test_the_stub_of_muster_new_passes_strict(project):
    certify(project)
    project.write('psp.py', SERVER.replace('443', '8443').replace('exec(sys.argv[1])', ''))
    project.write('web.py', '''
        import socket, ssl
        context = ssl.create_default_context(cafile="certs/ca.pem")
        server = socket.create_server(("", 5000))
        while True:
            try:
                with server.accept()[0] as peer:
                    if not peer.recv(999):
                        continue
                    with context.wrap_socket(socket.create_connection(("localhost", 8443), 1),
                                             server_hostname="psp") as psp:
                        psp.sendall(b"POST /charge HTTP/1.1\\r\\nContent-Length: 0\\r\\n\\r\\n")
                        peer.sendall(psp.recv(12) + b" X\\r\\nContent-Length: 0\\r\\n\\r\\n")
            except OSError:
                pass
        ''')
    project.write('Procfile', 'web: python3 -S web.py\npsp: python3 -S psp.py\n')
    project.passes('new', '--stub', 'psp', 'all.yaml')
    project.write('s.yaml', '{include: all.yaml, fuzz: {faults: [answer], length: 1s..2s}}')
    output = project.passes('fuzz', 's.yaml', '--strict', '--runs', 2, '-v')
    assert re.search(r'passed:.* proxy_errors', output)


def write_check(project, script, **keys):
    project.write('check.sh', script)
    project.write('s.yaml', {
        'version': 2, 'duration': '3s', **keys,
        'finally': [{'on': 'app', 'run': ['sh', 'check.sh']}],
        'cluster': {'process': 'command', 'groups': {'app': {
            'run': ['sh', '-c', 'echo start >> /tmp/starts; sync; exec sleep 9999']}}},
        'fuzz': {'faults': ['kill'], 'length': '100ms..200ms', 'from': '1s'}})


VERIFY = 'openssl verify -CAfile certs/ca.pem certs/psp.pem'


def certify_on(project, date, days=365):
    """Also replaces the authority."""
    (project.path / 'certs').mkdir(exist_ok=True)
    subprocess.run(['sh', '-ec', f'''
        LD_PRELOAD=$(echo /usr/lib/*/faketime/libfaketime.so.1) FAKETIME='{date} 12:00:00' \\
        openssl req -x509 -newkey ed25519 -nodes -keyout ca.key -out ca.pem -subj /CN=a -days {days}
        cp ca.pem psp.pem'''], cwd=project.path / 'certs', check=True, capture_output=True)


@pytest.mark.parametrize('made, days, start', [
    ('2025-06-01', 365, '2026-01-01 00'), ('2026-03-10', 365, '2026-03-12 00'),
    ('2026-03-10', 1, '2026-03-10 18'), ('2150-01-01', 365, '2026-01-01 00')])
def test_the_date_follows_the_newest_certificate(project, made, days, start):
    certify_on(project, made, days)
    write_check(project, 'date -u "+it is %F %H"')
    assert f'it is {start}' in project.passes('logs', 's.yaml')


@pytest.mark.parametrize('clocks', [{}, {'clocks': {'date': 'now'}}])
def test_a_finding_passes_with_a_later_certificate(project, clocks):
    certify_on(project, '2026-02-01', 9999)
    write_check(project, VERIFY + ' && [ $(wc -l < /tmp/starts) = 1 ]', **clocks)
    project.fails('fuzz', 's.yaml', '--runs', 10, '--fail-fast', '--shrink-time', 0)
    finding, = project.glob('findings/*.yaml')
    assert 'include:' in finding.read_text()
    if clocks:  # as 0.10.0 would have stored it last spring
        finding.write_text(re.sub(r'\d+-[-\dT:]+Z or later', '2026-04-01T10:00:00Z',
                                  finding.read_text()))
    certify(project)
    assert 'psp.pem: OK' in project.fails('run', finding)
    project.write('check.sh', VERIFY)
    project.passes('run', finding)


def test_a_new_certificate_is_valid_in_the_trials_of_muster_new(project):
    certify_on(project, '2026-03-10')
    assert 'warning' not in project.passes('new', '--', 'sh', '-c', f'{VERIFY} && exec sleep 999')
