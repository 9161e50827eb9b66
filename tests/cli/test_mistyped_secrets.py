# SPDX-License-Identifier: Apache-2.0
"""An error about an unknown key does not quote a value that may be a secret."""
import pytest


@pytest.mark.parametrize('key', ['token', 'tokn', 'admin_token', 'api-key', 'secert', 'credentials',
                                 'Authorization', 'lisen'])
def test_the_value_is_masked(project, key):
    project.write('node.yaml', f'node: n1\nmembers: [n1]\n{key}: hunter2hunter2\n')
    said = project.exits([65], 'lint', 'node.yaml')
    assert f"'{key}'" in said
    assert ('hunter2' in said) == (key == 'lisen')
