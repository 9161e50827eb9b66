# SPDX-License-Identifier: Apache-2.0
"""Sockets, UDP and TCP in virtual time."""

import pathlib
import subprocess
import textwrap

from test_virtual_time import VirtualCase

PYTHON = "/usr/bin/python3"


class NetworkCase(VirtualCase):
    def write(self, *arguments, version=2, **keys):
        super().write(*arguments, version=version, **keys)

    def python(self, source):
        """The shell command that runs it."""
        (self.folder / "p.py").write_text("import os, time\nfrom _socket import *\n"
                                          + textwrap.dedent(source))
        return f"{PYTHON} -S p.py"


class Sockets(NetworkCase):
    def test_sockets_behave_as_on_linux(self):
        probes = pathlib.Path(__file__).with_name("socket_probes.py")
        native = subprocess.check_output([PYTHON, "-S", probes], text=True, timeout=100)
        self.lines(self.python(probes.read_text()))
        self.maxDiff = None
        self.assertEqual(self.printed(), native.splitlines())

    def test_a_refused_option_is_named(self):
        self.write(self.python("socket(AF_INET, SOCK_DGRAM).setsockopt(SOL_IP, 35, bytes(8))")
                   + "; idle")
        self.assertIn("setsockopt with IP_ADD_MEMBERSHIP", self.play(0))

    def test_datagrams_are_duplicated_and_reordered_on_request(self):
        program = self.python("""
            s = socket(AF_INET, SOCK_DGRAM); s.bind(("", 9))
            if os.environ["MUSTER_NODE"] == "n1":
                time.sleep(1)
                for i in range(100):
                    s.sendto(b"%d" % i, ("n2", 9)); time.sleep(.003)
                time.sleep(99)
            while True:
                print(int(s.recv(9)), flush=True)""")
        for fault, is_doubled, is_sorted in (({"latency": "2ms"}, False, True),
                                             ({"duplicate": "50%"}, True, True),
                                             ({"reorder": "50%"}, False, False)):
            self.write(program, nodes=2, network={"latency": "1ms"},
                       timeline=[{"at": "1ms", "link": "n1-n2", **fault}])
            self.play(0, "--strict")
            received = [int(line) for line in self.printed()]
            self.assertEqual(set(received), set(range(100)))
            self.assertEqual((len(received) > 100, received == sorted(received)),
                             (is_doubled, is_sorted))


class Segments(NetworkCase):
    def reads(self, size, writes=1, to="n1", no_delay=0, **keys):
        """The sizes of the reads that it takes to receive each of 20 bursts of writes."""
        program = self.python(f"""
            data = bytes(i % 251 for i in range({size}))
            is_server, s = os.fork(), socket()
            if is_server:
                s.bind(("", 80)); s.listen(); c = s._accept()[0]
                while True:
                    parts = []
                    while sum(map(len, parts)) < {size * writes}:
                        parts.append(os.read(c, 99999))
                    assert b"".join(parts) == data * {writes}
                    print(time.time(), ":", *map(len, parts))
            elif gethostname() == "n2":
                time.sleep(1); s.connect(("{to}", 80))
                s.setsockopt(SOL_TCP, TCP_NODELAY, {no_delay})
                for _ in range(20):
                    for _ in range({writes}):
                        s.sendall(data); time.sleep(0.001)
                    time.sleep(0.5)
                time.sleep(99)""")
        lines = self.lines(program, nodes=2, network={"latency": "20ms"}, **keys)
        self.assertEqual(len(lines), 20)
        return {tuple(map(int, text.split())) for _, text in lines}

    def test_a_large_write_is_split_between_segments(self):
        reads = self.reads(60000)
        self.assertIn((60000,), reads)
        self.assertEqual({size % 1448 for sizes in reads for size in sizes[:-1]}, {0})

    def test_loopback_and_version_1_keep_writes_whole(self):
        self.assertEqual(self.reads(60000, to="n2"), {(60000,)})
        self.assertEqual(self.reads(60000, version=1), {(60000,)})

    def test_small_writes_coalesce_unless_nagle_is_off(self):
        self.assertEqual(self.reads(10, 3), {(10, 10, 10), (10, 20)})
        self.assertEqual(self.reads(10, 3, no_delay=1), {(10, 10, 10)})
