# SPDX-License-Identifier: Apache-2.0
# The admin API and musterctl, with real daemons. tools/test-monitoring runs api-monitoring.
foreach name : ['api-answers', 'api-bad-requests', 'api-load', 'ctl-commands', 'three-members',
  'operator-feedback']
  # Meson's MALLOC_PERTURB_ fills every allocation, which triples the memory that api-load measures.
  test(name, find_program(name), env: name == 'api-load' ? {'MALLOC_PERTURB_': '0'} : {},
    args: meson.project_build_root() / 'tools', suite: ['admin', 'realtime'],
    depends: [musterd_exe, musterctl_exe, muster_exe, guard_exe], timeout: 240)
endforeach
