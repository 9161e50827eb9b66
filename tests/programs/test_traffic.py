# SPDX-License-Identifier: Apache-2.0
"""The traffic of programs: its labels in reports, and its packets as tshark reads them."""

import base64
import gzip
import json
import os
import re
import struct
import subprocess

import pytest

from test_activity import ECHO
from test_virtual_time import VirtualCase

pytestmark = pytest.mark.ci


def pg(kind, body=b""):
    return kind.encode() + struct.pack("!I", len(body) + 4) + body


QUESTION = b"\2db\3svc\0\0\1\0\1"
QUERY = b"ab\1\0\0\1\0\0\0\0\0\0" + QUESTION
STARTUP = b"\0\0\0\x12\0\3\0\0user\0ann\0\0"
LABELS = {
    "Redis": {
        b"*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$0\r\n\r\n*1\r\n$4\r\nEXEC\r\n": 'SET k ""; EXEC',
        b"+OK\r\n:1\r\n$-1\r\n*0\r\n-ERR no\r\n": "OK; 1; (nil); (empty); ERR no",
        b"%1\r\n+a\r\n$2\r\n\0\xff\r\n": "a 0x00ff",
        b"*2\r\n$3\r\nGET\r\n$90\r\npart": "GET part"},
    "HTTP": {
        b"PUT /etc/passwd HTTP/1.1\r\nHost: a\r\n\r\n{}": "PUT /etc/passwd {}",
        b"HTTP/1.0 404 Not Found\r\n\r\n": "404 Not Found"},
    "PostgreSQL": {
        STARTUP: "Startup user ann",
        b"\0\0\0\x08\x04\xd2\x16\x2f": "SSLRequest",
        pg("Q", "SELECT\n   'é'\0".encode()): "SELECT 'é'",
        pg("P", b"\0SELECT $1\0\0\0") + pg("B", b"\0\0\0\0\0\1\0\0\0\0017\0\0") + pg("D", b"P\0")
        + pg("E", bytes(5)) + pg("S"): "SELECT $1; Bind (7)",
        pg("D", b"\0\2\0\0\0\1t\xff\xff\xff\xff") + pg("C", b"SELECT 1\0") + pg("Z", b"I"):
            "row (t, NULL); SELECT 1",
        pg("E", b"SERROR\0C40001\0Mtry again\0Fa.c\0\0"): "ERROR 40001 try again",
        pg("p", b"secret\0"): "Password"},
    "DNS": {
        QUERY: "db.svc A?",
        b"ab\x81\x83" + QUERY[4:]: "db.svc A: NXDOMAIN",
        b"ab\x81\x80\0\1\0\1\0\0\0\0" + QUESTION + b"\xc0\x0c\0\1\0\1\0\0\0\5\0\4\n\0\0\2":
            "db.svc A: 10.0.0.2"},
    "TLS": {
        b"\x16\3\1\2\0\1\0\1\xfc\3\3cut off": "TLS ClientHello",
        b"\x16\3\3\0\6\2\0\0\2\3\3\x14\3\3\0\1\1\x17\3\3\0\6secret":
            "TLS ServerHello; ChangeCipherSpec; data (6 bytes)",
        b"\x16\3\3\0\7\1secret\x15\3\3\0\2\2\x2a": "TLS Handshake; Alert"},
    "": {
        b"\x17\3\3\0\1not TLS": "not TLS",
        b"* not Redis\r\n": "* not Redis",
        b"\1x\2hello\xff\xfeworld\0": "hello·world",
        "left\u202eright".encode(): "left·right",
        bytes(30): "",
        b"K\0\0\0x\1little-endian" + bytes(60): "little-endian",
        ("é" * 300 + "end").encode(): "é" * 105 + "…" + "é" * 51 + "end"}}
SINK = r'''if [ $MUSTER_NODE = n1 ]; then exec perl -e 'socket S, 2, 1, 0;
bind S, pack "Snx12", 2, 5432; listen S, 9; while (accept C, S) { 1 while sysread C, $_, 1e6 }'; fi
sleep 1
'''
FIELDS = ["ip.src_host", "ip.dst_host", "tcp.flags", "tcp.len", "tcp.payload", "pgsql.query",
          "dns.qry.name", "dns.a", "frame.comment", "tcp.analysis.flags", "_ws.malformed", "ip.dst",
          "ip.checksum.status", "tcp.checksum.status", "udp.checksum.status"]


