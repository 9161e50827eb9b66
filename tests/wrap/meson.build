# SPDX-License-Identifier: Apache-2.0
# Code that is not ours: the kit that wraps it, the fuzzer's word about it, and C++.
stranger_exe = executable('stranger', 'stranger.c', dependencies: muster_dep)
puppet_exe = executable('puppet', 'puppet.c', dependencies: muster_dep)
wrap_tests = {
  'test_findings': stranger_exe,
  'test_kit': puppet_exe,
  'test_raft_properties': puppet_exe,
}
if is_variable('libraft_exe')
  wrap_tests += {'test_libraft': libraft_exe}
endif
if get_option('b_sanitize') == 'none' and not get_option('b_coverage')
  wrap_tests += {'test_linking': muster_archive} # it links the archive by hand
endif
foreach name, program : wrap_tests
  test(name.replace('test_', 'wrap-'), python, suite: 'wrap', timeout: 240,
    args: ['-B', '-m', 'unittest', name], workdir: meson.current_source_dir(),
    env: {'PROGRAM': program.full_path()}, depends: program)
endforeach
