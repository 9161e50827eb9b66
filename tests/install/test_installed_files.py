# SPDX-License-Identifier: Apache-2.0
"""What `meson install` leaves, as a user meets it who has nothing else of muster."""

import json
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import unittest
import unittest.mock

import pytest

from build_directory import BUILD
from installed_prefix import has_system_guard, install

# Its programs are built by the plain `cc` of this machine. One worker installs for all tests.
pytestmark = [pytest.mark.ci, pytest.mark.uninstrumented('b_sanitize', 'b_coverage'),
              pytest.mark.xdist_group('installed-files')]

ROOT = pathlib.Path(__file__).resolve().parent.parent.parent
STRICT = ['-Wall', '-Wextra', '-Werror', '-Wno-missing-field-initializers']
OPTIONS = WORK = PREFIX = LIBRARIES = None


def run(*words, **settings):
    done = subprocess.run([str(word) for word in words], encoding='utf-8', errors='replace',
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False, **settings)
    if done.returncode != 0:
        raise AssertionError(f'{words}: exit {done.returncode}\n{done.stdout[-4000:]}')
    return done.stdout


def setUpModule():
    """Install, and move the files: nothing may depend on where they were meant to be."""
    global OPTIONS, WORK, PREFIX, LIBRARIES
    if not any(BUILD.glob('packaging/libmuster.[sd]*')):
        pytest.skip('the build is configured without the shared library')
    OPTIONS = {option['name']: option['value']
               for option in json.loads(run('meson', 'introspect', '--buildoptions', BUILD))}
    WORK = pathlib.Path(tempfile.mkdtemp())
    unittest.addModuleCleanup(shutil.rmtree, WORK)
    PREFIX = install(WORK)
    LIBRARIES = PREFIX / OPTIONS['libdir']


def recipe(first_line, page='reference/installation.md'):
    page = (ROOT / 'docs' / page).read_text(encoding='utf-8')
    return re.search(f'^{re.escape(first_line)}\n.*?(?=^```)', page, re.M | re.S)[0]


def flags(*words):
    return shlex.split(run('pkg-config', *words, 'muster'))


def exported(*words):
    return re.findall(r'^[0-9a-f]+ [A-Z] (\w+)', run('nm', '--defined-only', *words), re.M)


def static_flags():
    return ['-l:libmuster.a' if word == '-lmuster' else word
            for word in flags('--libs', '--static')]


class Project(unittest.TestCase):
    def setUp(self):
        self.folder = WORK / self.id() / 'mon projet é'
        examples = PREFIX / 'share/muster/examples'
        shutil.copytree(examples / 'scenarios', self.folder / 'scenarios')
        shutil.copy(examples / 'token_ring.c', self.folder)
        (self.folder / 'locks').mkdir()
        shutil.copy(examples / 'lock/muster.yaml', self.folder / 'locks')
        os.chdir(self.folder)

    def test_pkg_config_links_the_shared_library_by_its_version(self):
        self.assertIn('token-ring-two-tokens', run('sh', '-ec', recipe('# with pkg-config')))
        self.assertRegex(run('readelf', '-d', 'ring'), r'NEEDED.*libmuster\.so\.\d')

    def test_static_and_shared_library_give_the_same_hash(self):
        hashes = []
        for libraries in (flags('--libs'), static_flags()):
            run('cc', '-std=c11', '-o', 'ring', 'token_ring.c', *flags('--cflags'), *libraries)
            report = run('./ring', 'run', 'scenarios/crash.yaml', '--seed', '1', '--json', 'report')
            hashes.append(re.search(r'\b[0-9a-f]{16}\b', report)[0])
        self.assertNotIn('libmuster', run('readelf', '-d', 'ring'))
        self.assertEqual(hashes[0], hashes[1])

    def test_a_changed_copy_of_the_raft_properties_replaces_the_original(self):
        source = (PREFIX / 'share/muster/examples/raft_properties.c').read_text(encoding='utf-8')
        pathlib.Path('copy.c').write_text(source.replace('"raft_progress"', '"my_progress"'),
                                          encoding='utf-8')
        for libraries in (flags('--libs'), static_flags()):
            run('cc', '-std=gnu11', *STRICT, '-o', 'raft', ROOT / 'tests/wrap/puppet.c', 'copy.c',
                *flags('--cflags'), *libraries)
            properties = run('./raft', 'list', '--properties')
            self.assertIn('my_progress', properties)
            self.assertNotIn('raft_progress', properties)

    def test_meson_finds_it(self):
        pathlib.Path('meson.build').write_text(recipe('# meson.build'))
        run('meson', 'setup', 'build')
        self.assertRegex(run('meson', 'test', '-C', 'build'), r'Ok: +2\b')

    def test_cmake_finds_it_and_fetches_nothing(self):
        pathlib.Path('CMakeLists.txt').write_text(
            recipe('# CMakeLists.txt') + 'add_executable(alone token_ring.c)\n'
            'target_link_libraries(alone muster::static)\n')
        run('cmake', '-B', 'build', '-G', 'Ninja')
        run('cmake', '--build', 'build')
        self.assertRegex(run('ctest', '--test-dir', 'build'), '100% tests passed.* out of 2')
        self.assertNotIn('libmuster', run('readelf', '-d', 'build/alone'))

    def test_cmake_refuses_a_version_with_another_interface(self):
        for version in ('0.1', '99'):
            pathlib.Path('CMakeLists.txt').write_text(
                'cmake_minimum_required(VERSION 4.4)\nproject(ring C)\n'
                f'find_package(muster {version} REQUIRED)\n')
            with self.assertRaisesRegex(AssertionError, 'considered but not accepted'):
                run('cmake', '-B', 'build', '-G', 'Ninja')

    def test_a_subproject_builds_and_installs_no_more_than_it_must(self):
        without_program = re.sub('.*find_program.*', '', recipe('# meson.build'))
        pathlib.Path('meson.build').write_text(without_program)
        os.mkdir('subprojects')
        os.symlink(ROOT, 'subprojects/muster')
        run('meson', 'setup', 'build', '--force-fallback-for=muster')
        commands = run('ninja', '-C', 'build', '-t', 'commands', 'all')
        self.assertIn('libmuster.a', commands)
        self.assertNotRegex(commands, r'tools/musterd|muster/main\.c|muster/(tests|live)/')
        self.assertEqual(json.loads(run('meson', 'introspect', 'build', '--installed')), {})
        self.assertEqual(len(json.loads(run('meson', 'introspect', 'build', '--tests'))), 1)


