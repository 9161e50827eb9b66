# SPDX-License-Identifier: Apache-2.0
"""Each resolver looks a name up before, during and after a DNS outage, in which it moves."""

import os
import shutil
import subprocess

import pytest

import test_dns
from test_virtual_network import NetworkCase

pytestmark = pytest.mark.tooling

C = r"""#include <arpa/inet.h>
#include <netdb.h>
#include <stdio.h>
#include <unistd.h>
int main(int count, char **words) {
    for (struct addrinfo *a;; fflush(stdout), sleep(40))
        puts(getaddrinfo(words[1], 0, 0, &a) ? "failed"
             : inet_ntoa(((struct sockaddr_in *)a->ai_addr)->sin_addr));
}"""
GO = """package main
import ("fmt"; "net"; "os"; "time")
func main() {
    for ; ; time.Sleep(40 * time.Second) {
        found, _ := net.LookupHost(os.Args[1])
        fmt.Println(append(found, "failed")[0])
    }
}"""
NODE = """const ask = () => require("dns").resolve4(process.argv[2],
    (error, found) => console.log(error ? "failed" : found[0]));
ask(); setInterval(ask, 40000);"""
JAVA = """class Ask { public static void main(String[] words) throws Exception {
    for (;; Thread.sleep(40000))
        try { System.out.println(java.net.InetAddress.getByName(words[0]).getHostAddress()); }
        catch (java.net.UnknownHostException e) { System.out.println("failed"); }
} }"""


class Resolvers(NetworkCase):
    def check(self, file, source, build, command):
        if not shutil.which(build[0]):
            self.skipTest(f"{build[0]} is not installed")
        (self.folder / file).write_text(source)
        subprocess.run([*build, file], cwd=self.folder, check=True,
                       env={**os.environ, "CGO_ENABLED": "0"})
        for name, last in (("main.example", "10.0.0.3"), ("db1", "10.0.1.2")):
            self.lines(f"{command} {name}", {"at": "30s", "dns": "fail", "for": "40s"},
                       {"at": "50s", **test_dns.MOVE, "optional": True},
                       {"at": "50s", "crash": "db1", "for": "1s", "address": "new"},
                       cluster=test_dns.DB, duration="100s")
            self.assertEqual(self.printed(), ["10.0.0.2", "failed", last])
        self.assertIn("identical", self.muster(0, "replay", "traces/x-1.jsonl"))

    def test_glibc(self):
        self.check("ask.c", C, ["cc"], "./a.out")

    def test_musl(self):
        self.check("ask.c", C, ["musl-gcc", "-static"], "./a.out")

    def test_go(self):
        self.check("ask.go", GO, ["go", "build"], "./ask")

    def test_c_ares(self):
        self.check("ask.js", NODE, ["node", "--check"], "node ask.js")

    def test_java(self):
        self.check("Ask.java", JAVA, ["javac"], "java -cp . Ask")
