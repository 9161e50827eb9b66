# SPDX-License-Identifier: Apache-2.0
# Code that is not ours: the kit that wraps it, the fuzzer's word about it, and C++.
stranger_exe = executable('stranger', 'stranger.c', dependencies: muster_dep)
puppet_exe = executable('puppet', 'puppet.c', dependencies: muster_dep)