class Traffic(VirtualCase):
    def network_rows(self):
        self.play(0, "--html", "x.html")
        part = re.search('id="run-0">([^<]*)', (self.folder / "x.html").read_text())[1]
        rows = json.loads(gzip.decompress(base64.b64decode(part)))["programs"]["network"]["rows"]
        return [row for row in rows if row[1] == "sent"]

    def export(self, *words):
        return self.muster(0, "export", "traces/x-1.jsonl", "-o", "x.pcapng", *words)

    def packets(self):
        """No packet may be malformed or have a wrong checksum. Names come from the file alone."""
        text = subprocess.run(
            ["tshark", "-r", self.folder / "x.pcapng", "-Nn", "-Tfields",
             *(f"-o{layer}.check_checksum:TRUE" for layer in ("ip", "tcp", "udp")),
             *(f"-e{field}" for field in FIELDS)], text=True, capture_output=True, check=True,
            env={**os.environ, "HOME": str(self.folder)}).stdout
        packets = [dict(zip(FIELDS, line.split("\t"))) for line in text.splitlines()]
        for p in packets:
            self.assertFalse(p["_ws.malformed"] or "0" in [p[field] for field in FIELDS[-3:]], p)
        return packets

    def test_payloads_are_labeled_without_any_option(self):
        cases = [(data, [protocol, label]) for protocol in LABELS
                 for data, label in LABELS[protocol].items()]
        for i, (data, _) in enumerate(cases):
            (self.folder / f"{i:02}.bin").write_bytes(data)
        self.write('for f in *.bin; do cat "$f" >/dev/udp/n1/9; done; idle')
        self.assertEqual([row[-2:] for row in self.network_rows()], [case[1] for case in cases])

    def test_an_empty_capture_gets_a_warning(self):
        self.write("echo alone; idle")
        self.play(0)
        self.assertIn("warning: the capture is empty", self.export())

    def test_tshark_decodes_sql_dns_and_the_built_in_redis(self):
        (self.folder / "sql").write_bytes(
            STARTUP + pg("Q", b"SELECT '" + b"x" * 65100 + b"'\0") + pg("Q", b"COMMIT\0"))
        (self.folder / "dns").write_bytes(QUERY)
        self.write(SINK + "cat sql >/dev/tcp/n1/5432; cat dns >/dev/udp/n1/53; connect; ask PING\n"
                   "echo >/dev/tcp/n1/81; idle", nodes=2)
        self.play(0)
        self.assertNotIn("warning", self.export())
        packets = self.packets()

        def routes(field, ending):
            return [(p["ip.src_host"], p["ip.dst_host"]) for p in packets
                    if p[field].endswith(ending)]
        self.assertEqual(routes("pgsql.query", "xxx',COMMIT"), [("n2", "n1")])
        self.assertEqual(routes("dns.qry.name", "db.svc"), [("n2", "n1")])
        self.assertEqual(routes("tcp.payload", b"+PONG\r\n".hex()), [("store", "n2")])
        self.assertEqual(routes("tcp.flags", "014"), [("n1", "n2")])
        self.assertEqual([p for p in packets if p["tcp.analysis.flags"]], [])

    def test_a_half_close_comes_before_the_reply(self):
        self.write("""perl -e 'socket $_, 2, 1, 0 for S, C; $a = pack "Snx12", 2, 5000; bind S, $a;
            listen S, 1; connect C, $a; accept A, S; shutdown C, 1 for 1, 2; syswrite A, "reply";
            sysread C, $_, 9; close C; close A'; idle""")
        self.play(0)
        self.assertEqual(len(self.records("net.half_closed")), 1)
        self.export()
        self.assertEqual([p["tcp.flags"][-2:] + p["tcp.analysis.flags"] for p in self.packets()],
                         ["02", "12", "10", "11", "18", "10", "11"])

    def test_packets_follow_a_new_address(self):
        self.write(SINK + "for i in 1 2; do echo >/dev/tcp/n1/5432; sleep 5; done; idle",
                   {"resolver": "dns"}, 2,
                   timeline=[{"at": "2s", "crash": "n1", "address": "new", "for": "1s"}])
        self.play(0)
        self.export()
        packets = self.packets()
        self.assertEqual([(p["ip.src_host"], p["dns.a"]) for p in packets if p["dns.a"]],
                         [("dns", "10.0.0.1"), ("dns", "10.0.1.1")])
        self.assertEqual([(p["ip.dst_host"], p["ip.dst"]) for p in packets if p["tcp.payload"]],
                         [("n1", "10.0.0.1"), ("n1", "10.0.1.1")])

    def test_delayed_and_lost_data_is_marked(self):
        self.write(SINK + "for i in 1 2 3; do echo $i; sleep 5; done >/dev/tcp/n1/5432; idle",
                   nodes=2, timeline=[{"at": "5s", "partition": [["n1"], ["n2"]], "for": "2s"},
                                      {"at": "10s", "partition": [["n1"], ["n2"]]}])
        self.assertEqual([(row[7] // 10**9, row[8] > 0) for row in self.network_rows()],
                         [(0, False), (1, True), (-1, True)])
        self.export("--from", "4s")
        self.assertEqual([p["frame.comment"].partition(", ")[2] for p in self.packets()
                          if p["tcp.payload"]], ["retransmitted", "never arrived"])

    def test_cut_payloads_keep_their_length_and_get_a_warning(self):
        self.write(ECHO, nodes=2, trace_payloads=3)
        self.play(0)
        self.assertRegex(self.export(), r"2 of \d+ packets are truncated.*trace_payloads")
        self.assertEqual("".join(p["tcp.len"].strip("0") for p in self.packets()), "223344")
