# SPDX-License-Identifier: Apache-2.0
"""The simulations of muster's commands, as MUSTER_RUN_LOG lists them."""
from collections import Counter
from pathlib import Path
from typing import NamedTuple

import pytest


class Simulation(NamedTuple):
    purpose: str
    key: str  # of its scenario and seed
    hash: str
    length: int  # in virtual milliseconds


class RunLog:
    def __init__(self, path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        self.path = path
        monkeypatch.setenv('MUSTER_RUN_LOG', str(path))

    def take(self) -> list[Simulation]:
        """Returns those since the last call."""
        lines = self.path.read_text().splitlines()
        self.path.unlink()
        print(*lines, sep='\n')
        return [Simulation(purpose, key, hash, int(length))
                for purpose, key, hash, length in map(str.split, lines)]

    def take_purposes(self) -> Counter[str]:
        return Counter(run.purpose for run in self.take())
