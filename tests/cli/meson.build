# The command line as a user meets it: ours, and one with a process that makes trouble.
trouble_exe = executable('trouble', 'trouble.c', dependencies: muster_dep)
# Tests are found when they run, so a new test_*.py needs no entry here.
foreach shard : ['1', '2', '3', '4']
  test('cli-' + shard, find_program('run-cli-tests'), args: [muster_exe, trouble_exe], suite: 'cli',
    env: {'MUSTER_TEST_SHARD': shard + '/4'}, timeout: 600, priority: 1)
endforeach
test('cli-slow', find_program('run-cli-tests'), args: [muster_exe, trouble_exe],
  suite: ['cli', 'slow'], env: {'MUSTER_TEST_PREFIX': 'slow_test'}, timeout: 600)
