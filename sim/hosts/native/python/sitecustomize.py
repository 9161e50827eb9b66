# SPDX-License-Identifier: Apache-2.0
"""Imports the hooks beside this file, and then the sitecustomize module that it hides."""
import os
import sys

_here = os.path.dirname(__file__)
for _name in sorted(os.listdir(_here)):
    if _name.startswith("muster_") and sys.version_info >= (3, 7):
        _hook = type(sys)(os.path.splitext(_name)[0])
        _hook.__file__ = os.path.join(_here, _name)
        sys.modules[_hook.__name__] = _hook
        with open(_hook.__file__, "rb") as _source:  # coverage.py skips code without a file name
            _code = compile(_source.read(), "<muster>", "exec")
        exec(_code, vars(_hook))
sys.path[:] = [_entry for _entry in sys.path if _entry != _here]
_self = sys.modules.pop(__name__)
try:
    __import__(__name__)
except ImportError:
    sys.modules[__name__] = _self
