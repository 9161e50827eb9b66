# SPDX-License-Identifier: Apache-2.0
"""Offers the lines of a Python program as places for stalls; see script_places.h.

Lines are traced only while there are several threads, and not if the program traces them itself.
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
WANTED_AGAIN = 2
DUMP_SIGNAL = 63
STANDARD_LIBRARY = os.path.dirname(threading.__file__) + "/"
TEST_RUNNERS = ("/_pytest/", "/pluggy/", "/execnet/", "/xdist/")

places: dict[tuple[str, CodeType], dict[int, bytes]] = {}
prctl: Any = None
line_starts: Any = None
start_thread = threading.Thread.start


def list_places(code: CodeType) -> dict[int, bytes]:
    file = code.co_filename
    is_dependency = "-packages/" in file
    if (file == __file__ or file.startswith("<frozen") or any(r in file for r in TEST_RUNNERS)
            or (file.startswith(STANDARD_LIBRARY) and not is_dependency)):
        return {}
    function = getattr(code, "co_qualname", code.co_name)
    lines = sorted({line for _, line in line_starts(code) if line})
    return {line: os.fsencode(f"{is_dependency:d} {rank} {line} {function}\t{file}")
            for rank, line in enumerate(lines)}


def trace(frame: FrameType, event: str, _: object) -> Any:
    if _thread._count() == 0:
        sys.settrace(None)
        return None
    key = frame.f_code.co_filename, frame.f_code
    lines = places.get(key)
    if lines is None:
        lines = places[key] = list_places(frame.f_code)
    place = lines.get(frame.f_lineno) if event == "line" else None
    if place:
        answer = max(prctl(PLACE_OPTION, place), 0)
        if not answer & WANTED_AGAIN:
            lines.pop(frame.f_lineno, None)
        if answer >> 2:
            sleep((answer >> 2) / 1e6)
    return trace if lines else None


def load_helpers() -> bool:
    global prctl, line_starts
    try:
        import ctypes
        import dis
        line_starts = dis.findlinestarts
        prctl = ctypes.PyDLL(None).prctl  # PyDLL keeps the GIL
    except (ImportError, OSError):
        return False
    return True


def start(self: threading.Thread) -> None:
    if sys.gettrace() not in (None, trace) or not (prctl or load_helpers()):
        start_thread(self)
        return
    if getattr(threading, "_trace_hook", None) is None:
        threading.settrace(trace)
    start_thread(self)
    frame = sys._getframe().f_back
    while frame:
        frame.f_trace = trace
        frame = frame.f_back
    sys.settrace(trace)


setattr(threading.Thread, "start", start)
if "MUSTER_TEST" in os.environ and sys.stderr:
    faulthandler.register(DUMP_SIGNAL, os.dup(2))  # pytest redirects the original
