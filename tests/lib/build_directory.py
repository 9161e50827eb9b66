# SPDX-License-Identifier: Apache-2.0
"""The Meson build directory under test: $MUSTER_TEST_BUILD, or build/ in the source tree."""
import functools
import json
import os
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
BUILD = Path(os.environ.get('MUSTER_TEST_BUILD') or ROOT / 'build').resolve()
# The environment before conftest.py changes it, for commands that may start pytest again.
SYSTEM_PYTHON = '/usr/bin/python3'  # for programs under test; the tests run on another
CALLER_ENVIRONMENT = {name: value for name, value in os.environ.items()
                      if not name.startswith('PYTEST_')}


def built(path: str) -> str:
    """The absolute path of a build output, such as `tools/muster`."""
    return str(BUILD / path)


@functools.cache
def introspect(subject: str) -> Any:
    """The result of `meson introspect --SUBJECT`. Raises OSError if BUILD is not configured."""
    return json.loads((BUILD / 'meson-info' / f'intro-{subject}.json').read_bytes())


def has_target(name: str) -> bool:
    return any(target['name'] == name for target in introspect('targets'))


def has_option(name: str) -> bool:
    """Whether an option such as `b_sanitize` or `b_coverage` is on."""
    return any(option['name'] == name and option['value'] not in ('none', False, [])
               for option in introspect('buildoptions'))
