# SPDX-License-Identifier: Apache-2.0
"""Serves a workload from an embedded store."""
import json
import sqlite3
import sys
from collections.abc import Callable
from typing import Any


class Refused(Exception):
    """The operation had no effect."""


def serve(perform: Callable[[str, Any, Any], object]) -> None:
    """Calls perform(function, key, value). Carries on after I/O errors, and exits after others."""
    print('ready')
    for op in map(json.loads, sys.stdin):
        try:
            outcome = {'type': 'ok', 'value': perform(op['f'], op.get('key'), op.get('value'))}
        except Refused:
            outcome = {'type': 'fail'}
        except (OSError, sqlite3.OperationalError) as error:
            outcome = {'type': 'info', 'error': str(error)}
        print(json.dumps({'id': op['id'], **outcome}))
