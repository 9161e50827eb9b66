# SPDX-License-Identifier: Apache-2.0
"""The command line of tools/mutate."""
import argparse
import fcntl
import os
import signal
import sys
from pathlib import Path
from typing import NoReturn

from . import selection, summary
from .build_folder import BuildFolder
from .campaign import Campaign
from .catalogue import core_files, list_changes
from .change import KINDS, Change
from .commands import Failure, say, stop_all
from .harmless import Entry, outdated_entries, read_harmless
from .journal import DROPPED
from .stages import Limits
from .touched_lines import NoHistory, find_base, touched_lines

EXIT_SURVIVORS, EXIT_USAGE, EXIT_FAILURE, EXIT_INTERRUPTED = 1, 64, 70, 130
CHANGED_SAMPLE = 8
SCENARIOS = ('scenarios', 'tests/findings')


class Parser(argparse.ArgumentParser):
    def error(self, message: str) -> NoReturn:
        self.exit(EXIT_USAGE, f'{self.prog}: {message}; see --help\n')


def count(text: str) -> int:
    if not text.isdecimal():
        raise argparse.ArgumentTypeError(f"'{text}' is no whole number")
    return int(text)


def positive(text: str) -> int:
    if count(text) == 0:
        raise argparse.ArgumentTypeError('must be at least 1')
    return int(text)


def parse_options() -> argparse.Namespace:
    parser = Parser(
        prog='tools/mutate', formatter_class=argparse.RawDescriptionHelpFormatter,
        description='change core/ in the ways that people err, and list what no test notices',
        epilog='kinds of changes:\n' + '\n'.join(f'  {kind:12}{what}'
                                                 for kind, what in KINDS.items()))
    add = parser.add_argument
    add('paths', nargs='*', metavar='PATH', help='files and folders of core/ [all]')
    add('--sample', type=positive, metavar='N',
        help=f'draw N changes [all; {CHANGED_SAMPLE} with --changed]')
    add('--seed', type=count, default=1, metavar='N', help='of the sample [1]')
    add('--changed', action='store_true',
        help='only lines with uncommitted edits, or else those of the last commit')
    add('--since', metavar='COMMIT', default='', help='--changed, for all edits since this commit')
    add('--kind', action='append', choices=KINDS, metavar='KIND', help='only this kind; repeatable')
    add('--only', action='append', metavar='ID',
        help='only this change, even if it is listed as harmless; repeatable')
    add('--list', action='store_true', help='print the changes with their diffs, and try none')
    add('--table', action='store_true',
        help='run unit tests last, and print by folder what scenarios and fuzzer notice alone')
    add('--scenarios', action='append', metavar='PATH',
        help=f"from the root of the tree; repeatable [{' and '.join(SCENARIOS)}]")
    add('--runs', type=count, default=300, metavar='N',
        help='runs of scenarios for a change; every scenario that reaches it has one [300]')
    add('--fuzz', type=count, default=200, metavar='N', help='inputs of the fuzzer [200]')
    add('-j', '--jobs', type=positive, default=os.cpu_count() or 1, metavar='N',
        help='programs that run at a time [processors]')
    add('--build', type=Path, default=Path(__file__).resolve().parents[3] / 'build', metavar='DIR',
        help="meson's build folder of the tree [build]")
    add('--work', type=Path, metavar='DIR', help='for verdicts and programs [mutate/ in the build]')
    options = parser.parse_args()
    options.changed = options.changed or bool(options.since)
    return options


def find_touched(options: argparse.Namespace, root: Path) -> dict[str, list[range]]:
    try:
        base = find_base(root, options.since)
    except NoHistory as reason:
        if options.since:
            raise Failure(f"cannot compare with '{options.since}': {reason}") from reason
        print(f'no change is tried: {reason}')
        return {}
    touched = touched_lines(root, base)
    print(f'files of core/ with new lines since {base}: {len(touched)}', flush=True)
    return touched


def choose_changes(options: argparse.Namespace, build: BuildFolder, work: Path,
                   harmless: dict[str, Entry]) -> list[Change]:
    """In the order in which a sample takes them."""
    files = selection.files_below(core_files(build), options.paths, build.root)
    touched = find_touched(options, build.root) if options.changed else None
    if touched is not None:
        files = [file for file in files if file in touched]
    changes = list_changes(build, files, work / 'catalogue', options.jobs)
    for place in outdated_entries(harmless, changes, build.root):
        say(f'{place}: warning: this change no longer exists; remove the line')
    if touched is not None:
        changes = selection.on_lines(changes, touched)
    if options.kind:
        changes = [change for change in changes if change.kind in options.kind]
    if options.only:
        changes = selection.with_ids(changes, options.only)
    changes = selection.shuffled(changes, options.seed)
    # Cut before the sieve: what it drops depends on the compiler, and the choice must not.
    return changes[:options.sample or CHANGED_SAMPLE] if options.changed else changes


def mutate(options: argparse.Namespace, build: BuildFolder, work: Path) -> int:
    harmless = read_harmless(build.root)
    changes = choose_changes(options, build, work, harmless)
    if options.list:
        for change in summary.in_order(changes[:options.sample]):
            summary.print_change(change, build.root,
                                 ': listed as harmless' if change.id in harmless else '')
        return 0
    if options.only:
        harmless = {}
    limits = Limits(tuple(options.scenarios or SCENARIOS), options.runs, options.fuzz)
    campaign = Campaign(build, work, limits, options.table, options.jobs)
    drawn = campaign.draw(changes, options.sample or len(changes))
    try:
        campaign.try_all(drawn, harmless)
    finally:  # a campaign that is stopped shows its survivors so far
        outcomes = {change: campaign.verdicts[change.id].outcome for change in drawn}
        outcomes.update({change: 'harmless' for change, outcome in outcomes.items()
                         if change.id in harmless and outcome not in DROPPED})
        summary.print_survivors(outcomes, build.root)
    if options.table:
        summary.print_table(outcomes)
    return EXIT_SURVIVORS if summary.print_counts(outcomes) else 0


def main() -> int:
    options = parse_options()
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        build = BuildFolder(options.build)
        work = (options.work or build.folder / 'mutate').resolve()
        work.mkdir(parents=True, exist_ok=True)
        with open(work / 'lock', 'wb') as lock:
            try:
                fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError as error:
                raise Failure(f"another tools/mutate works in '{work}'; give this one a folder "
                              'of its own with --work') from error
            return mutate(options, build, work)
    except BrokenPipeError:  # as with `--list | head`
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        return 0 if options.list else EXIT_FAILURE
    except (Failure, OSError) as failure:
        say(f'tools/mutate: {failure}')
        return EXIT_FAILURE
    except KeyboardInterrupt:
        stop_all()
        say('tools/mutate: stopped; the same command continues')
        return EXIT_INTERRUPTED


if __name__ == '__main__':
    sys.exit(main())
