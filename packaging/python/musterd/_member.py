# SPDX-License-Identifier: Apache-2.0
"""Connects an instance of libmusterd with asyncio. The library makes every decision."""
from __future__ import annotations

import asyncio
import ctypes
import inspect
import itertools
import json
import logging
import os
import weakref
from collections.abc import Awaitable, Callable, Mapping
from typing import Any, Self

from . import _library as lib
from ._library import Result, c
from ._values import Consensus, HistoryEntry, Node, Status, Task, copy, text

Action = Callable[[Task], Awaitable[Result | None]]
log = logging.getLogger("musterd")


class Error(Exception):
    """The member cannot start, has not started, or does not accept an event."""


class NotDone(Error):
    """The `outcome` of an event is "refused", "failed", "unknown" or "pending". After the last
    two, it may still take effect."""

    def __init__(self, outcome: str, message: str) -> None:
        super().__init__(outcome, message)
        self.outcome, self.message = outcome, message

    def __str__(self) -> str:
        return f"{self.outcome}: {self.message}"


class Member:
    """A member of a cluster that runs in this event loop, and stalls whenever that is blocked.

    config: the path of a musterd config. Its `health` and `actions` replace those given here.
    health: returns what a health file would contain, or None if the health is unknown.
    actions: an async function for each action's name; "default" stands for all others. It fails
        by raising an exception or by returning a Result, and is cancelled along with its task.
    seal: makes the target of `task.action` refuse epochs below `task.epoch`.
    on_change, on_history: get each new status, and each entry of the history.
    log_fd: for the JSON log, unless the config has `log.file`; -1: none.

    `epoch` and `stop` may be used from any thread.
    """

    def __init__(self, config: str | os.PathLike[str], *,
                 health: Callable[[], Mapping[str, Any] | None] | None = None,
                 actions: Mapping[str, Action] | None = None, seal: Action | None = None,
                 on_change: Callable[[Status], object] | None = None,
                 on_history: Callable[[HistoryEntry], object] | None = None,
                 log_fd: int = 2) -> None:
        for name, function in dict(health=health, on_change=on_change,
                                   on_history=on_history).items():
            if inspect.iscoroutinefunction(function):
                raise TypeError(f"{name} must return at once, so it cannot be an async function")
        self._health, self._actions, self._seal = health, dict(actions or {}), seal
        self._on_change, self._on_history = on_change, on_history
        self._instance = ctypes.c_void_p()
        self._jobs: dict[int, asyncio.Task[Result]] = {}  # by the address of the task
        self._replies: dict[int, asyncio.Future[str]] = {}  # by cookie
        self._cookies = itertools.count(1)
        self._changed, self._stopped = asyncio.Event(), asyncio.Event()
        self._reply_callback = lib.ReplyCallback(self._take_reply)
        self._options = options = lib.muster_instance_options(
            config=os.fsencode(config), log_fd=log_fd, cancel=lib.TaskCallback(self._cancel_task),
            on_change=lib.ChangeCallback(self._take_change))
        if health:
            options.health = lib.HealthCallback(self._give_health)
        if self._actions:
            options.act = lib.TaskCallback(self._begin_task)
            options.actions = (ctypes.c_char_p * (len(self._actions) + 1))(
                *(name.encode() for name in self._actions))
        if seal:
            options.seal = lib.TaskCallback(self._begin_task)
        if on_history:
            options.on_history = lib.HistoryCallback(self._take_history)

    # ---- starting and stopping ----

    async def startup(self) -> None:
        """Load the config, lock the state directory, and join the cluster in the background.
        Raises Error if the config cannot be used. An unreachable Redis is no error."""
        if self._instance:
            raise Error("a member starts only once; create a new one")
        error = lib.muster_instance_error()
        if not c.muster_instance_start(self._options, self._instance, error):
            raise Error(text(error.text))
        self._loop = asyncio.get_running_loop()
        self._loop.add_reader(c.muster_instance_fd(self._instance), self._dispatch)

    def stop(self) -> None:
        """Begin a graceful stop, in which running tasks end and the lease is released."""
        if self._instance:
            c.muster_instance_stop(self._instance)

    async def shutdown(self) -> None:
        """Stop, and wait until the member has stopped."""
        if self._instance:
            self.stop()
            await self._stopped.wait()

    async def run(self) -> None:
        """Start if necessary, and wait for the stop. Cancelling this shuts the member down."""
        if not self._instance:
            await self.startup()
        try:
            await self._stopped.wait()
        finally:
            await self.shutdown()

    async def __aenter__(self) -> Self:
        await self.startup()
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.shutdown()

    # ---- questions ----

    @property
    def epoch(self) -> int:
        """The epoch in which this member leads at this instant, or 0. Read it again before each
        piece of work, and give it to the target of that work as a fencing token."""
        return int(c.muster_instance_epoch(self._instance)) if self._instance else 0

    async def elect_leader(self) -> bool:
        """Wait until the cluster has a leader or this member has stopped, and return whether this
        member leads now. Members stand for election by themselves."""
        while not (self.epoch or (status := self.get_status()).has_stopped
                   or status.leader not in ("", status.node)):
            self._changed.clear()
            await self._changed.wait()
        return self.epoch != 0

    async def heartbeat(self) -> None:
        """Do the work that is due, such as a heartbeat. The event loop does so by itself."""
        self._dispatch()

    def get_status(self) -> Status:
        status = lib.muster_instance_status()
        c.muster_instance_status(self._started(), status)
        return copy(Status, status)

    def get_metrics(self) -> str:
        """In the text format of Prometheus."""
        address = c.muster_instance_metrics(self._started())
        if not address:
            raise MemoryError
        try:
            return text(ctypes.string_at(address))
        finally:
            lib.free(address)

    async def get_nodes(self) -> list[Node]:
        """All members, in the config's order."""
        nodes = (lib.muster_instance_node * lib.MEMBERS_MAX)()
        count = c.muster_instance_nodes(self._started(), nodes, len(nodes))
        return [copy(Node, node) for node in nodes[:count]]

    async def get_consensus(self) -> Consensus:
        consensus = lib.muster_instance_consensus()
        c.muster_instance_consensus(self._started(), consensus)
        return copy(Consensus, consensus)

    # ---- events and work ----

    async def handle_event(self, event: str, /, **fields: object) -> str:
        """Give any command of the admin API, as in handle_event("anomaly", type="power_fault",
        severity=0.9). Returns its message when it is done. Raises NotDone for any other outcome,
        and Error if it is malformed or the member has stopped."""
        cookie, error = next(self._cookies), lib.muster_instance_error()
        if not c.muster_instance_handle_event(
                self._started(), event.encode(), json.dumps(fields, ensure_ascii=False).encode(),
                lib.muster_instance_reply(self._reply_callback, cookie), error):
            raise Error(text(error.text))
        self._replies[cookie] = self._loop.create_future()
        return await self._replies[cookie]

    async def assign_work(self, id: str, action: str, parameters: str = "", *,
                          idempotent: bool = False) -> str:
        """Submit a work item, which the leader assigns to a member. Returns like handle_event, once
        the item is journaled. Its result comes to `on_history`, as the kind "work"."""
        return await self.handle_event("work", id=id, action=action, parameters=parameters,
                                       idempotent=idempotent)

    # ---- the library's callbacks, through which no exception can pass ----

    def _started(self) -> ctypes.c_void_p:
        if not self._instance:
            raise Error("the member has not started; use `async with`, or await startup()")
        return self._instance

    def _dispatch(self) -> None:
        if c.muster_instance_dispatch(self._started()) or self._stopped.is_set():
            return
        self._loop.remove_reader(c.muster_instance_fd(self._instance))
        # A stopped instance still answers questions, so it is freed only with this object.
        weakref.finalize(self, c.muster_instance_close, self._instance).atexit = False
        self._loop.call_soon(self._changed.set)
        self._stopped.set()

    def _give_health(self, _: object) -> int | None:
        try:
            health = self._health() if self._health else None
            if health is None:
                return None
            self._health_text = ctypes.create_string_buffer(json.dumps(dict(health)).encode())
            return ctypes.addressof(self._health_text)
        except BaseException as error:
            self._pass_on(error, "the health is unknown, because its function failed")
            return None

    def _pass_on(self, error: BaseException, message: str) -> None:
        def throw() -> None:
            raise error

        if isinstance(error, (KeyboardInterrupt, SystemExit)):
            self._loop.call_soon(throw)
        else:
            log.error(message, exc_info=error)

    def _take_change(self, _: object, status: Any) -> None:
        self._changed.set()
        if self._on_change:
            self._loop.call_soon(self._on_change, copy(Status, status.contents))

    def _take_history(self, _: object, entry: Any) -> None:
        if self._on_history:
            self._loop.call_soon(self._on_history, copy(HistoryEntry, entry.contents))

    def _take_reply(self, cookie: int, outcome: bytes, message: bytes) -> None:
        reply = self._replies.pop(cookie)
        if reply.cancelled():
            return
        if outcome == b"done":
            reply.set_result(text(message))
        else:
            reply.set_exception(NotDone(text(outcome), text(message)))

    def _begin_task(self, _: object, pointer: Any) -> None:
        address, task = ctypes.addressof(pointer.contents), Task(pointer)

        def finish(job: asyncio.Task[Result]) -> None:  # also if it never took a step
            del self._jobs[address]
            error = None if job.cancelled() else job.exception()
            if error:
                log.error("%s for %s failed", task.action, task.subject, exc_info=error)
            task._finish(Result.FAILED if error or job.cancelled() else job.result())

        self._jobs[address] = job = self._loop.create_task(self._carry_out(task), name=task.action)
        job.add_done_callback(finish)

    async def _carry_out(self, task: Task) -> Result:
        await asyncio.sleep(0)  # an eager task would otherwise begin inside the callback
        if task.is_cancelled:
            return Result.FAILED
        action = (self._seal if self._seal and task.attempt == 0
                  else self._actions.get(task.action) or self._actions["default"])
        result = await action(task)
        if result is not None and not isinstance(result, Result):
            raise TypeError(f"an action must return None or a Result, not {result!r}")
        return result or Result.SUCCESS

    def _cancel_task(self, _: object, pointer: Any) -> None:
        if job := self._jobs.get(ctypes.addressof(pointer.contents)):
            job.cancel()
