# SPDX-License-Identifier: Apache-2.0
"""musterctl invites a retry only if a command has surely had no effect."""
import http.server
import json
import os
import subprocess
import threading

import pytest

from live_checks import TOOLS

pytestmark = pytest.mark.needs('musterctl')

UNKNOWN, RETRY = 3, 69
LIBCURL_8_7 = '''
#define _GNU_SOURCE
#include <curl/curl.h>
#include <dlfcn.h>
#include <stdarg.h>
CURLcode (curl_easy_getinfo)(CURL *curl, CURLINFO info, ...)
{
    va_list more;
    va_start(more, info);
    long *result = va_arg(more, long *);
    CURLcode (*real)(CURL *, CURLINFO, ...) = dlsym(RTLD_NEXT, "curl_easy_getinfo");
    return info == CURLINFO_REQUEST_SIZE ? *result = 0 : real(curl, info, result);
}
'''


class Gateway(http.server.BaseHTTPRequestHandler):
    def answer(self, status, body):
        self.send_response(status)
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())

    def do_GET(self):
        self.answer(200, {'member': 'n1', 'role': 'leader'})

    def do_POST(self):
        self.rfile.read(int(self.headers['Content-Length']))
        if self.server.outcome:
            self.answer(*self.server.outcome)


def pause(outcome, **environment):
    """The exit code for a command that gets this status and body, or no answer."""
    with http.server.HTTPServer(('127.0.0.1', 0), Gateway) as server:
        server.outcome = outcome
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        code = subprocess.call([TOOLS['musterctl'], '--api',
                                f'http://127.0.0.1:{server.server_port}', 'pause'],
                               env=os.environ | environment)
        server.shutdown()
    return code


@pytest.mark.parametrize('status, body, code', [
    (502, {'error': 'Bad Gateway'}, UNKNOWN),
    (504, {'error': 'timeout', 'message': 'the upstream is slow'}, UNKNOWN),
    (503, {'error': 'Service Unavailable', 'message': 'connection reset'}, UNKNOWN),
    (503, {'error': 'stopping', 'message': 'this member is stopping'}, RETRY),
    (429, {'error': 'busy', 'message': 'too many commands'}, RETRY)])
def test_errors(status, body, code):
    assert pause((status, body)) == code


@pytest.mark.uninstrumented('b_sanitize')
def test_a_lost_answer_with_a_libcurl_that_counts_no_request_size(tmp_path):
    subprocess.run(['cc', '-shared', '-fPIC', '-xc', '-', '-o', tmp_path / 'curl.so'],
                   input=LIBCURL_8_7, text=True, check=True)
    assert pause(None, LD_PRELOAD=str(tmp_path / 'curl.so')) == UNKNOWN
