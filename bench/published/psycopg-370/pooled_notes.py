# SPDX-License-Identifier: Apache-2.0
"""POST /ID stores a note, and GET / lists the notes."""
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from psycopg_pool import ConnectionPool

pool = ConnectionPool(min_size=2, max_size=4)  # from PGHOST and PGUSER
with pool.connection() as db:
    db.execute("CREATE TABLE IF NOT EXISTS notes (text TEXT)")


class Web(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        with pool.connection() as db:
            db.execute("INSERT INTO notes VALUES (%s)", [self.path[1:]])
        self.send_response_only(201)
        self.end_headers()

    def do_GET(self) -> None:
        with pool.connection() as db:
            notes = db.execute("SELECT text FROM notes").fetchall()
        self.send_response_only(200)
        self.end_headers()
        self.wfile.write(str(notes).encode())


ThreadingHTTPServer(("", 8000), Web).serve_forever()
