# SPDX-License-Identifier: Apache-2.0
"""The benchmark of planted policy bugs keeps up with the policies."""
import pytest

from policy_bugs import BUGS


@pytest.mark.parametrize('bug', BUGS, ids=lambda bug: bug.name)
def test_bug_applies(bug):
    assert bug.text() != bug.policy.correct_text()
