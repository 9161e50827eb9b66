# SPDX-License-Identifier: Apache-2.0
"""The files in $MUSTER_RELEASE, in roots without a compiler or a checkout: tools/test-release."""
import hashlib
import http.server
import json
import os
import re
import resource
import shutil
import ssl
import subprocess
import sys
import tarfile
import threading
import time
import zipfile
from pathlib import Path

import pytest

from build_directory import ROOT, built
from one_daemon import HEALTHY, config
from test_tls import certificate, start_redis

pytestmark = pytest.mark.tooling

RELEASE = Path(os.environ.get('MUSTER_RELEASE', 'build-release'))
ARCHIVE = 'muster-*-linux-*.tar.gz'
FIPS = 'openssl_conf=i\n[i]\nalg_section=a\n[a]\ndefault_properties=fips=yes\n'
TLS_1_3 = 'openssl_conf=i\n[i]\nssl_conf=s\n[s]\nsystem_default=d\n[d]\nMinProtocol=TLSv1.3\n'


def run(*words, code=0, **settings):
    done = subprocess.run(words, encoding='utf-8', stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, check=False, **settings)
    assert code in (None, done.returncode), done.stdout[-6000:]
    return done.stdout


def released(pattern):
    path, = RELEASE.glob(pattern)
    return path


class Root:
    """Debian 13 packages, and a user with an empty home directory, /home."""

    def __init__(self, home, name, *packages):
        self.home, self.top = home, ROOT / 'build-roots' / name
        if not (self.top / 'ready').exists():
            architecture = run('dpkg', '--print-architecture').strip()
            run(ROOT / 'tools/debian-root', 'trixie', architecture, self.top, *packages)
            (self.top / 'tmp').chmod(0o1777)
            (self.top / 'home').mkdir(exist_ok=True)
            (self.top / 'ready').touch()
        home.chmod(0o777)
        assert not list(self.top.glob('usr/bin/*gcc*'))

    def sh(self, script, code=0):
        user = f'{os.getuid() or 65534}:{os.getgid() or 65534}'
        return run(*(['sudo', '-n'] if os.getuid() else []), 'unshare', '--mount', '--pid',
                   '--fork', '--kill-child', 'sh', '-ec', f'''
            mount -t proc proc "$1/proc"; mount --rbind /dev "$1/dev"; mount --bind "$2" "$1/home"
            env -i HOME=/home PATH=/home/.local/bin:/usr/bin "$(command -v chroot)" \\
                --userspec={user} "$1" sh -ec "cd; $3"''', '-', self.top, self.home, script,
                   code=code, timeout=900)

    def install(self, pattern, title, before=''):
        shutil.copy(released(pattern), self.home)
        page = (ROOT / 'docs/reference/installation.md').read_text()
        began, cpu = time.monotonic(), cpu_seconds()
        self.sh(before + re.search(f'(?s)# {title}\n(.*?)```', page)[1])
        print(f'installed in {time.monotonic() - began:.1f} s, {cpu_seconds() - cpu:.1f} s of CPU')

    def follow_tutorial(self, before=''):
        steps = re.findall(r'(?m)^\$ (.*)', self.sh(before + 'muster docs tutorial'))
        output = self.sh(before + '\n'.join(
            step + (' && exit 9 || test $? = 1' if '--fail-fast' in step else '')
            for step in steps))
        assert 'no_job_twice' in output
        for name in ('report.html', 'junit.xml'):
            assert (self.home / 'examples/tutorial' / name).stat().st_size


def cpu_seconds():
    return sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])


@pytest.fixture
def debian(tmp_path):
    root = Root(tmp_path, 'bare', '?essential', 'python3')  # the tutorial's programs need Python
    root.install(ARCHIVE, 'from the archive')
    return root


@pytest.fixture
def developer(tmp_path):
    root = Root(tmp_path, 'developer', '?essential', 'python3-venv', 'python3-pytest', 'npm')
    # pip does not start without this file, which a package script would write.
    run('sh', '-c', 'cat usr/share/ca-certificates/*/* >etc/ssl/certs/ca-certificates.crt',
        cwd=root.top)
    return root


