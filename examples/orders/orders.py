# SPDX-License-Identifier: Apache-2.0
"""A shop and its ledger, with two bugs. Set FIXED to 1 to correct both."""
import http.client
import os
import sqlite3
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer, ThreadingHTTPServer

FIXED = 0


class Handler(BaseHTTPRequestHandler):
    timeout = 2

    def reply(self, status: int, text: str = "") -> None:
        self.send_response(status)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text.encode())


class Shop(Handler):
    def do_POST(self) -> None:
        for _ in range(3):
            ledger = http.client.HTTPConnection("ledger", 8000, timeout=1)
            try:
                ledger.request("POST", self.path)
                status = ledger.getresponse().status
            except (OSError, http.client.HTTPException):
                continue
            finally:
                ledger.close()
            self.reply(status)
            return
        self.reply(503 if FIXED else 202)  # bug: "accepted", but nothing will send it again


class Ledger(Handler):
    def do_POST(self) -> None:
        order = os.path.basename(self.path)
        is_known = db.execute("SELECT 1 FROM orders WHERE id = ?", [order]).fetchall()
        if not (FIXED and is_known):  # bug: the shop's retry is taken for a new order
            db.execute("INSERT INTO orders VALUES (?)", [order])
        self.reply(201)

    def do_GET(self) -> None:
        self.reply(200, "".join(f"{order}\n" for order, in db.execute("SELECT id FROM orders")))


if sys.argv[1] == "shop":
    ThreadingHTTPServer(("", 8000), Shop).serve_forever()
db = sqlite3.connect("/data/orders.db", isolation_level=None)
db.execute("PRAGMA synchronous = EXTRA")
db.execute("CREATE TABLE IF NOT EXISTS orders (id text)")
os.sync()  # a killed predecessor may have left a commit that is not durable yet
HTTPServer(("", 8000), Ledger).serve_forever()
