# SPDX-License-Identifier: Apache-2.0
"""Fetches a page from another service, with retries and a bounded pool."""
import collections.abc
import importlib
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

for name in ("Callable", "Mapping", "MutableMapping"):  # these releases predate Python 3.10
    setattr(collections, name, getattr(collections.abc, name))
requests = importlib.import_module("requests")

retry = requests.adapters.Retry(total=3, backoff_factor=0.1, status_forcelist=[502, 503, 504])
session = requests.Session()
session.mount("http://", requests.adapters.HTTPAdapter(pool_block=True, max_retries=retry))


class Web(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.send_response_only(session.get("http://backend:8000/", timeout=2).status_code)
        self.end_headers()


ThreadingHTTPServer(("", 8000), Web).serve_forever()
