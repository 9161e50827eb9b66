# SPDX-License-Identifier: Apache-2.0
"""Schedules the tests of a check on one pool of pytest-xdist workers, for tests/run-suites.

One worker per processor runs the tests that compute. Real-time tests mostly sleep, so they get
further workers, with a higher priority. The longest modules start first.
"""
import os
from collections import deque
from typing import Any

import pytest

from case_selection import REAL_TIME_WORKERS, Case, by_step

PROCESSORS = (len(os.sched_getaffinity(0)) if hasattr(os, 'sched_getaffinity')
              else os.cpu_count() or 2)
NICENESS = 10  # so that other tests do not stall daemons in real time
Worker = Any  # xdist's WorkerController, which has no type annotations


def work_units(cases: list[Case]) -> deque[list[Case]]:
    """A module's cases stay together, so that each worker sets it up once."""
    units: dict[str, list[Case]] = {}
    for step in sorted(by_step(cases).values(), key=lambda step: -sum(c.seconds for c in step)):
        for case in step:
            units.setdefault(case.group or case.id, []).append(case)
    return deque(units.values())


class Pool:
    """A pytest plugin, and the scheduler that it gives to xdist. Start it with `size` workers."""

    def __init__(self, cases: list[Case]) -> None:
        self.count = len(cases)
        self.queues = {kind: work_units([case for case in cases if case.is_real_time == kind])
                       for kind in (False, True)}
        self.vacancies = ([False] * min(PROCESSORS, len(self.queues[False])) +
                          [True] * min(REAL_TIME_WORKERS, len(self.queues[True])))
        self.size = len(self.vacancies)
        self.queue_of: dict[Worker, deque[list[Case]]] = {}
        self.indexes: dict[Worker, dict[str, int]] = {}  # of each case, in its collection
        self.pending: dict[Worker, deque[str]] = {}

    def pytest_sessionstart(self, session: pytest.Session) -> None:
        self.session = session

    def pytest_configure_node(self, node: Worker) -> None:
        """conftest.py applies these settings in the worker."""
        is_real_time = self.vacancies.pop(0)
        queue = self.queue_of[node] = self.queues[is_real_time]
        node.workerinput['modules'] = sorted({case.module for unit in queue for case in unit})
        node.workerinput['niceness'] = 0 if is_real_time else NICENESS

    def pytest_xdist_make_scheduler(self) -> 'Pool':
        return self

    def refill(self, worker: Worker) -> None:
        """Gives it one more unit. A worker starts a case only once it knows the next one."""
        if len(self.pending[worker]) >= 2 or worker.shutting_down:
            return
        if not self.queue_of[worker]:
            worker.shutdown()
            return
        known = self.indexes[worker]  # tests/run-suites reports any other case as not run
        ids = [case.id for case in self.queue_of[worker].popleft() if case.id in known]
        self.pending[worker] += ids
        worker.send_runtest_some([known[each] for each in ids])

    # The rest is xdist's protocol for schedulers.

    @property
    def nodes(self) -> list[Worker]:
        return list(self.pending)

    @property
    def collection_is_completed(self) -> bool:
        return len(self.indexes) == self.size

    @property
    def has_pending(self) -> bool:
        return any(self.pending.values())

    @property
    def tests_finished(self) -> bool:
        return self.collection_is_completed and all(each.shutting_down for each in self.pending)

    def add_node(self, node: Worker) -> None:
        self.pending[node] = deque()

    def add_node_collection(self, node: Worker, collection: list[str], *_: Any) -> None:
        self.indexes[node] = {name: index for index, name in enumerate(collection)}

    def schedule(self) -> None:
        self.session.testscollected = self.count  # for the percentages
        while any(len(self.pending[each]) < 2 and not each.shutting_down for each in self.pending):
            for worker in self.pending:
                self.refill(worker)

    def mark_test_complete(self, node: Worker, *_: Any) -> None:
        self.pending[node].popleft()
        self.schedule()

    def remove_node(self, node: Worker) -> str | None:
        """Returns the case in which it has crashed, if any."""
        return next(iter(self.pending.pop(node)), None)