@pytest.fixture(scope='module')
def prefix(tmp_path_factory):
    directory = tmp_path_factory.mktemp('prefix') / 'mon projet é'
    directory.mkdir()
    run('tar', '-xf', released(ARCHIVE), '--strip-components=1', cwd=directory)
    return directory


def test_checksums_cover_every_file():
    checked = run('sha256sum', '--check', released('SHA256SUMS-*'), cwd=RELEASE)
    assert checked.count(': OK') == len(list(RELEASE.iterdir())) - 1
    assert checked.count('.deb: OK') == 6


def test_lgpl_libraries_come_with_license_and_source(prefix):
    with (tarfile.open(released('*-library-sources-*')) as sources,
          tarfile.open(released('*.tgz')) as npm, zipfile.ZipFile(released('*.whl')) as wheel):
        names = [Path(name).name for name in sources.getnames()]
        texts = [(prefix / 'share/doc/muster/THIRD-PARTY-NOTICES').read_bytes(),
                 npm.extractfile('package/THIRD-PARTY-NOTICES').read(),
                 wheel.read(next(name for name in wheel.namelist() if 'NOTICES' in name))]
    for text in map(bytes.decode, texts):
        versions = dict(re.findall(r'(?m)^  \* \S+, from (\S+) (?:\d+:)?(\S+)$', text))
        assert {'glibc', 'elfutils', 'acl'} <= set(versions)
        assert all(f'{name}_{version}.dsc' in names for name, version in versions.items())
        assert 'GNU LESSER GENERAL PUBLIC LICENSE' in text and 'PUC-Rio' in text
        assert 'libgcc, from gcc-' in text and 'GCC RUNTIME LIBRARY EXCEPTION' in text
    assert any(name.startswith('libmicrohttpd_') for name in names)


def test_archive_completes_the_tutorial(debian):
    debian.follow_tutorial()


def test_wheel_completes_the_tutorial(developer):
    developer.sh('python3 -m venv --system-site-packages venv')
    activate = '. venv/bin/activate; export PIP_NO_INDEX=1\n'
    developer.install('*.whl', 'with pip', activate)
    developer.follow_tutorial(activate)
    assert '2 passed' in developer.sh('venv/bin/python -m pytest')
    output = developer.sh("sed -i 's/key={order}/key={new_id()}/' examples/tutorial/shop.py\n"
                          'venv/bin/python -m pytest --muster-args=--fail-fast', code=1)
    assert '1 failed, 1 passed' in output and 'charged order' in output


def test_wheel_embeds_a_member(developer):
    developer.sh('python3 -m venv venv')
    activate = '. venv/bin/activate; export PIP_NO_INDEX=1\n'
    developer.install('*.whl', 'with pip', activate)
    (developer.home / 'one.yaml').write_text('{node: n1, state: state, coordinator: {type: local}}')
    (developer.home / 'one.py').write_text(
        'import asyncio, musterd\nasync def main():\n'
        '    async with musterd.Member("one.yaml") as member:\n'
        '        assert await member.elect_leader()\nasyncio.run(main())\n')
    developer.sh('venv/bin/python one.py')


def test_npm_package_completes_the_tutorial(developer):
    developer.install('*.tgz', 'with npm', 'export npm_config_offline=true\n')
    developer.follow_tutorial('PATH=$PWD/node_modules/.bin:$PATH\n')


def test_archive_runs_programs_with_only_busybox(tmp_path):
    root = Root(tmp_path, 'busybox', 'busybox-static')
    for name in ('sh', 'sleep', 'tar', 'mkdir'):
        run('ln', '-sf', 'busybox', root.top / 'usr/bin' / name)
    assert not list(root.top.rglob('*.so*'))
    root.install(ARCHIVE, 'from the archive')
    root.sh("muster new model.yaml; muster new -- sh -c 'sleep 2; echo $((6 * 7))!; sleep 999'")
    assert '2 passed' in root.sh('muster run --seed 1 model.yaml scenario.yaml')
    assert '| 42!' in root.sh('muster logs scenario.yaml')


