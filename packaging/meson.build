# SPDX-License-Identifier: Apache-2.0
# What `meson install` puts beside the programs and libmuster.a; see docs/reference/installation.md.
fs = import('fs')
datadir = get_option('datadir')
docdir = datadir / 'doc' / 'muster'
installed_targets = [muster_archive] # for the test that installs them

# ---- the library ----

# The list defines the API: the installed headers, the exports of libmuster.so and the reference.
public_headers = []
foreach header : fs.read('public-headers.txt').split()
  public_headers += header.startswith('live/') ? [] : files('..' / header) # in libmusterd.a
  install_headers('..' / header, subdir: 'muster' / fs.parent(header))
endforeach
exports = custom_target(output: 'libmuster.exports', input: public_headers, capture: true,
  command: [find_program('list-exports'), host_machine.system(), '@INPUT@'])

# Programs fill in structs of the headers, and until 1.0 a minor version may change these.
version_parts = meson.project_version().split('.')
abi_version = version_parts[0] == '0' ? '0.' + version_parts[1] : version_parts[0]
if host_machine.system() == 'darwin'
  export_args = ['-Wl,-exported_symbols_list', '-Xlinker', exports.full_path()]
  shared_name = 'libmuster.' + abi_version + '.dylib'
else
  export_args = ['-Xlinker', '--version-script=' + exports.full_path()] # -Wl splits at commas
  export_args += '-Wl,-Bsymbolic-functions'
  shared_name = 'libmuster.so.' + abi_version
endif
# A sanitizer of clang leaves its names to the program; -Ddefault_library=static suits -static.
with_shared = (get_option('default_library') != 'static' and get_option('b_staticpic') and
  not get_option('fuzz').enabled())
if with_shared
  installed_targets += shared_library('muster', link_whole: library_parts,
    dependencies: [library_deps, zlib_dep], link_args: export_args, link_depends: exports,
    override_options: ['b_lundef=' + (get_option('b_sanitize') == 'none').to_string()],
    version: meson.project_version(), soversion: abi_version, install: true)
endif

archive_needs = [yaml_dep.name(), lua_dep.name(), jansson_dep.name()]
archive_needs += bundles_zlib ? [] : ['zlib']
import('pkgconfig').generate(name: 'muster', subdirs: 'muster',
  description: 'Deterministic simulator for software that must have one leader',
  libraries: ['-L${libdir}', '-lmuster', with_shared ? [] : '-lm'], libraries_private: '-lm',
  requires: with_shared ? [] : archive_needs, requires_private: archive_needs,
  install_dir: get_option('libdir') / 'pkgconfig')

wheel_parts = [muster_exe]
# For other languages, and so only with live/instance.h. No libmusterd.so links to it, because
# -lmusterd must go on finding the archive, which also has the functions for policies.
if live_dep.found() and with_shared
  member_exports = custom_target(output: 'libmusterd.exports', input: '../live/instance.h',
    capture: true, command: [find_program('list-exports'), host_machine.system(), '@INPUT@'])
  musterd_shared = shared_library('musterd', name_suffix: 'so.' + abi_version,
    link_whole: live_lib, dependencies: [trace_dep, daemon_deps], link_depends: member_exports,
    link_args: ['-Wl,-z,relro,-z,now', # -fhardened adds these only to a program
      '-Xlinker', '--version-script=' + member_exports.full_path()],
    override_options: ['b_lundef=' + (get_option('b_sanitize') == 'none').to_string()],
    install: true)
  installed_targets += musterd_shared
  wheel_parts += [musterd_shared, guard_exe]
endif
alias_target('wheel-parts', wheel_parts)

daemon_needs = []
if live_dep.found()
  installed_targets += musterd_archive
  foreach dep : daemon_deps
    daemon_needs += dep.name()
  endforeach
  import('pkgconfig').generate(name: 'musterd', subdirs: 'muster',
    description: 'The daemon musterd, for programs that embed a member or add a recovery policy',
    libraries: ['-L${libdir}', '-lmusterd', '-lm', '-pthread'], requires: daemon_needs,
    install_dir: get_option('libdir') / 'pkgconfig')
endif

