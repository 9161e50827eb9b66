# The command line as a user meets it: ours, and one with a process that makes trouble.
trouble_exe = executable('trouble', 'trouble.c', dependencies: muster_dep)
test('cli', find_program('run-cli-tests'), args: [muster_exe, trouble_exe], suite: 'cli',
  timeout: 600)
