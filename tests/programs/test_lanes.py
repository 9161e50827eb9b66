# SPDX-License-Identifier: Apache-2.0
"""The lanes in a failure's summary show each node as it was."""
import json
import re


def test_a_node_is_up_again_after_a_power_failure_while_it_was_down(project):
    (project.path / 's.yaml').write_text(json.dumps({
        'version': 2, 'duration': '60s', 'seeds': 1,
        'cluster': {'process': 'command', 'groups': {
            'app': {'run': ['sleep', '999']},
            'job': {'run': ['sh', '-c', 'sleep 50; kill -SEGV $$']}}},
        'timeline': [{'at': '2s', 'for': '2s', 'crash': 'app', 'disk': 'cached'},
                     {'at': '3s', 'for': '2s', 'crash': 'app', 'disk': 'torn'}]}))
    assert re.search(r'(?m)^ +app +─+[^─\n]*─{20}', project.fails('run', 's.yaml'))
