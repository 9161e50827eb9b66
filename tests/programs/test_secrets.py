# SPDX-License-Identifier: Apache-2.0
"""No output has a secret, and findings and traces still work."""

import base64
import json
import re
import shutil
import zlib

import pytest

from real_case import RealCase

# Sends and prints every secret, and fails after a restart if it has all of them.
PROGRAM = r'''use Socket; $| = 1;
socket $r, PF_INET, SOCK_STREAM, 0;
connect $r, sockaddr_in($ENV{REDIS_PORT}, inet_aton($ENV{REDIS_HOST})) or die "no Redis\n";
$s = $ENV{TOKEN};
for ("AUTH $s", "SET $s $s PX 100", "GET $s", "NOSUCH $s") {
    syswrite $r, "$_\r\n"; sysread $r, $x, 999;
}
open F, "/etc/app"; ($password) = <F> =~ /= (\S+)/; ($login) = $ENV{URL} =~ /u:(.*)@/;
$all = "$ENV{TOKEN} $password $login @ARGV";
print "using $all\n";
die "corrupt $all\n" if -e "/ran" && lc $all eq "env_leak file_leak url_leak var_leak arg_leak";
open R, ">/ran"; system "sync"; sleep 999;
'''
SCENARIO = """version: 2
description: logs in with ARG_LEAK
duration: 5s
include: secrets.inc.yaml
fuzz: {faults: [crash]}
cluster:
  process: command
  nodes: 1
  secrets: [ARG_LEAK]
  config:
    run: [perl, app.pl, "${PASSWORD}", ARG_LEAK]
    env: {TOKEN: ENV_LEAK, URL: "db://u:URL_LEAK@db", SHORT: plain}
    files: {/etc/app: app.conf}
timeline:
  - {at: 4900ms, exec: n1, run: ["true", "--password=${PASSWORD}"]}
"""
CRASH = "  - {at: 1s, crash: n1, for: 1s}\n"
INPUTS = {"x.yaml": SCENARIO, "app.pl": PROGRAM, "app.conf": "password = FILE_LEAK\n",
          "secrets.inc.yaml": "env: {PASSWORD: VAR_LEAK}\n", "crash.yaml": SCENARIO + CRASH}
REPORTS = ["--json", "r.json", "--junit", "r.xml", "--html", "r.html"]


def unpacked(data):
    """With the compressed parts of an HTML report."""
    for part in re.findall(rb">\s*((?:H4sI|e[AFJN])[A-Za-z0-9+/=\s]{12,})<", data):
        data += zlib.decompress(base64.b64decode(part), 47)
    return data


