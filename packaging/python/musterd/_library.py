# SPDX-License-Identifier: Apache-2.0
"""live/instance.h for ctypes. A test compiles these declarations against that header."""
from __future__ import annotations

import enum
from ctypes import (CDLL, CFUNCTYPE, POINTER, Structure, c_bool, c_char, c_char_p, c_int, c_uint,
                    c_uint32, c_uint64, c_void_p)
from pathlib import Path
from typing import Any

FILE = "libmusterd.so.0.11"  # another number means other structs
NAME_MAX = 31
NODE_NAME_MAX = 63
MEMBERS_MAX = 256


class Result(enum.Enum):
    """How a task has ended. An action that returns None has succeeded."""

    SUCCESS = 0
    FAILED = 1
    FENCED = 4  # the target knows a higher epoch
    UNKNOWN = 6  # the action may have taken effect


Name = c_char * (NAME_MAX + 1)
NodeName = c_char * (NODE_NAME_MAX + 1)


class muster_instance_error(Structure):
    _fields_ = [("text", c_char * 4096)]


class muster_task(Structure):
    _fields_ = [("action", c_char_p), ("subject", c_char_p), ("reason", c_char_p),
                ("parameters", c_char_p), ("metadata", c_char_p), ("epoch", c_uint64),
                ("intent", c_uint64), ("attempt", c_uint64), ("data", c_void_p)]


class muster_instance_status(Structure):
    _fields_ = [("node", NodeName), ("leader", NodeName), ("epoch", c_uint64), ("leads", c_bool),
                ("mode", c_char_p), ("phase", Name), ("is_paused", c_bool), ("is_dry_run", c_bool),
                ("not_ready", c_char_p), ("has_stopped", c_bool)]


class muster_instance_node(Structure):
    _fields_ = [("name", NodeName), ("liveness", c_char_p), ("phase", Name), ("leads", c_bool),
                ("is_voter", c_bool), ("has_health", c_bool), ("score_ppm", c_uint32)]


class muster_instance_consensus(Structure):
    _fields_ = [("outcome", c_char_p), ("circuit", c_char_p), ("mode", c_char_p),
                ("voting", c_uint32), ("needed", c_uint32), ("agreement_ppm", c_uint32)]


class muster_instance_history(Structure):
    _fields_ = [("kind", c_char_p), ("action", c_char_p), ("subject", c_char_p),
                ("result", c_char_p), ("reason", c_char_p), ("epoch", c_uint64),
                ("intent", c_uint64)]


HealthCallback = CFUNCTYPE(c_void_p, c_void_p)  # ctypes would leak each c_char_p that is returned
TaskCallback = CFUNCTYPE(None, c_void_p, POINTER(muster_task))
ChangeCallback = CFUNCTYPE(None, c_void_p, POINTER(muster_instance_status))
HistoryCallback = CFUNCTYPE(None, c_void_p, POINTER(muster_instance_history))
ReplyCallback = CFUNCTYPE(None, c_void_p, c_char_p, c_char_p)


class muster_instance_options(Structure):
    _fields_ = [("config", c_char_p), ("own_thread", c_bool), ("log_fd", c_int),
                ("cookie", c_void_p), ("health", HealthCallback), ("actions", POINTER(c_char_p)),
                ("act", TaskCallback), ("cancel", TaskCallback), ("seal", TaskCallback),
                ("on_change", ChangeCallback), ("on_history", HistoryCallback)]


class muster_instance_reply(Structure):
    _fields_ = [("done", ReplyCallback), ("cookie", c_void_p)]


# The type of each function's result, and then those of its arguments.
FUNCTIONS: dict[str, list[Any]] = {
    "muster_task_is_cancelled": [c_bool, POINTER(muster_task)],
    "muster_task_finish": [None, POINTER(muster_task), c_uint, c_uint64],
    "muster_instance_start": [c_bool, POINTER(muster_instance_options), POINTER(c_void_p),
                              POINTER(muster_instance_error)],
    "muster_instance_fd": [c_int, c_void_p],
    "muster_instance_dispatch": [c_bool, c_void_p],
    "muster_instance_stop": [None, c_void_p],
    "muster_instance_close": [None, c_void_p],
    "muster_instance_epoch": [c_uint64, c_void_p],
    "muster_instance_status": [None, c_void_p, POINTER(muster_instance_status)],
    "muster_instance_nodes": [c_uint32, c_void_p, POINTER(muster_instance_node), c_uint32],
    "muster_instance_consensus": [None, c_void_p, POINTER(muster_instance_consensus)],
    "muster_instance_metrics": [c_void_p, c_void_p],
    "muster_instance_handle_event": [c_bool, c_void_p, c_char_p, c_char_p,
                                     POINTER(muster_instance_reply),
                                     POINTER(muster_instance_error)],
}


def load() -> CDLL:
    """The wheel's library, or else one that is installed on the system."""
    reasons = []
    for path in str(Path(__file__).with_name("lib") / FILE), FILE:
        try:
            library = CDLL(path)
        except OSError as error:
            reasons.append(str(error))
            continue
        for name, (result, *arguments) in FUNCTIONS.items():
            function = getattr(library, name)
            function.restype, function.argtypes = result, arguments
        return library
    raise ImportError(f"cannot load {FILE}: {'; '.join(reasons)}. The wheel of a release has one "
                      "for glibc 2.34 or later; elsewhere, install muster with musterd from source "
                      "(muster docs installation)")


c = load()
free = CDLL(None).free  # the process's own, which may be that of a preloaded allocator
free.restype, free.argtypes = None, [c_void_p]
