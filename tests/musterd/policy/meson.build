# SPDX-License-Identifier: Apache-2.0
# A custom simulator and daemon that share the object files of their policies.
fixed_drain = custom_target('fixed_drain', input: '../../../examples/policy/drain.c',
  output: 'fixed_drain.c', command: ['sed', '/BUG/d', '@INPUT@'], capture: true)
test_policies = static_library('test_policies', fixed_drain, 'sample_policies.c',
  'replaced_parts.c', 'rolling_policy.c', 'roster_policy.c', 'sentry_policy.c',
  '../../../examples/failover/failover.c',
  dependencies: core_dep.partial_dependency(includes: true))
policy_sim = executable('policy_sim', 'policy_main.c', link_with: test_policies,
  dependencies: muster_dep)
pytest_programs += policy_sim
if live_dep.found()
  pytest_programs += executable('policy_daemon', 'policy_main.c', c_args: '-DDAEMON',
    link_with: test_policies, dependencies: musterd_dep)
endif
test('policy-scenarios', policy_sim, suite: ['sim', 'ci'], workdir: meson.project_source_root(),
  args: ['run', 'tests/musterd/policy/scenarios', 'examples/failover/primary-fails.yaml',
    'examples/failover/reports', '--check-determinism', '--jobs', '1'],
  timeout: 120)
