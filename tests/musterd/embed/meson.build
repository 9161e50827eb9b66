# SPDX-License-Identifier: Apache-2.0
# Applications that embed a member, linked as a user's would be.
pytest_programs += executable('embedding_cases', 'embedding_cases.c', dependencies: musterd_dep)
pytest_programs += executable('reporter', '../../../examples/embed/reporter.c',
  dependencies: musterd_dep)
