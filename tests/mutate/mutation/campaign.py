# SPDX-License-Identifier: Apache-2.0
"""Tries changes: through the sieve, into builds with a switch, through the stages."""
import itertools
from collections.abc import Container
from pathlib import Path

from .build_folder import BuildFolder
from .change import Change
from .commands import in_parallel, say
from .journal import DROPPED, NOTICED, Journal, Verdict
from .sieve import Sieve
from .stages import Limits, Stages
from .switch_build import SwitchBuild

CHANGES_IN_A_BUILD = 500  # more would slow every run down, fewer would need more baselines
WAITING = Verdict('waiting')  # the change has passed the sieve


class Campaign:
    def __init__(self, build: BuildFolder, work: Path, limits: Limits, simulator_first: bool,
                 jobs: int) -> None:
        self.build = build
        self.work = work
        self.limits = limits
        self.simulator_first = simulator_first
        self.jobs = jobs
        self.sieve = Sieve(build, work)
        self.journal = Journal(work, build.root, f'{limits} {simulator_first}')
        self.verdicts = self.journal.verdicts

    def sift(self, change: Change) -> None:
        if change.id not in self.verdicts:
            reason = self.sieve.reason_to_drop(change)
            self.journal.add(change.id, Verdict(reason) if reason else WAITING)

    def draw(self, changes: list[Change], count: int) -> list[Change]:
        """The first changes, so many that `count` of them pass the sieve."""
        drawn: list[Change] = []
        while count > 0 and (more := changes[len(drawn):len(drawn) + count]):
            in_parallel(self.sift, more, self.jobs)
            count -= sum(self.verdicts[change.id].outcome not in DROPPED for change in more)
            drawn += more
        return drawn

    def judge(self, stages: Stages, change: Change) -> Verdict:
        order = [('scenario', stages.scenarios), ('fuzzer', stages.fuzzer)]
        order.insert(len(order) if self.simulator_first else 0, ('unit test', stages.unit_tests))
        outcome = 'not reached'
        for name, stage in order:
            for failure in stage(change):
                if failure:
                    return Verdict(name, failure)
                outcome = 'survived'
        return Verdict(outcome)

    def try_all(self, changes: list[Change], harmless: Container[str]) -> None:
        """Give a verdict to each change that has passed the sieve and is not harmless."""
        waiting = [change for change in changes
                   if self.verdicts[change.id] == WAITING and change.id not in harmless]
        if not waiting:
            return
        say(f'{len(waiting)} changes to try')
        self.build.update(self.jobs)
        done = itertools.count(1)

        def try_one(change: Change) -> None:
            verdict = self.judge(stages, change)
            self.journal.add(change.id, verdict)
            words = ': '.join(verdict) if verdict.outcome in NOTICED else verdict.outcome.upper()
            say(f'[{next(done)}/{len(waiting)}] {change}: {words}')

        for first in range(0, len(waiting), CHANGES_IN_A_BUILD):
            batch = waiting[first:first + CHANGES_IN_A_BUILD]
            switched = SwitchBuild(self.build, batch, self.work / 'switched', self.jobs)
            stages = Stages(switched, self.limits, self.jobs)
            in_parallel(try_one, batch, self.jobs)
