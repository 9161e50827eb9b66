# SPDX-License-Identifier: Apache-2.0
"""Offers the lines of a Python program as places for stalls; see script_places.h.

Lines are traced only while there are several threads, beside any tracer of the program.
The hook also reports the end of a test suite's start-up; see test_machine.h.
"""
from __future__ import annotations

import _thread
import faulthandler
import os
import sys
import threading
from time import sleep

TYPE_CHECKING = False  # importing typing would slow every start
if TYPE_CHECKING:
    from types import CodeType, FrameType
    from typing import Any

PLACE_OPTION = 0x6d757374
WANTED_AGAIN = RESEEDED = 2
DUMP_SIGNAL = 63
STANDARD_LIBRARY = os.path.dirname(threading.__file__) + "/"
TEST_RUNNERS = ("/_pytest/", "/pluggy/", "/execnet/", "/xdist/", "-packages/coverage/",
                "/pytest_cov/")

places: dict[tuple[str, CodeType], dict[int, bytes]] = {}
prctl: Any = None
line_starts: Any = None
start_thread = threading.Thread.start
gettrace, putenv, register_at_fork = sys.gettrace, os.putenv, os.register_at_fork
is_starting = "MUSTER_TEST" in os.environ
generator: Any = None  # of the module `random`
first_state: object = None


def list_places(code: CodeType) -> dict[int, bytes]:
    file = code.co_filename
    is_dependency = "-packages/" in file
    if (file.startswith(("<frozen", "<muster>")) or any(r in file for r in TEST_RUNNERS)
            or (file.startswith(STANDARD_LIBRARY) and not is_dependency)):
        return {}
    function = getattr(code, "co_qualname", code.co_name)
    lines = sorted({line for _, line in line_starts(code) if line})
    return {line: os.fsencode(f"{is_dependency:d} {rank} {line} {function}\t{file}")
            for rank, line in enumerate(lines)}


def places_of(frame: FrameType) -> dict[int, bytes]:
    key = frame.f_code.co_filename, frame.f_code
    lines = places.get(key)
    if lines is None:
        lines = places[key] = list_places(frame.f_code)
    return lines


def offer(lines: dict[int, bytes], line: int) -> None:
    place = lines.get(line)
    if place:
        answer = max(prctl(PLACE_OPTION, place), 0)
        if not answer & WANTED_AGAIN:
            lines.pop(line, None)
        if answer >> 2:
            sleep((answer >> 2) / 1e6)


class Tracer:
    """The trace function of a thread. It passes all events on to the program's own, if any."""

    def __init__(self, other: Any) -> None:
        self.other = other

    def __call__(self, frame: FrameType, event: str, argument: object) -> Any:
        local = None
        if self.other:
            installed = gettrace()
            local = self.other(frame, event, argument)
            if gettrace() is not installed:  # coverage.py installs itself whenever it is called
                self.other = gettrace()
                sys.settrace(installed)
        if _thread._count() == 0:
            sys.settrace(self.other)
            return local
        return trace_lines(frame, local)


def trace_lines(traced: FrameType, other: Any) -> Any:
    """Returns the trace function for a frame, given the one that it would have without us."""
    lines = places_of(traced)
    if not lines or getattr(other, "__module__", None) == __name__:
        return other
    forwards_lines, traced.f_trace_lines = traced.f_trace_lines, True

    def trace(frame: FrameType, event: str, argument: object) -> Any:
        nonlocal other
        if other and (forwards_lines or event != "line"):
            other = other(frame, event, argument) or other
        if event == "line" and _thread._count() > 0:
            offer(lines, frame.f_lineno)
        return trace if lines else other

    return trace


class ThreadHook:
    """Gives each new thread a Tracer."""

    def __init__(self, other: Any) -> None:
        self.other = other

    def __call__(self, frame: FrameType, event: str, argument: object) -> Any:
        tracer = Tracer(self.other)
        sys.settrace(tracer)
        return tracer(frame, event, argument)


def visible_tracer() -> Any:
    """Replaces sys.gettrace, with which coverage.py checks that it is still installed."""
    tracer: object = gettrace()
    return tracer.other if isinstance(tracer, Tracer) and tracer.other else tracer


def load_helpers() -> bool:
    global prctl, line_starts
    tracer = gettrace()
    sys.settrace(None)  # the program's import hooks would count as covered
    try:
        import ctypes
        import dis
        line_starts = dis.findlinestarts
        prctl = ctypes.PyDLL(None).prctl  # PyDLL keeps the GIL
    except (ImportError, OSError):
        return False
    finally:
        sys.settrace(tracer)
    return True


def begin_tests() -> None:
    """Runs that continue from one snapshot must not share their random numbers."""
    global is_starting
    is_starting = False
    pause = max(prctl(PLACE_OPTION, None), 0) >> 2
    if pause:
        sleep(pause / 1e6)
        if prctl(PLACE_OPTION, None) & RESEEDED and generator and is_unseeded():
            generator.seed()


def is_unseeded() -> bool:
    """A suite that has chosen its own seed may rely on it."""
    return bool(generator.getstate() == first_state)


def note_generator() -> None:
    global generator, first_state
    generator = getattr(sys.modules.get("random"), "_inst", None)
    first_state = generator and generator.getstate()


def watch_for_random(**handlers: Any) -> None:
    """Replaces os.register_at_fork, which `random` calls at the end of its import."""
    if not generator:
        note_generator()
    register_at_fork(**handlers)


def watch_for_pytest(name: Any, value: Any) -> None:
    """Replaces os.putenv."""
    if is_starting and os.fsdecode(name) == "PYTEST_CURRENT_TEST" and load_helpers():
        begin_tests()
    putenv(name, value)


def start(self: threading.Thread) -> None:
    if not (prctl or load_helpers()):
        start_thread(self)
        return
    if is_starting:
        begin_tests()
    hook = getattr(threading, "_trace_hook", None)
    if not isinstance(hook, ThreadHook):
        threading.settrace(ThreadHook(hook))
    sys.gettrace = visible_tracer
    start_thread(self)
    frame = sys._getframe().f_back
    while frame:
        frame.f_trace = trace_lines(frame, frame.f_trace)
        frame = frame.f_back
    if not isinstance(gettrace(), Tracer):
        sys.settrace(Tracer(gettrace()))


setattr(threading.Thread, "start", start)
if is_starting:
    note_generator()
    setattr(os, "register_at_fork", watch_for_random)
    setattr(os if sys.version_info >= (3, 9) else os.environ, "putenv", watch_for_pytest)
    if sys.stderr:
        faulthandler.register(DUMP_SIGNAL, os.dup(2))  # pytest redirects the original
