# SPDX-License-Identifier: Apache-2.0
"""The table and the verdict of compare-campaigns."""
import statistics
import sys
from collections.abc import Callable

from campaign_subjects import OVERRUN, Subject
from packages import BenchError
from published_bug import Campaign

BUDGET = 30 * 60  # CPU seconds for both builds, including stored results


def describe(result: Campaign, is_buggy: bool) -> str:
    if is_buggy:
        outcome = 'found' if result.finding else 'missed'
        return f'{outcome} in {result.seconds:.1f} s ({result.runs})'
    return '; '.join([f'{result.runs / result.seconds:.2f} inputs/s ({result.runs})',
                      *sorted(set(result.others))])


def regression(old: Campaign, new: Campaign, is_buggy: bool) -> str:
    """Empty if there is none."""
    if is_buggy:
        return 'LOST' if old.finding and not new.finding else ''
    return 'NEW FALSE ALARM' if set(new.others) - set(old.others) else ''


def print_totals(bugs: list[list[Campaign]], correct: list[list[Campaign]]) -> None:
    both = [row for row in bugs if all(each.finding for each in row)]
    for i, build in enumerate(('old', 'new')):
        print(f'{build}: {sum(bool(row[i].finding) for row in bugs)} of {len(bugs)} bugs found, '
              f'the {len(both)} common ones in {sum(row[i].seconds for row in both):.0f} CPU s; '
              f'false alarms on {sum(bool(row[i].others) for row in correct)} of {len(correct)} '
              'correct systems')
    factors = [new.runs / new.seconds / (old.runs / old.seconds)
               for old, new in correct if old.runs and new.runs]
    if factors:
        print(f'inputs per CPU second: {statistics.geometric_mean(factors):.2f} times the old '
              "build's (geometric mean)")


def compare(names: list[str], load: Callable[[str], tuple[Subject, Subject]]) -> int:
    """Prints the table, and returns the exit code. load: the old and the new side of a row."""
    rows: dict[bool, list[list[Campaign]]] = {True: [], False: []}
    spent, has_regressed, is_incomplete = 0.0, False, False
    print('| Row | Old (inputs) | New (inputs) | Regression |\n' + '| --- ' * 4 + '|')
    for name in names:
        try:
            sides, results = load(name), []
            for side in sides:
                if spent + side.limit * OVERRUN > BUDGET:
                    raise BenchError('the budget is used up; name this row to run it alone')
                results.append(side.measure())
                spent += results[-1].seconds
        except BenchError as error:
            print(f'{name}: {error}', file=sys.stderr)
            is_incomplete = True
            continue
        (old, new), is_buggy = results, sides[0].is_buggy
        verdict = regression(old, new, is_buggy)
        has_regressed |= bool(verdict)
        rows[is_buggy].append(results)
        print(f'| {name} | {describe(old, is_buggy)} | {describe(new, is_buggy)} | {verdict} |',
              flush=True)
    print()
    print_totals(rows[True], rows[False])
    print(f'{spent / 60:.1f} CPU minutes, including stored results')
    return 1 if has_regressed else 2 if is_incomplete else 0
