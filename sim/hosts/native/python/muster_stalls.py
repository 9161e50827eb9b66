# SPDX-License-Identifier: Apache-2.0
"""Offers a Python program's lines as places for stalls and failpoints; see hook_protocol.h.

Lines are traced beside any tracer of the program. Without failpoints, that happens only while there
are several threads.
The hook also reports the end of a test suite's start-up; see test_machine.h.
"""
from __future__ import annotations

import _thread
import atexit
import faulthandler
import os
import sys
import threading
from time import sleep

TYPE_CHECKING = False  # importing typing would slow every start
if TYPE_CHECKING:
    from types import CodeType, FrameType
    from typing import Any

HOOK_OPTION = 0x6d757374
PLACES_MAX = 1 << 22
BEGIN_TESTS, ATTACH, DECLARE, REACH, STACK = range(5)
AT_ENTRY, AT_LINE, MAY_STALL = 1, 2, 4
RESEEDED = 2
FRAMES_MAX = 64
DUMP_SIGNAL = 63
STANDARD_LIBRARY = os.path.dirname(threading.__file__) + "/"
TEST_RUNNERS = ("/_pytest/", "/pluggy/", "/execnet/", "/xdist/", "-packages/coverage/",
                "/pytest_cov/")

places: dict[tuple[str, CodeType], dict[int, int]] = {}  # their numbers, by line
place_count = 0
declaring = threading.RLock()
marks: Any = None
has_failpoints = "MUSTER_FAILPOINTS" in os.environ
is_test = "MUSTER_TEST" in os.environ
prctl: Any = None
line_starts: Any = None
start_thread = threading.Thread.start
gettrace, putenv, register_at_fork = sys.gettrace, os.putenv, os.register_at_fork
is_starting = is_test
generator: Any = None  # of the module `random`
first_state: object = None


def is_hidden(file: str) -> bool:
    return (file.startswith(("<frozen", "<muster>")) or any(r in file for r in TEST_RUNNERS)
            or (file.startswith(STANDARD_LIBRARY) and "-packages/" not in file) or "\n" in file)


def name_of(code: CodeType) -> str:
    return str(getattr(code, "co_qualname", code.co_name))


def send(request: int, text: str) -> None:
    data = os.fsencode(text)
    prctl(HOOK_OPTION, request, data, len(data))


def declare(code: CodeType) -> dict[int, int]:
    global place_count
    file = code.co_filename
    lines = [] if is_hidden(file) else sorted({line for _, line in line_starts(code) if line})
    if not lines or place_count + len(lines) > PLACES_MAX:
        return {}
    text = f"{'-packages/' in file:d}{file}\n{name_of(code)}\t{' '.join(map(str, lines))}"
    with declaring:
        first, place_count = place_count, place_count + len(lines)
        send(DECLARE, text)
    for inner in code.co_consts if has_failpoints else ():  # so that a misspelled name stands out
        if isinstance(inner, type(code)):
            places_of(inner)
    return {line: first + rank for rank, line in enumerate(lines)}


def places_of(code: CodeType) -> dict[int, int]:
    key = code.co_filename, code
    lines = places.get(key)
    if lines is None:
        lines = places[key] = declare(code)
    return lines


def is_worth_tracing(lines: dict[int, int]) -> bool:
    """A test's stalls are chosen before it starts. Others may come while a function runs."""
    first = next(iter(lines.values()), 0)
    return bool(lines) and (has_failpoints or not is_test or any(marks[first:first + len(lines)]))


def stack_of(frame: FrameType | None) -> str:
    frames: list[str] = []
    while frame and len(frames) < FRAMES_MAX:
        file = frame.f_code.co_filename
        if not is_hidden(file):
            text = f"{name_of(frame.f_code)} ({os.path.basename(file)}:{frame.f_lineno})"
            frames.append(text.replace(".<locals>", "").replace("<", "").replace(">", ""))
        frame = frame.f_back
    return " < ".join(frames)


def reach(frame: FrameType, place: int, applying: int) -> None:
    applying &= marks[place]
    delay = max(prctl(HOOK_OPTION, REACH, place, applying), 0) >> 2 if applying else 0
    if delay:
        send(STACK, stack_of(frame))
        sleep(delay / 1e6)
        prctl(HOOK_OPTION, STACK, None, 0)


def enter(frame: FrameType) -> None:
    """A generator that resumes is past its first line."""
    lines = places_of(frame.f_code)
    if lines and frame.f_lineno == frame.f_code.co_firstlineno:
        reach(frame, next(iter(lines.values())), AT_ENTRY)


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
        if has_failpoints:
            enter(frame)
        elif _thread._count() == 0:
            sys.settrace(self.other)
            return local
        return trace_lines(frame, local)


def trace_lines(traced: FrameType, other: Any) -> Any:
    """Returns the trace function for a frame, given the one that it would have without us."""
    lines = places_of(traced.f_code)
    if not is_worth_tracing(lines) or getattr(other, "__module__", None) == __name__:
        return other
    forwards_lines, traced.f_trace_lines = traced.f_trace_lines, True

    def trace(frame: FrameType, event: str, argument: object) -> Any:
        nonlocal other
        if other and (forwards_lines or event != "line"):
            other = other(frame, event, argument) or other
        if event == "line" and frame.f_lineno in lines:
            reach(frame, lines[frame.f_lineno], AT_LINE | (MAY_STALL if _thread._count() else 0))
        return trace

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
    global prctl, line_starts, marks
    if prctl:
        return True
    tracer = gettrace()
    sys.settrace(None)  # the program's import hooks would count as covered
    try:
        import ctypes
        import dis
        line_starts = dis.findlinestarts
        library = ctypes.PyDLL(None)  # which keeps the GIL
        library.calloc.restype = ctypes.c_void_p  # untouched pages cost a snapshot nothing
        address = library.calloc(ctypes.c_size_t(PLACES_MAX), ctypes.c_size_t(1))
        marks = (ctypes.c_ubyte * PLACES_MAX).from_address(address)
        prctl = library.prctl
        prctl(HOOK_OPTION, ATTACH, marks, None)
    except (ImportError, OSError):
        return False
    finally:
        sys.settrace(tracer)
    return True


def begin_tests() -> None:
    """Runs that continue from one snapshot must not share their random numbers."""
    global is_starting
    is_starting = False
    pause = max(prctl(HOOK_OPTION, BEGIN_TESTS), 0) >> 2
    if pause:
        sleep(pause / 1e6)
        if prctl(HOOK_OPTION, BEGIN_TESTS) & RESEEDED and generator and is_unseeded():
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
    if not load_helpers():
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
if has_failpoints and load_helpers():
    sys.settrace(Tracer(gettrace()))
    atexit.register(sys.settrace, None)  # finalizers may run after this module is cleared
if is_starting:
    note_generator()
    setattr(os, "register_at_fork", watch_for_random)
    setattr(os if sys.version_info >= (3, 9) else os.environ, "putenv", watch_for_pytest)
    if sys.stderr:
        faulthandler.register(DUMP_SIGNAL, os.dup(2))  # pytest redirects the original
