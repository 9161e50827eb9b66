# SPDX-License-Identifier: Apache-2.0
"""Reports each line and function the first time that it runs. See covered_scripts.h.

It imports only built-in and loaded modules, to change the program little."""
import atexit
import os
import sys

TYPE_CHECKING = False
if TYPE_CHECKING:
    from types import CodeType, FrameType
    from typing import Any

REPORT_FD = 0x7fff0001
TOOL_ID = 4  # of sys.monitoring; debuggers, coverage.py and profilers have others
IS_FUNCTION = 1  # CO_OPTIMIZED
STANDARD_LIBRARY = os.path.dirname(os.__file__) + "/"
HOOKS = os.path.dirname(__file__) + "/"

_write = os.write  # tests may replace it
_paths: "dict[str, str]" = {}  # by co_filename; empty: the file is not covered
# By id. The code keeps that unique, and the set has its lines that have yet to run.
_started: "dict[int, tuple[CodeType, set[int]]]" = {}
_listed: "set[str]" = set()


def path_of(name: str) -> str:
    if name not in _paths:
        is_standard = name.startswith(STANDARD_LIBRARY) and "-packages/" not in name
        is_own = not (is_standard or name.startswith(("<", HOOKS)) or "\n" in name)
        _paths[name] = os.path.abspath(name) if is_own else ""
    return _paths[name]


def report(code: "CodeType", items: "list[str]") -> None:
    text = "\n".join([_paths[code.co_filename], *items])
    _write(REPORT_FD, text.encode(errors="surrogateescape"))


def lines_of(code: "CodeType") -> "set[int]":
    if sys.version_info >= (3, 10):
        return {line for _, _, line in code.co_lines() if line}
    import dis
    return {line for _, line in dis.findlinestarts(code)}


def function_items(code: "CodeType", count: int) -> "list[str]":
    if not code.co_flags & IS_FUNCTION or not code.co_name.isidentifier():
        return []
    name = getattr(code, "co_qualname", code.co_name).replace(".<locals>", "")
    return [f"FN:{code.co_firstlineno},{name}\tFNDA:{count},{name}"]


def is_annotation(code: "CodeType") -> bool:
    """From 3.14 on, annotations are functions that run only if something inspects them."""
    return code.co_name == "__annotate__" or code.co_varnames[:1] == (".format",)


def all_items(code: "CodeType") -> "list[str]":
    items = function_items(code, 0) + [f"DA:{line},0" for line in lines_of(code)]
    for inner in code.co_consts:
        if isinstance(inner, type(code)) and not is_annotation(inner):
            items += all_items(inner)
    return items


def start(code: "CodeType") -> "set[int]":
    """Returns the lines that remain to be reported."""
    if not path_of(code.co_filename) or is_annotation(code):
        return set()
    if id(code) not in _started:
        lines = lines_of(code)
        items = [] if code.co_filename in _listed else all_items(code)
        if code.co_name == "<module>":
            _listed.add(code.co_filename)
        else:
            lines.discard(code.co_firstlineno)  # the enclosing code has run it
        _started[id(code)] = code, lines
        report(code, items + function_items(code, 1))
    return _started[id(code)][1]


def reach(code: "CodeType", line: int) -> None:
    lines = _started[id(code)][1]
    if line in lines:
        lines.discard(line)
        report(code, [f"DA:{line},1"])


def use_monitoring(monitoring: "Any") -> None:
    def on_start(code: "CodeType", _offset: int) -> "Any":
        if start(code):
            monitoring.set_local_events(TOOL_ID, code, monitoring.events.LINE)
        return monitoring.DISABLE

    def on_line(code: "CodeType", line: int) -> "Any":
        reach(code, line)
        return monitoring.DISABLE

    monitoring.use_tool_id(TOOL_ID, "muster coverage")
    monitoring.register_callback(TOOL_ID, monitoring.events.PY_START, on_start)
    monitoring.register_callback(TOOL_ID, monitoring.events.LINE, on_line)
    monitoring.set_events(TOOL_ID, monitoring.events.PY_START)


def trace_line(frame: "FrameType", event: str, _argument: object) -> "Any":
    if event == "line":
        reach(frame.f_code, frame.f_lineno)
    return trace_line


def trace_threading(frame: "FrameType", event: str, _argument: object) -> "Any":
    if event == "return" and "settrace" in frame.f_globals:
        frame.f_globals["settrace"](trace_call)
    return trace_threading


def trace_call(frame: "FrameType", _event: str, _argument: object) -> "Any":
    code = frame.f_code
    if _paths.get(code.co_filename) == "":
        return None
    if start(code):
        return trace_line
    return trace_threading if code.co_filename == STANDARD_LIBRARY + "threading.py" else None


def use_tracing() -> None:
    if "threading" in sys.modules:
        sys.modules["threading"].settrace(trace_call)
    sys.settrace(trace_call)


def stop() -> None:
    """Finalizers may run after the interpreter has cleared this module."""
    if hasattr(sys, "monitoring"):
        for event in (sys.monitoring.events.PY_START, sys.monitoring.events.LINE):
            sys.monitoring.register_callback(TOOL_ID, event, None)
    else:
        sys.settrace(None)


atexit.register(stop)
if hasattr(sys, "monitoring"):
    use_monitoring(sys.monitoring)
else:
    use_tracing()