@pytest.mark.needs('musterd')
class CustomDaemon(unittest.TestCase):
    def setUp(self):
        self.folder = WORK / self.id() / 'mon démon'
        self.folder.mkdir(parents=True)
        os.chdir(self.folder)
        pathlib.Path('daemon.c').write_text(recipe('/* daemon.c */'))
        pathlib.Path('member.yaml').write_text(
            'node: a\ncoordinator: {type: local}\nstate: state\n'
            "while_leading: [sh, -c, 'echo guard=$(readlink /proc/$PPID/exe) >&2; sleep 60']\n")

    def guard_of(self, program):
        """Run the daemon until it leads, and return the guard that started its command."""
        with subprocess.Popen(['timeout', '--foreground', '30', program, '--config', 'member.yaml'],
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                              encoding='utf-8') as daemon:
            log = ''
            for line in daemon.stdout:
                log += line
                if 'guard=/' in line:
                    daemon.terminate()
        self.assertEqual(daemon.returncode, 0, log)
        return pathlib.Path(re.search('guard=(/.*muster-guard)', log)[1])

    def test_pkg_config_links_a_daemon_that_prefers_the_guard_beside_it(self):
        run('sh', '-ec', recipe('# a daemon with pkg-config'))
        self.assertNotRegex(run('readelf', '-d', 'mydaemon'), 'libmuster|lua')
        self.assertEqual(self.guard_of('./mydaemon'), PREFIX / 'bin/muster-guard')
        shutil.copy(PREFIX / 'bin/muster-guard', '.')
        self.assertEqual(self.guard_of('./mydaemon'), self.folder / 'muster-guard')

    def test_the_python_module_finds_the_installed_library(self):
        run(sys.executable, '-Bc', 'import musterd', cwd=ROOT / 'packaging/python')
        self.assertRegex(' '.join(exported('-D', *LIBRARIES.glob('libmusterd.so*'))),
                         r'^(muster_(instance|task)_\w+ ?)+$')

    def test_a_relative_directory_in_path_provides_no_guard(self):
        run('c++', '-o', 'mydaemon', 'daemon.c',
            *shlex.split(run('pkg-config', '--cflags', '--libs', 'musterd')))
        os.symlink(PREFIX / 'bin', 'relative')
        with unittest.mock.patch.dict(os.environ, PATH=''):
            if has_system_guard():
                self.skipTest('not applicable: muster is installed')
        with self.assertRaisesRegex(AssertionError, "(?s)exit 74.*muster-guard' is missing"):
            run('./mydaemon', '--config', 'member.yaml', '--check', env={'PATH': 'relative'})

    def test_meson_finds_it(self):
        pathlib.Path('meson.build').write_text(recipe('# a daemon in meson.build'))
        run('meson', 'setup', 'build')
        run('ninja', '-C', 'build')
        self.assertEqual(self.guard_of('build/mydaemon'), PREFIX / 'bin/muster-guard')

    def test_cmake_finds_it_and_installs_the_guard(self):
        pathlib.Path('CMakeLists.txt').write_text(
            recipe('# CMakeLists.txt').split('\n\n')[0] + recipe('# a daemon in CMakeLists.txt'))
        run('cmake', '-B', 'build', '-G', 'Ninja', f'-DCMAKE_INSTALL_PREFIX={self.folder}')
        run('ninja', '-C', 'build', 'install')
        self.assertEqual(self.guard_of('bin/mydaemon'), self.folder / 'bin/muster-guard')

    def test_the_drop_in_replaces_the_program_of_the_unit(self):
        unit = (PREFIX / 'lib/systemd/system/musterd.service').read_text()
        pathlib.Path('musterd.service').write_text(
            unit.replace(f'ExecReload="{OPTIONS["prefix"]}', f'ExecReload="{PREFIX}'))
        os.mkdir('musterd.service.d')
        pathlib.Path('musterd.service.d/program.conf').write_text(
            recipe('# /etc/systemd/system/musterd.service.d/program.conf',
                   'guide/ship-a-policy.md').replace(
                '/usr/local/bin/draind', f'{PREFIX}/bin/musterd'))
        run('systemd-analyze', 'verify', '--man=no', './musterd.service')