@pytest.mark.parametrize('compression', ['--gzip', '--xz', '--zstd'])
def test_image_loads_whatever_openssl_is_told(prefix, tmp_path, compression):
    top = Root(tmp_path, 'busybox', 'busybox-static').top
    run('tar', '-cf', tmp_path / 'layer', '-C', top, 'usr/bin/busybox')
    digest = 'sha256:' + hashlib.sha256((tmp_path / 'layer').read_bytes()).hexdigest()
    (tmp_path / 'config').write_text(json.dumps({
        'os': 'linux', 'architecture': run('dpkg', '--print-architecture').strip(),
        'rootfs': {'diff_ids': [digest]}}))
    (tmp_path / 'manifest.json').write_text('[{"Config": "config", "Layers": ["layer"]}]')
    run('tar', compression, '-cf', 'image.tar', 'manifest.json', 'config', 'layer', cwd=tmp_path)
    (tmp_path / 'fips.cnf').write_text(FIPS)
    (tmp_path / 's.yaml').write_text(
        '{version: 2, duration: 2s, cluster: {process: command, nodes: 1, config: '
        '{image: ./image.tar, run: [/usr/bin/busybox, sleep, "9"]}}}')
    run('env', 'OPENSSL_CONF=fips.cnf', prefix / 'bin/muster', 'run', 's.yaml', cwd=tmp_path)


@pytest.mark.parametrize('path', ['scenarios/lease', 'scenarios/locks', 'examples/register',
                                  'examples/tutorial'])
def test_hashes_are_those_of_the_ordinary_build(prefix, tmp_path, path):
    hashes = []
    for name, muster in (('release', prefix / 'bin/muster'), ('ordinary', built('tools/muster'))):
        began = cpu_seconds()
        run(muster, 'run', ROOT / path, '-qj1', '--seeds=1..2', '--json', tmp_path / name)
        print(f'{name}: {cpu_seconds() - began:.2f} s of CPU', end='; ')
        hashes.append([one['hash'] for scenario in json.loads((tmp_path / name).read_text())
                       for one in scenario['runs']])
    assert hashes[0] and hashes[0] == hashes[1]


@pytest.mark.parametrize('pattern, unpack', [
    (ARCHIVE, 'tar -xf "$0"'), ('*.tgz', 'tar -xf "$0"'), ('muster_*.deb', 'dpkg -x "$0" .'),
    ('*.whl', 'python3 -m zipfile -e "$0" .')], ids=['archive', 'npm', 'deb', 'wheel'])
def test_java_agent_finds_a_race(tmp_path, pattern, unpack):
    run('sh', '-c', unpack, released(pattern), cwd=tmp_path)
    muster = max(tmp_path.rglob('muster'), key=lambda path: path.stat().st_size)
    muster.chmod(0o755)
    run('javac', '-d', tmp_path, ROOT / 'tests/verdicts/races/Counter.java')
    output = run(muster, 'test', '--', 'java', 'Counter', cwd=tmp_path, code=1)
    assert 'lost an update' in output and re.search(r'stalls?, .*\n.*\(Counter.java:\d+', output)


def test_daemon_needs_only_glibc_2_34(prefix):
    symbols = run('objdump', '-T', *prefix.glob('bin/*'), *prefix.glob('lib/muster/*'))
    assert max(map(int, re.findall(r'GLIBC_2\.(\d+)', symbols))) <= 34
    for name in ('musterd', 'musterctl', 'muster-lead'):
        found = re.findall(r'(\w+)\.so\S* => (.*)', run('ldd', prefix / 'bin' / name))
        assert {library for library, path in found
                if not path.startswith(str(prefix))} <= {'libc', 'libm', 'libresolv'}


def test_daemon_leads_and_runs_a_guarded_program(debian):
    (debian.home / 'lead.yaml').write_text('{node: n1, state: state, coordinator: {type: local}}')
    debian.sh('muster-lead --config lead.yaml -- sh -c "exit 42"', code=42)


