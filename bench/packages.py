# SPDX-License-Identifier: Apache-2.0
"""Installs versions of third-party software side by side, outside the source tree.

A spec is "npm:a@1.2", "PyPI:a==1.2", "conda-forge:a=1.2" or "Debian:a/SUITE". PyPI and Debian
packages come without their dependencies. "Go:PACKAGE@v1.2" builds a command, and "Go:./DIRECTORY"
builds a module below this file's directory. "Maven:GROUP:ARTIFACT:1.2" is a jar with its
dependencies. "Suite:LIBRARY" builds a Go or Rust node of examples/consensus, and further Suite
specs change it: DEPENDENCY@VERSION pins another release, and ./FILE is a patch."""
import fcntl
import hashlib
import os
import re
import shutil
import subprocess
from collections.abc import Sequence
from pathlib import Path

HERE = Path(__file__).resolve().parent
SUITE = HERE.parent / 'examples/consensus'
CACHE = Path(os.environ.get('MUSTER_BENCH_CACHE') or Path.home() / '.cache/muster-bench').resolve()
REGISTRIES = ('npm', 'PyPI', 'conda-forge', 'Debian', 'Go', 'Maven', 'Suite')
KEYRING = '/usr/share/keyrings/debian-archive-keyring.gpg'
SEARCH_PATHS = {
    'PATH': ('Go', 'Suite', 'conda-forge/bin', 'Debian/usr/bin', 'Debian/usr/sbin'),
    'NODE_PATH': ('npm/node_modules',),
    'PYTHONPATH': ('PyPI', 'conda-forge/site-packages', 'conda-forge/lib/python*/site-packages',
                   'conda-forge/*.dist-info/..',  # where pure Python goes without dependencies
                   'Debian/usr/lib/python3/dist-packages'),
    'RUBYLIB': ('Debian/usr/lib/ruby/vendor_ruby',
                'Debian/usr/share/rubygems-integration/all/gems/*/lib'),
    'CLASSPATH': ('Debian/usr/share/java/*.jar', 'Maven/*.jar'),
    'LD_LIBRARY_PATH': ('Debian/usr/lib/x86_64-linux-gnu',),
}


class BenchError(Exception):
    """Something prevents a measurement. The message is for the user."""


def call(*command: str | Path, directory: Path | None = None) -> str:
    """Returns the output of a command that must succeed."""
    if not shutil.which(command[0]):
        raise BenchError(f'{command[0]} is not in PATH; install it first')
    done = subprocess.run(command, cwd=directory, capture_output=True, text=True)
    if done.returncode != 0:
        raise BenchError(f'{" ".join(map(str, command))} failed:\n{done.stdout}{done.stderr}')
    return done.stdout


def require(names: Sequence[str]) -> None:
    """Installs Debian packages system-wide, unless they are there or name a program in PATH."""
    missing = [name for name in names if not shutil.which(name) and subprocess.run(
        ['dpkg-query', '-Wf', '${db:Status-Status}', name],
        capture_output=True).stdout != b'installed']
    if missing:
        apt = ('apt-get',) if os.geteuid() == 0 else ('sudo', 'apt-get')
        call(*apt, 'update')
        call(*apt, 'install', '-y', '--no-install-recommends', *missing)


def apt_options(suite: str) -> list[str]:
    """Makes apt use one suite of the system's mirror, with private package lists."""
    state = CACHE / 'apt' / suite
    (state / 'lists/partial').mkdir(parents=True, exist_ok=True)
    mirrors = call('apt-get', 'indextargets', '--format', '$(REPO_URI)', 'Label: Debian').split()
    if not mirrors:
        raise BenchError('apt knows no Debian mirror; run apt-get update')
    (state / 'sources.list').write_text(f'deb [signed-by={KEYRING}] {mirrors[0]} {suite} main\n')
    options = [f'-oDir::Etc::SourceList={state}/sources.list', '-oDir::Etc::SourceParts=-',
               f'-oDir::State::Lists={state}/lists', f'-oDir::Cache={state}',
               '-oDir::Cache::pkgcache=packages.bin']
    call('apt-get', *options, 'update')
    return options


def unpack_debian(names: Sequence[str], prefix: Path) -> None:
    prefix.mkdir()
    for suite in {name.partition('/')[2] for name in names}:
        call('apt-get', *(apt_options(suite) if suite else ()), 'download',
             *(name for name in names if name.partition('/')[2] == suite), directory=prefix)
    for archive in prefix.glob('*.deb'):
        call('dpkg', '-x', archive, prefix)


def build_go(names: Sequence[str], prefix: Path) -> None:
    for name in names:
        is_local = name.startswith('./')
        call('env', f'GOBIN={prefix}', 'CGO_ENABLED=0', 'go', 'install', '-buildvcs=false',
             '.' if is_local else name, directory=HERE / name if is_local else None)


