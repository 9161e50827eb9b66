# SPDX-License-Identifier: Apache-2.0
"""C++ programs can include the public headers. PROGRAM is libmuster.a."""

import os
import re
import unittest

from wrap_case import ROOT, Case

FLAGS = ("-Wall", "-Wextra", "-Werror", "-I", ROOT)


class Cplusplus(Case):
    def test_every_installed_header_compiles_with_old_and_new_standards(self):
        with open(os.path.join(ROOT, "packaging", "meson.build"), encoding="utf-8") as file:
            headers = re.findall(r"^  '(\S+\.h)',$", file.read(), re.M)
        self.assertIn("sim/process.h", headers)
        self.write("all.cc", "".join(f'#include "{header}"\n' for header in headers))
        for compiler, standard in ("g++", "c++11"), ("g++", "c++20"), ("clang++", "c++17"):
            self.execute([compiler, "-std=" + standard, *FLAGS, "-fsyntax-only", "all.cc"], 0)

    def test_a_program_links_and_runs(self):
        libraries = self.execute(["pkg-config", "--libs", "yaml-0.1", "lua5.1", "jansson", "zlib"],
                                 0).split()
        source = os.path.join(ROOT, "tests", "wrap", "greeter.cc")
        self.execute(["g++", *FLAGS, "-o", "greeter", source, self.program, *libraries], 0)
        for process, said in ("plain", "plain has class 2"), ("wrapped", "wrapped has class 3"):
            self.write("s.yaml", "version: 1\nname: s\nduration: 1s\neventually: [classless]\n"
                       f"cluster: {{process: {process}, nodes: 1}}\n")
            self.assertIn(said, self.execute(["./greeter", "run", "s.yaml"], 2))


if __name__ == "__main__":
    unittest.main()