class Healthy(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response_only(204)
        self.end_headers()


@pytest.fixture
def servers(debian):
    """Writes redis.yaml and https.yaml, for servers on loopback with the name server.test."""
    home = debian.home
    certificate(home, 'ca')
    certificate(home, 'redis', 'ca', 'DNS:server.test')
    (home / 'redis.key').chmod(0o644)
    (home / 'health.json').write_text(json.dumps(HEALTHY))
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.maximum_version = ssl.TLSVersion.TLSv1_2
    context.load_cert_chain(home / 'redis.pem', home / 'redis.key')
    with http.server.HTTPServer(('127.0.0.1', 0), Healthy) as web:
        web.socket = context.wrap_socket(web.socket, server_side=True)
        threading.Thread(target=web.serve_forever, daemon=True).start()
        redis = start_redis(str(home))
        (home / 'redis.yaml').write_text(config(
            '/home', '', f'{{host: server.test, port: {redis.tls_port}, password: secret, '
            'tls: {cert_file: redis.pem, key_file: redis.key}}'))
        (home / 'https.yaml').write_text(config('/home', '').replace(
            'file: /home/health.json',
            f'url: "https://server.test:{web.server_port}", timeout: 9s'))
        yield
        redis.kill()
        web.shutdown()


@pytest.mark.parametrize('trust_store', ['ssl/certs/ca-certificates.crt', 'ssl/ca-bundle.pem',
                                         'pki/ca-trust/extracted/pem/tls-ca-bundle.pem'])
def test_daemon_uses_the_hosts_nss_and_cas(debian, servers, trust_store, request):
    def check(code, pattern='', environment='', names=('redis', 'https')):
        for name in names:
            output = debian.sh(f'{environment} musterd --check --config {name}.yaml', code)
            assert re.search(pattern, output), output
    etc = debian.top / 'etc'
    run('cc', '-shared', '-fPIC', '-o', debian.top / 'usr/lib/libnss_loopback.so.2',
        ROOT / 'tests/install/nss_loopback.c')
    (etc / 'hosts').write_text('127.0.0.1 localhost\n')
    (etc / 'nsswitch.conf').write_text('hosts: files\n')
    check(74, 'resolve|unknown node')
    (etc / 'nsswitch.conf').write_text('hosts: files loopback\n')
    check(74, 'cert')
    check(0, environment='SSL_CERT_FILE=ca.pem', names=['redis'])
    certificate(debian.home, 'stranger')
    run('install', '-Dm644', debian.home / 'stranger.pem', etc / trust_store)
    request.addfinalizer((etc / trust_store).unlink)
    check(74, 'certificate')
    shutil.copyfile(debian.home / 'ca.pem', etc / trust_store)
    check(0)
    check(74, 'certificate', 'SSL_CERT_FILE=/dev/null', ['redis'])
    (debian.home / 'fips.cnf').write_text(FIPS)
    (debian.home / 'strict.cnf').write_text(TLS_1_3)
    check(0, environment='OPENSSL_CONF=fips.cnf')
    check(0, environment='MUSTER_OPENSSL_CONF=strict.cnf', names=['redis'])
    check(74, 'SSL', 'MUSTER_OPENSSL_CONF=strict.cnf', ['https'])
    check(65, 'MUSTER_OPENSSL_CONF', 'MUSTER_OPENSSL_CONF=missing.cnf')


def test_pip_compiles_from_a_git_url(tmp_path):
    run(sys.executable, '-m', 'venv', 'venv', cwd=tmp_path)
    run('venv/bin/pip', 'install', f'pytest=={pytest.__version__}', cwd=tmp_path)
    pip = tmp_path / 'venv/bin/pip', 'install', '--no-index', f'git+{ROOT.as_uri()}'
    assert 'apt-get install libyaml-dev' in run('env', 'PKG_CONFIG_LIBDIR=/none', *pip, code=1)
    run(*pip)
    run('venv/bin/muster', 'new', '--example', 'tutorial', cwd=tmp_path)
    assert '1 passed' in run('venv/bin/python', '-m', 'pytest', cwd=tmp_path)


def test_source_archive_compiles_to_the_same_bytes(tmp_path):
    source, = set(RELEASE.glob('*.tar.gz')) - {released(ARCHIVE)}
    run('tar', '-xf', source, '--strip-components=1', cwd=tmp_path)
    run('env', 'CCACHE_DISABLE=1', 'TZ=Asia/Tokyo', 'MALLOC_PERTURB_=0', 'tools/release',
        cwd=tmp_path, umask=0o077)
    run('sha256sum', '--check', released('SHA256SUMS-*'), cwd=tmp_path / 'build-release')
