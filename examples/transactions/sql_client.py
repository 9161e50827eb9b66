# SPDX-License-Identifier: Apache-2.0
"""Performs the operations of a `transactions` workload through a DB-API driver."""
import contextlib
import json
import os
import queue
import random
import sys
import threading
import time
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import dataclass, field
from typing import Any

THREADS = 256  # an operation that hangs must not hold up later ones
printing = threading.Lock()


@dataclass
class Client:
    connect: Callable[[], Any]  # without autocommit, and without silent reconnects
    error: type[Exception]
    append: str
    # Whether an error from COMMIT proves a rollback.
    is_rollback: Callable[[Exception], bool] = lambda error: False
    idle: queue.SimpleQueue[Any] = field(default_factory=queue.SimpleQueue)

    def execute(self, cursor: Any, f: str, key: int, item: int | None) -> list[Any]:
        if random.random() < 0.1:  # many anomalies need a transaction that outlasts several others
            time.sleep(random.uniform(0, 0.1))
        if f == "append":
            cursor.execute(self.append, {"key": key, "item": f" {item}"})
            return [f, key, item]
        cursor.execute("SELECT items FROM lists WHERE id = %s", [key])
        return [f, key, [int(word) for row in cursor.fetchall() for word in row[0].split()]]

    def perform(self, op: dict[str, Any]) -> dict[str, Any]:
        connection: Any = None
        is_committing = False
        try:
            try:
                connection = self.idle.get_nowait()
            except queue.Empty:
                connection = self.connect()
            steps = [self.execute(connection.cursor(), *step) for step in op["value"]]
            is_committing = True
            connection.commit()
            return {"id": op["id"], "type": "ok", "value": steps}
        except self.error as error:
            # Without a COMMIT nothing can take effect. After one, only the server can say so.
            failed = not is_committing or self.is_rollback(error)
            connection = connection and self.roll_back(connection)
            return {"id": op["id"], "type": "fail" if failed else "info", "error": str(error)}
        finally:
            if connection:
                self.idle.put(connection)

    def roll_back(self, connection: Any) -> Any:
        """Return the connection if it can be used again."""
        with contextlib.suppress(self.error):
            connection.rollback()
            return connection
        with contextlib.suppress(self.error):
            connection.close()
        return None

    def serve(self) -> None:
        while True:
            try:
                with contextlib.closing(self.connect()) as connection:
                    connection.cursor().execute(
                        "CREATE TABLE IF NOT EXISTS lists (id int PRIMARY KEY, items text)")
                    connection.commit()
                break
            except self.error as error:
                print("waiting for the database:", error, flush=True)
                time.sleep(0.5)
        print("client ready", flush=True)
        with ThreadPoolExecutor(THREADS) as pool:
            for line in sys.stdin:
                pool.submit(self.perform, json.loads(line)).add_done_callback(report)


def report(outcome: Future[dict[str, Any]]) -> None:
    with printing:
        if outcome.exception():  # a bug in the client, which must not pass for a timeout
            print("error:", repr(outcome.exception()), flush=True)
            os._exit(1)
        print(json.dumps(outcome.result()), flush=True)
