# SPDX-License-Identifier: Apache-2.0
"""Compares the ledger with what order.sh has noted."""
from pathlib import Path
from urllib.request import urlopen


def test_each_order_is_stored_once() -> None:
    notes = Path("/tmp/acknowledged")
    acknowledged = notes.read_text().split() if notes.exists() else []
    stored = urlopen("http://ledger:8000", timeout=30).read().decode().split()
    assert set(acknowledged) <= set(stored), "an order was lost"
    assert len(set(stored)) == len(stored), "an order was doubled"
