# SPDX-License-Identifier: Apache-2.0
"""The benchmark of planted policy bugs keeps up with the policies."""
import pytest

from build_directory import BUILD
from policy_bugs import BUGS, CARETAKER, ROLLOUT, ROOT
from policy_program import build_simulator


@pytest.mark.parametrize('bug', BUGS, ids=lambda bug: bug.name)
def test_bug_applies(bug):
    assert bug.text() != bug.policy.correct_text()


@pytest.mark.ci
@pytest.mark.parametrize('policy', [ROLLOUT, CARETAKER], ids=lambda policy: policy.name)
def test_correct_policy_passes(project, tmp_path, policy):
    project.program = build_simulator(BUILD, tmp_path / policy.name, policy.name,
                                      policy.correct_text())
    project.passes('fuzz', ROOT / policy.scenario, '--runs', 40)
