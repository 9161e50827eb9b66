# SPDX-License-Identifier: Apache-2.0
# Code that is not ours: the kit that wraps it, the fuzzer's word about it, and C++.
pytest_programs += executable('stranger', 'stranger.c', dependencies: muster_dep)
pytest_programs += executable('puppet', 'puppet.c', dependencies: muster_dep)