# CMake finds the prefix by the place of this file, so that an installed tree can be moved.
cmake_dir = get_option('libdir') / 'cmake' / 'muster'
cmake_prefix = '${CMAKE_CURRENT_LIST_DIR}'
foreach folder : cmake_dir.split('/')
  cmake_prefix = fs.is_absolute(cmake_dir) ? get_option('prefix') : cmake_prefix / '..'
endforeach
cmake_values = {
  'PREFIX': cmake_prefix,
  'VERSION': meson.project_version(),
  'ABI_VERSION': abi_version,
  'SHARED_NAME': with_shared ? shared_name : '',
  'ARCHIVE_NEEDS': ' '.join(archive_needs),
  'DAEMON_NEEDS': ' '.join(daemon_needs),
  'BINDIR': get_option('bindir'),
  'LIBDIR': get_option('libdir'),
  'INCLUDEDIR': get_option('includedir'),
}
foreach name : ['muster-config.cmake', 'muster-config-version.cmake']
  configure_file(input: 'cmake' / name + '.in', output: name, configuration: cmake_values,
    install_dir: cmake_dir)
endforeach

# ---- scenarios, examples, pages ----

install_subdir('../scenarios', install_dir: datadir / 'muster')
install_subdir('../examples', install_dir: datadir / 'muster',
  exclude_files: ['meson.build', 'raft/meson.build'])
install_data('../sim/hosts/library/raft_properties.c', install_dir: datadir / 'muster' / 'examples')
install_subdir('../docs', install_dir: docdir)
install_data('../README.md', '../CHANGELOG.md', '../LICENSE', install_dir: docdir)

# ---- the service ----

if live_dep.found()
  configure_file(input: 'musterd.service', output: 'musterd.service', capture: true,
    command: ['sed', 's|=/usr/bin/musterd|="' + bindir / 'musterd"|', '@INPUT@'],
    install_dir: 'lib/systemd/system')
  install_data('muster.sysusers', install_dir: 'lib/sysusers.d', rename: 'muster.conf')
  install_data('muster.tmpfiles', install_dir: 'lib/tmpfiles.d', rename: 'muster.conf')
  install_data('muster.logrotate', install_dir: get_option('sysconfdir') / 'logrotate.d',
    rename: 'muster')
  install_data('musterd-actions.conf', 'one-machine.yaml', install_dir: docdir)
endif

# ---- what the programs print: manual pages, completion, schemas ----

if not meson.can_run_host_binaries()
  message('the programs cannot run here: no manual pages, completion or schemas; ' +
    'name an exe_wrapper in the cross file to get them')
  subdir_done()
endif

# For each program its section of the manual, and the line that `man -k` shows.
manual_pages = [[muster_exe, '1', 'test software that must have one leader in a simulated world']]
if live_dep.found()
  manual_pages += [
    [musterd_exe, '8', 'elect a leader and run recovery actions'],
    [fence_exe, '1', 'run a command at most once, and never for a former leader'],
    [lead_exe, '1', 'run a program while this member leads'],
    [guard_exe, '8', 'end the program of a leader before its lease ends'],
  ]
endif
if is_variable('musterctl_exe')
  manual_pages += [[musterctl_exe, '1', 'show a cluster of musterd, and give it commands']]
endif
help_to_man = find_program('help-to-man')
foreach page : manual_pages
  name = page[0].name()
  help = custom_target(output: name + '.help', capture: true,
    command: [page[0], name == 'muster' ? ['help', '--all'] : '--help'])
  installed_targets += custom_target(output: name + '.' + page[1], input: help, capture: true,
    command: [help_to_man, name, page[1], meson.project_version(), page[2], '@INPUT@'],
    install: true, install_dir: get_option('mandir') / 'man' + page[1])
endforeach

foreach shell, path : {
  'bash': 'bash-completion/completions/muster',
  'zsh': 'zsh/site-functions/_muster',
  'fish': 'fish/vendor_completions.d/muster.fish',
}
  installed_targets += custom_target('completion-' + shell, output: fs.name(path), capture: true,
    command: [muster_exe, 'completion', shell], install: true,
    install_dir: datadir / fs.parent(path))
endforeach

foreach kind : ['scenario', 'config']
  installed_targets += custom_target('schema-' + kind, output: kind + '.json', capture: true,
    command: [muster_exe, 'schema', kind], install: true,
    install_dir: datadir / 'muster' / 'schema')
endforeach
