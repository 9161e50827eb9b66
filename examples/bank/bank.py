# SPDX-License-Identifier: Apache-2.0
"""Keeps two accounts: POST / moves 1 from a to b, and GET / returns their sum."""
import sqlite3
from http.server import BaseHTTPRequestHandler, HTTPServer

db = sqlite3.connect("bank.db")
db.execute("PRAGMA synchronous = EXTRA")
db.executescript("""CREATE TABLE IF NOT EXISTS accounts (name PRIMARY KEY, balance);
                    INSERT OR IGNORE INTO accounts VALUES ('a', 100), ('b', 0)""")


class Bank(BaseHTTPRequestHandler):
    timeout = 1

    def do_POST(self) -> None:
        db.execute("UPDATE accounts SET balance = balance - 1 WHERE name = 'a'")
        db.commit()  # BUG: delete this line
        print("debited a")
        db.execute("UPDATE accounts SET balance = balance + 1 WHERE name = 'b'")
        db.commit()
        print("credited b")
        self.do_GET()

    def do_GET(self) -> None:
        self.send_response_only(200)
        self.end_headers()
        self.wfile.write(b"%d\n" % db.execute("SELECT sum(balance) FROM accounts").fetchone())


HTTPServer(("", 8000), Bank).serve_forever()
