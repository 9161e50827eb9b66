# SPDX-License-Identifier: Apache-2.0
# Debian's libraft, wrapped (docs/how-to/c-libraries.md). Its next version has another interface.
libraft_dep = dependency('raft', version: ['>=0.15', '<0.16'], required: false)
if libraft_dep.found()
  libraft_exe = executable('libraft', 'libraft.c', 'replicated_register.c',
    dependencies: [muster_dep, libraft_dep],
    c_args: '-Wno-unused-parameter') # of the library's callbacks
endif
