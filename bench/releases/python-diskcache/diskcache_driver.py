# SPDX-License-Identifier: Apache-2.0
"""Serves the `kv` workload from an Index. Odd values are large enough to get their own file."""
import contextlib
import os
from typing import Any

from diskcache import Index

from embedded.workload import Refused, serve

index = Index('/shared/index')
PADDING = 'x' * int(os.environ.get('PADDING', 40_000))
transaction = contextlib.nullcontext if 'NO_TRANSACTION' in os.environ else index.transact


def perform(function: str, key: str, value: Any) -> object:
    if function == 'read':
        return index.get(key, [None])[0]
    if function == 'write':
        index[key] = value, PADDING * (value % 2)
        return value
    with transaction():
        if perform('read', key, None) != value[0]:
            raise Refused
        perform('write', key, value[1])
    return value


serve(perform)
