# SPDX-License-Identifier: Apache-2.0
"""Stores notes in a file: POST /TEXT adds one, and GET / lists them."""
from http.server import BaseHTTPRequestHandler, HTTPServer


class Notes(BaseHTTPRequestHandler):
    timeout = 1

    def do_POST(self) -> None:
        with open("notes.txt", "a") as file:
            print(f"\n{self.path[1:]}", file=file, flush=True)
        self.send_response(201)
        self.end_headers()

    def do_GET(self) -> None:
        self.send_response(200)
        self.end_headers()
        with open("notes.txt", "rb") as file:
            self.wfile.write(file.read())


open("notes.txt", "a").close()
HTTPServer(("", 8000), Notes).serve_forever()
