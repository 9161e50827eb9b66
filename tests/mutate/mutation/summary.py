# SPDX-License-Identifier: Apache-2.0
"""Prints the survivors with their diffs, and the table by folder."""
import os
from collections.abc import Iterable
from pathlib import Path

from .change import Change, diff, read_source
from .harmless import HARMLESS
from .journal import NOTICED, SURVIVED

Outcomes = dict[Change, str]  # the outcome of the verdict, or 'harmless'


def in_order(changes: Iterable[Change]) -> list[Change]:
    return sorted(changes, key=lambda change: (change.path, change.lines.start, change.id))


def print_change(change: Change, root: Path, note: str = '') -> None:
    print(f'{change}{note}\n{diff(change, read_source(root / change.path))}')


def print_survivors(outcomes: Outcomes, root: Path) -> None:
    survivors = in_order(change for change, outcome in outcomes.items() if outcome in SURVIVED)
    for change in survivors:
        print_change(change, root, ': survives' if outcomes[change] == 'survived' else
                     ': survives; no test brings about the case in which it differs')
    if survivors:
        first = survivors[0]
        print('Add a test that notices each, and try it with --only ID. If one harms nobody, say '
              f'why in a list of\n{HARMLESS}/, as in '
              f'`{first.id} {first.path} {first.scope}: REASON`.\n')


def share(count: int, total: int) -> str:
    return f'{count} ({100 * count / total:.0f} %)'


def print_table(outcomes: Outcomes) -> None:
    """In Markdown. The last column is right only if unit tests ran last."""
    folders: dict[str, list[str]] = {}
    for change, outcome in outcomes.items():
        if outcome in NOTICED + SURVIVED:
            folders.setdefault(os.path.dirname(change.path), []).append(outcome)
    rows = [(f'`{folder}`', row) for folder, row in sorted(folders.items())]
    rows += [('all', sum(folders.values(), []))] if folders else []
    print('| folder | changes | noticed | by scenarios and fuzzer alone |')
    print('| --- | --- | --- | --- |')
    for name, row in rows:
        noticed = sum(outcome in NOTICED for outcome in row)
        print(f'| {name} | {len(row)} | {share(noticed, len(row))} '
              f"| {share(noticed - row.count('unit test'), len(row))} |")
    print()


def print_counts(outcomes: Outcomes) -> int:
    """Returns the number of survivors."""
    def count(*wanted: str) -> int:
        return sum(outcome in wanted for outcome in outcomes.values())

    if outcomes:
        print(f"{len(outcomes)} changes. Dropped: {count('invalid')} do not compile, "
              f"{count('same code')} give the same code. Listed as harmless: {count('harmless')}.")
        print(f"Noticed: {count('unit test')} by unit tests, {count('scenario')} by scenarios, "
              f"{count('fuzzer')} by the fuzzer. Survivors: {count(*SURVIVED)}.")
    print(f"mutate: {count(*NOTICED, 'harmless')} passed, {count(*SURVIVED)} failed")
    return count(*SURVIVED)
