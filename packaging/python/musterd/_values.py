# SPDX-License-Identifier: Apache-2.0
"""Copies of the library's structs. Their words are those of the admin API."""
from __future__ import annotations

import dataclasses
import json
import threading
from typing import Any, TypeVar

from ._library import Result, c

T = TypeVar("T")


def text(data: bytes) -> str:
    return data.decode(errors="replace")


def copy(kind: type[T], struct: Any) -> T:
    values = (getattr(struct, name) for name in kind.__annotations__)
    return kind(*(text(value) if isinstance(value, bytes) else value for value in values))


@dataclasses.dataclass(frozen=True)
class Status:
    """What a member knew at one moment. Before acting as the leader, read `Member.epoch`."""

    node: str
    leader: str  # empty: none is known
    epoch: int  # of that leader; 0: none is known
    leads: bool
    mode: str  # "PRIMARY", "HEURISTIC", "SAFE" or "UNKNOWN"
    phase: str  # empty: the orchestrator has no phases
    is_paused: bool
    is_dry_run: bool
    not_ready: str | None  # why it does not take its full part in the cluster
    has_stopped: bool


@dataclasses.dataclass(frozen=True)
class Node:
    """A member of the cluster, as this one sees it."""

    name: str
    liveness: str  # "live", "suspect", "gone" or "unknown"
    phase: str  # empty: none is known
    leads: bool
    is_voter: bool
    has_health: bool  # False: ignore the score
    score_ppm: int  # from 0 to 1,000,000


@dataclasses.dataclass(frozen=True)
class Consensus:
    """The result of the members' vote on their health."""

    outcome: str  # "none", "decided", "no_quorum" or "split_brain"
    circuit: str  # like the mode, "UNKNOWN" unless decided
    mode: str
    voting: int
    needed: int
    agreement_ppm: int


@dataclasses.dataclass(frozen=True)
class HistoryEntry:
    """A line of `musterctl history`. A text that does not apply is empty, and a number 0."""

    kind: str  # "started", "ended", "skipped", "leader", "mode", "work" or "command"
    action: str
    subject: str  # a member, or the ID of a work item
    result: str
    reason: str
    epoch: int
    intent: int


class Task:
    """One attempt of a recovery action or of a work item, or a seal. Any thread may use it."""

    def __init__(self, pointer: Any) -> None:
        self._pointer, self._lock, task = pointer, threading.Lock(), pointer.contents
        self.action: str = text(task.action)
        self.subject: str = text(task.subject)  # a member, or the ID of a work item
        self.reason: str = text(task.reason)
        self.parameters: str = text(task.parameters)  # of the config or the work item
        self._metadata = text(task.metadata)
        self.epoch: int = task.epoch  # the fencing token for your target; 0: the action is local
        self.intent: int = task.intent  # the same in every attempt
        self.attempt: int = task.attempt  # from 1; 0: a seal
        self.target_epoch: int = 0  # set it to the highest epoch that the target knows

    @property
    def metadata(self) -> dict[str, Any]:
        """Of the anomaly; often empty."""
        return dict(json.loads(self._metadata or "{}"))

    @property
    def is_cancelled(self) -> bool:
        """Whether it must stop, or has ended. Ask before each step: this reads the clock, so it is
        right even if the event loop has been blocked and has not cancelled the action yet."""
        with self._lock:
            return self._pointer is None or bool(c.muster_task_is_cancelled(self._pointer))

    def _finish(self, result: Result) -> None:
        with self._lock:
            pointer, self._pointer = self._pointer, None
        c.muster_task_finish(pointer, result.value, self.target_epoch)
