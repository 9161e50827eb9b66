# SPDX-License-Identifier: Apache-2.0
"""A member of a musterd cluster inside an asyncio program. See `muster docs embed-a-member`."""
import sys

if sys.version_info < (3, 11):  # the wheel also serves older ones, for its pytest plugin
    raise ImportError("the module musterd needs Python 3.11 or later")

from ._library import Result
from ._member import Action, Error, Member, NotDone
from ._values import Consensus, HistoryEntry, Node, Status, Task

__all__ = ["Action", "Consensus", "Error", "HistoryEntry", "Member", "Node", "NotDone", "Result",
           "Status", "Task"]