class Library(unittest.TestCase):
    def setUp(self):
        self.folder = PREFIX / 'include/muster'
        self.headers = sorted(path.relative_to(self.folder) for path in self.folder.rglob('*.h'))
        self.assertIn(pathlib.Path('sim/process.h'), self.headers)
        os.chdir(WORK)

    def test_each_header_compiles_by_itself(self):
        run('cc', '-std=c11', '-Wpedantic', *STRICT, '-fsyntax-only', *flags('--cflags'),
            *(self.folder / header for header in self.headers))

    def test_cxx_links_every_function_that_a_header_declares(self):
        source = pathlib.Path('all.cc')
        includes = ''.join(f'#include "{header}"\n' for header in self.headers)
        source.write_text(includes)
        text = run('c++', '-E', source, *flags('--cflags'))
        declared = set(re.findall(r'\b(muster_\w+)\(', text))
        names = sorted(declared & set(exported(LIBRARIES / 'libmuster.a')))
        self.assertIn('muster_main', names)
        source.write_text(includes + 'void *all[] = {' + ', '.join(f'(void *)&{n}' for n in names)
                          + '};\nint main(int n, char **v) { return muster_main(n, v, 0); }\n')
        run('c++', '-std=c++17', *STRICT, '-o', 'all', source, *flags('--cflags', '--libs'))
        self.assertIn('muster', run('./all', 'version'))

    def test_each_header_compiles_by_itself_as_cxx(self):
        run('c++', '-std=c++11', *STRICT, '-fsyntax-only', *flags('--cflags'), '-xc++',
            *(self.folder / header for header in self.headers))

    def test_the_shared_library_exports_only_what_headers_declare(self):
        text = run('cc', '-E', '-P', '-xc', '-', *flags('--cflags'),
                   input=''.join(f'#include "{header}"\n' for header in self.headers))
        named = set(re.findall(r'(?<!struct )(?<!enum )\bmuster_\w+', text))
        self.assertEqual(set(exported('-D', LIBRARIES / 'libmuster.so')),
                         named & set(exported(LIBRARIES / 'libmuster.a')))


class Pages(unittest.TestCase):
    def test_each_program_has_a_page_with_all_of_its_options(self):
        for program in (PREFIX / 'bin').iterdir():
            with self.subTest(program.name):
                pages = list((PREFIX / 'share/man').glob(f'man?/{program.name}.?'))
                self.assertEqual(len(pages), 1, 'add it to manual_pages in packaging/meson.build')
                run('mandoc', '-Tlint', '-Werror', pages[0])
                text = re.sub('.\b', '', run('mandoc', '-Tascii', '-Owidth=1000', pages[0]))
                words = ['help', '--all'] if program.name == 'muster' else ['--help']
                options = set(re.findall(r'--[\w-]+', run(program, *words)))
                self.assertRegex(text, f'SYNOPSIS\\s+{program.name}')
                self.assertEqual(options - set(re.findall(r'--[\w-]+', text)), set())

    def test_the_page_of_muster_has_its_commands_and_exit_codes(self):
        page = (PREFIX / 'share/man/man1/muster.1').read_text()
        self.assertIn('.SS replay\n', page)
        self.assertIn('.TP\n\\fB\\-\\-seed\\fR \\fIN\\fR\nrun this seed', page)
        self.assertIn('.TP\n.B 130\ninterrupted\n', page)

    def test_completion_and_schemas_are_what_the_program_prints(self):
        for path, words in {'bash-completion/completions/muster': 'completion bash',
                            'zsh/site-functions/_muster': 'completion zsh',
                            'fish/vendor_completions.d/muster.fish': 'completion fish',
                            'muster/schema/scenario.json': 'schema scenario',
                            'muster/schema/config.json': 'schema config'}.items():
            self.assertEqual((PREFIX / 'share' / path).read_text(encoding='utf-8'),
                             run('muster', *words.split()))

    def test_scenarios_find_the_files_that_they_name(self):
        run('muster', 'lint', 'scenarios', 'examples/lock', cwd=PREFIX / 'share/muster')

    def test_the_unit_starts_the_installed_daemon(self):
        if not (PREFIX / 'bin/musterd').exists():
            self.skipTest('built without musterd')
        self.assertIn(f'\nExecStart="{OPTIONS["prefix"]}/bin/musterd" --config',
                      (PREFIX / 'lib/systemd/system/musterd.service').read_text())

    def test_the_licence_is_there(self):
        self.assertIn('Apache License', (PREFIX / 'share/doc/muster/LICENSE').read_text())
