# SPDX-License-Identifier: Apache-2.0
"""Imports the hooks beside this file, and then the sitecustomize module that it hides."""
import os
import sys

_here = os.path.dirname(__file__)
for _name in sorted(os.listdir(_here)):
    if _name.startswith("muster_") and sys.version_info >= (3, 7):
        __import__(os.path.splitext(_name)[0])
sys.path[:] = [_entry for _entry in sys.path if _entry != _here]
_self = sys.modules.pop(__name__)
try:
    __import__(__name__)
except ImportError:
    sys.modules[__name__] = _self
