# SPDX-License-Identifier: Apache-2.0
"""Programs in C++, and libraries that know nothing of muster."""

import os
import re
import subprocess

import pytest

from wrap_case import ROOT, Case

pytestmark = [pytest.mark.ci, pytest.mark.uninstrumented("b_sanitize", "b_coverage")]

FLAGS = ("-Wall", "-Wextra", "-Werror", "-I", ROOT)
LIBRARY = """#include <stdlib.h>
#include <string.h>
static int calls;
void *work(void) { if (COUNTS) calls++; return calls < 0 ? NULL : memset(malloc(900), 1, 900); }
void give_up(void) { exit(3); }
"""
WRAPPER = """#include "wrap/wrap.h"
void *work(void), give_up(void);
static void start(void *state) { *(void **)state = work(); }
static void input(void *state, const struct muster_input *in) { if (state && in) give_up(); }
static const struct muster_wrapped it = {
    .name = "it", .state_size = sizeof(void *), .start = start, .input = input};
int main(int argc, char **argv) { return muster_wrap_main(argc, argv, &it, NULL); }
"""
SCENARIO = "version: 2\nname: s\nduration: 5s\ncluster: {process: it, nodes: 2}\n"


class Linking(Case):
    target = "tools/libmuster.a"

    def link(self, compiler, *inputs):
        needs = self.execute(["pkg-config", "--libs", "yaml-0.1", "lua5.1", "jansson", "zlib"], 0)
        self.execute([compiler, *FLAGS, "-o", "program", *inputs, self.program, *needs.split(),
                      "-lm"], 0)


class OlderLinker(Linking):
    def test_the_library_has_no_push_that_a_linker_may_rewrite(self):
        """GNU ld 2.40 takes such an instruction for a call."""
        code = subprocess.check_output(["objdump", "-dr", self.program], text=True)
        self.assertEqual(re.findall(r"\tpush .*\n.*GOTPCRELX.*", code), [])


class Foreign(Linking):
    def setUp(self):
        super().setUp()
        self.write("library.c", LIBRARY)
        self.write("wrapper.c", WRAPPER)

    def test_state_of_a_shared_library_is_found(self):
        self.write("s.yaml", SCENARIO)
        for strip, name in ([], "'calls'"), (["-s"], "one without a symbol in libit.so"):
            self.execute(["cc", "-DCOUNTS=1", "-shared", "-fPIC", *strip, "-o", "libit.so",
                          "library.c"], 0)
            self.link("cc", "wrapper.c", "./libit.so")
            said = self.execute(["./program", "run", "s.yaml"], 0)
            self.assertIn(f"no crash resets: {name}; ", said)
            self.assertIn(" bytes from malloc", said)

    def test_malloc_and_exit_can_be_renamed_in_the_source_or_in_the_object(self):
        self.write("s.yaml", SCENARIO + "timeline: [{at: 1s, command: x, to: n1}]\n"
                   "expect: [{by: 3s, event: restart}]\n")
        names = [f"{name}=muster_wrap_{name}" for name in ("malloc", "exit")]
        for defined, redefined in (names, []), ([], names):
            self.execute(["cc", "-DCOUNTS=0", *("-D" + n for n in defined), "-c", "library.c"], 0)
            self.execute(["objcopy", *("--redefine-sym=" + n for n in redefined), "library.o"], 0)
            self.link("cc", "wrapper.c", "library.o")
            self.execute(["./program", "run", "s.yaml", "--strict"], 0)


class Cplusplus(Linking):
    def test_every_installed_header_compiles_with_old_and_new_standards(self):
        with open(os.path.join(ROOT, "packaging", "public-headers.txt"), encoding="utf-8") as file:
            headers = file.read().split()
        self.assertIn("sim/process.h", headers)
        self.write("all.cc", "".join(f'#include "{header}"\n' for header in headers))
        for compiler, standard in ("g++", "c++11"), ("g++", "c++20"), ("clang++-22", "c++17"):
            self.execute([compiler, "-std=" + standard, *FLAGS, "-fsyntax-only", "all.cc"], 0)

    def test_a_program_links_and_runs(self):
        self.link("g++", os.path.join(ROOT, "tests", "wrap", "greeter.cc"))
        for process, said in ("plain", "plain has class 2"), ("wrapped", "wrapped has class 3"):
            self.write("s.yaml", "version: 2\nname: s\nduration: 1s\neventually: [classless]\n"
                       f"cluster: {{process: {process}, nodes: 1}}\n")
            self.assertIn(said, self.execute(["./program", "run", "s.yaml"], 2))