class Secrets(RealCase):
    def setUp(self):
        super().setUp()
        for name, text in INPUTS.items():
            (self.folder / name).write_text(text)

    def muster(self, code, *words):
        output = super().muster(code, *words)
        with open(self.folder / "console", "a") as log:
            log.write(output)
        return output

    def edit(self, name, old, new):
        self.assertIn(old, (self.folder / name).read_text())
        (self.folder / name).write_text((self.folder / name).read_text().replace(old, new))

    def leaks(self):
        return {(path.name, secret.decode()) for path in self.folder.rglob("*")
                if path.is_file() and path.name not in INPUTS
                for secret in re.findall(rb"([A-Z]{0,5})_LEAK", unpacked(path.read_bytes()))}

    def record(self):
        """Write every kind of output, and return the run's hash."""
        self.muster(1, "run", "crash.yaml", "-v", "--github", "--trace-dir", "t", *REPORTS)
        for suffix in "json", "mmd", "pcapng", "jsonl":
            self.muster(0, "export", "t/crash-1.jsonl", "-o", f"export.{suffix}")
        self.muster(0, "logs", "t/crash-1.jsonl", "--network")
        self.muster(0, "logs", "t/crash-1.jsonl", "--unusual")
        return json.loads((self.folder / "r.json").read_text())[0]["runs"][0]["hash"]

    @pytest.mark.ci
    def test_outputs_of_a_run_have_no_secrets(self):
        self.record()
        self.assertEqual(self.leaks(), set())
        self.assertIn("using ********", (self.folder / "console").read_text())
        self.assertIn("AUTH", (self.folder / "export.jsonl").read_text())

    def test_masking_changes_no_run_hash(self):
        self.edit("crash.yaml", "at: 4900ms", "at: 100ms..900ms")
        self.edit("crash.yaml", '"--password=${PASSWORD}"', "ARG_LEAK")
        hashes = []
        for is_masked in True, False:
            output = self.muster(1, "run", "crash.yaml", "-v", "--json", "r.json")
            self.assertEqual("ARG_LEAK" in output, not is_masked)
            hashes += [json.loads((self.folder / "r.json").read_text())[0]["runs"][0]["hash"]]
            (self.folder / "crash.yaml").write_text(
                (self.folder / "crash.yaml").read_text().replace("secrets: [ARG_LEAK]", ""))
        self.assertEqual(*hashes)

    def test_a_token_in_place_of_a_user_name_is_masked(self):
        (self.folder / "u.yaml").write_text("""{version: 2, duration: 1s,
            cluster: {process: command, nodes: 1, config: {env: {U: "https://tok3f9a1c@db/x"},
              run: [sh, -c, 'echo using $(echo $U | cut -c9-17); sleep 9']}}}""")
        self.assertIn("using *********\n", self.muster(0, "logs", "u.yaml"))

    @pytest.mark.ci
    def test_replay_reads_the_files_of_the_project(self):
        self.muster(1, "run", "crash.yaml", "--trace-dir", "t")
        shutil.move(self.folder / "t/crash-1.jsonl", self.folder)  # as if downloaded
        self.muster(0, "replay", "crash-1.jsonl")
        self.muster(0, "replay", "crash-1.jsonl", "--at", "500ms", "--exec", "true")
        self.muster(0, "shrink", "crash-1.jsonl", "-j1", "-o", "small.yaml")
        self.muster(1, "run", "small.yaml", "-j1")
        self.edit("app.conf", "FILE", "OTHER")
        self.assertIn("'app.conf' has changed", self.muster(3, "replay", "crash-1.jsonl"))
        (self.folder / "app.conf").unlink()
        for command in "replay", "shrink":
            self.assertIn("cannot read 'app.conf', which this trace leaves out",
                          self.muster(74, command, "crash-1.jsonl"))
        self.assertEqual(self.leaks(), set())

    @pytest.mark.ci
    def test_findings_and_corpora_take_secrets_from_their_origin(self):
        fuzz = ["fuzz", "x.yaml", "-j1", "--runs", 2, "--shrink-time", 0, "--corpus", "corpus"]
        self.edit("app.conf", "FILE", "OTHER")  # only inputs that pass are kept
        self.muster(0, *fuzz)
        self.assertTrue(list(self.folder.glob("corpus/*.yaml")))
        self.edit("app.conf", "OTHER", "FILE")
        self.assertNotIn("left out", self.muster(1, *fuzz, *REPORTS))
        self.muster(0, *fuzz[:-2], "--known", "findings")
        self.muster(1, "explore", "x.yaml", "-j1", "-o", "explored.yaml")
        self.muster(0, "shrink", "explored.yaml", "-j1", "--time", "2s", "-o", "-")
        self.muster(0, "replay", next(self.folder.glob("findings/*.jsonl")))
        for finding in "findings", "explored.yaml":
            self.assertIn("corrupt ****", self.muster(1, "run", finding, "--seed", 1))
        self.edit("app.conf", "FILE", "OTHER")
        self.muster(0, "run", "findings", "--seed", 1)
        (self.folder / "x.yaml").unlink()
        self.assertIn("cannot find 'x.yaml'", self.muster(65, "run", "findings"))
        output = self.muster(65, "run", "corpus")
        self.assertEqual(output.count("x.yaml', which has the secrets"),
                         len(list(self.folder.glob("corpus/*.yaml"))))
        self.assertEqual(output.count("error:"), output.count("which has the secrets"))
        self.assertEqual(self.leaks(), set())

    def test_messages_about_entries_are_masked(self):
        self.edit("x.yaml", "timeline:\n", 'finally: [{on: n1, run: ["false", "${PASSWORD}"]}]\n'
                                           'timeline:\n')
        self.assertIn("--password=****", self.muster(2, "run", "x.yaml", "-v", *REPORTS))
        self.edit("x.yaml", "at: 4900ms", "when: crash")
        self.edit("x.yaml", '"false"', '"true"')
        self.assertIn("--password=****", self.muster(2, "run", "x.yaml", *REPORTS))
        self.assertEqual(self.leaks(), set())

    def test_errors_quote_no_line(self):
        for old, new in ("SHORT:", "a=b:"), ("a=b:", "]"):
            self.edit("x.yaml", old, new)
            self.assertIn("x.yaml:12:", self.muster(65, "run", "x.yaml", *REPORTS))
        self.assertEqual(self.leaks(), set())

    @pytest.mark.ci
    def test_checks_see_the_real_output(self):
        for time in "virtual", "real":
            self.write("echo got $PW; sleep 9", {"time": time, "env": {"PW": "ENV_LEAK"},
                                                "check": ["grep", "-qi", "got env_leak"]},
                       duration="2s")
            self.play(0)
            self.assertEqual(self.printed(), ["got ********"])

    def test_a_truncated_secret_is_masked(self):
        self.write("echo $PW; exit 1", {"env": {"PW": "LONG_LEAK" * 300}}, version=2)
        self.assertIn("its last line: *****", self.play(1))
        self.assertEqual(self.leaks(), set())

    def test_a_nondeterministic_run_shows_no_data(self):
        self.write("echo $PW >>/out/app.conf; echo $PW $(wc -l /out/app.conf); sleep 99",
                   {"env": {"PW": "ENV_LEAK"}, "mounts": {"/out": {"host": ".", "writable": True}}},
                   version=2)
        self.assertIn("first differing system call", self.play(3, "--check-determinism"))
        self.assertEqual(self.leaks(), set())