def build_suite_node(names: Sequence[str], prefix: Path) -> None:
    library, *changes = names
    node = shutil.copytree(SUITE, prefix / 'suite') / library
    for change in changes:
        if change.startswith('./'):
            call('patch', '-fp1', '-i', HERE / change, directory=node)
        elif (node / 'go.mod').exists():
            call('go', 'mod', 'edit', f'-replace={change.partition("@")[0]}={change}',
                 directory=node)
    if (node / 'Cargo.toml').exists():
        pins = [change.replace('@', '@=') for change in changes if not change.startswith('./')]
        if pins:
            call('cargo', 'add', *pins, directory=node)
    call('env', 'GOFLAGS=-mod=mod', f'CARGO_TARGET_DIR={CACHE}/cargo', './build-node', prefix,
         directory=node)


def copy_jars(names: Sequence[str], prefix: Path) -> None:
    require(['maven'])
    artifact = '<groupId>{}</groupId><artifactId>{}</artifactId><version>{}</version>'.format
    listed = ''.join(f'<dependency>{artifact(*name.split(":"))}</dependency>' for name in names)
    prefix.mkdir()
    (prefix / 'pom.xml').write_text(
        f'<project><modelVersion>4.0.0</modelVersion>{artifact("muster", "bench", 0)}'
        f'<dependencies>{listed}</dependencies></project>')
    call('mvn', '-q', '-B', f'-DoutputDirectory={prefix}',
         'org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies',
         directory=prefix)


def download(specs: Sequence[str], root: Path, no_deps: bool) -> None:
    for registry in {spec.partition(':')[0] for spec in specs}:
        names = [spec.partition(':')[2] for spec in specs if spec.startswith(f'{registry}:')]
        if registry == 'npm':
            call('npm', 'install', '--prefix', root / registry, '--ignore-scripts', '--no-audit',
                 '--no-fund', '--save-exact', *names)
        elif registry == 'PyPI':
            require(['python3-pip'])
            call('/usr/bin/python3', '-m', 'pip', 'install', '--no-deps', '--target',
                 root / registry, *names)
        elif registry == 'conda-forge':
            call('micromamba', 'create', '-y', '-p', root / registry, '--override-channels', '-c',
                 registry, *(['--no-deps'] if no_deps else []), *names)
        elif registry == 'Debian':
            unpack_debian(names, root / registry)
        elif registry == 'Go':
            build_go(names, root / registry)
        elif registry == 'Maven':
            copy_jars(names, root / registry)
        elif registry == 'Suite':
            build_suite_node(names, root / registry)
        else:
            raise BenchError(f'unknown registry {registry}; use one of {", ".join(REGISTRIES)}')


def local_sources(spec: str) -> list[Path]:
    """The files of this project from which a package is built."""
    registry, _, name = spec.partition(':')
    if name.startswith('./'):
        return sorted((HERE / name).iterdir()) if registry == 'Go' else [HERE / name]
    if registry != 'Suite' or '@' in name:
        return []
    return sorted(path for pattern in ('go/*', f'{name}/*', f'{name}/src/*')
                  for path in SUITE.glob(pattern)
                  if path.is_file() and path.suffix not in ('.md', '.yaml'))


def install(specs: Sequence[str], no_deps: bool = False) -> dict[str, str]:
    """Installs the packages once, and returns the environment variables that select them.

    no_deps leaves out the dependencies of conda-forge packages."""
    sources = b''.join(path.read_bytes() for spec in specs for path in local_sources(spec))
    digest = hashlib.sha256(repr((list(specs), no_deps)).encode() + sources).hexdigest()[:8]
    root = CACHE / 'packages' / re.sub(r'[^\w.]+', '-', f'{specs[0]}-{digest}')
    root.parent.mkdir(parents=True, exist_ok=True)
    with open(f'{root}.lock', 'w') as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not (root / 'complete').exists():
            shutil.rmtree(root, ignore_errors=True)
            root.mkdir()
            download(specs, root, no_deps)
            for modules in (*root.glob('Debian/usr/lib/python3/dist-packages'),
                            *root.glob('conda-forge/*.dist-info/..')):
                call('/usr/bin/python3', '-m', 'compileall', '-q', modules)  # as dpkg would
            (root / 'complete').touch()
    found = {name: [str(path) for pattern in patterns for path in sorted(root.glob(pattern))]
             for name, patterns in SEARCH_PATHS.items()}
    found['PATH'] += ['/usr/bin', '/usr/sbin', '/usr/local/bin']
    return {name: ':'.join(paths) for name, paths in found.items() if paths}
