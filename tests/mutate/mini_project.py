# SPDX-License-Identifier: Apache-2.0
"""A tree with the shape of muster's, in which it is known what notices each change of a bound.

Its `muster` takes the same command lines as the real one. Each of its runs appends
`CHANGE FILE SEED` to the file $MINI_RUNS. With $MINI_WAITS its fuzzer, if a change is on, writes
its pid to that file and waits for ever.
"""
import os
import subprocess
from pathlib import Path

MUTATE = Path(__file__).resolve().parents[2] / 'tools/mutate'
FILES = {
    '.gitignore': '/build/\n',
    'meson.build': '''project('mini', 'c')
root_inc = include_directories('.')
core = static_library('muster-core', 'core/bounds.c', 'core/lua/scripts.c', 'core/slow/loop.c')
subdir('tools')
test('bounds', executable('test_bounds', 'tests/test_bounds.c', link_with: core), suite: 'unit')
''',
    'tools/meson.build': '''executable('muster', 'main.c', '../sim/world.c', link_with: core,
  include_directories: root_inc)
''',
    'core/bounds.h': '''#include <stdbool.h>
bool by_unit(int), by_scenario(int), by_both(int), by_fuzzer(int), unchecked(int), unequal(int);
unsigned sum_below(unsigned char);
const char *script_text(void);
static inline bool in_header(int a)
{
    return a < 80;
}
''',
    'core/bounds.c': '''#include "core/bounds.h"
bool by_unit(int a) { return a < 10; }
bool by_scenario(int a) { return a < 20; }
bool by_both(int a) { return a < 30; }
bool by_fuzzer(int a) { return a < 40; }
bool unchecked(int a) { return a < 50; }
bool unequal(int a) { return a < 60; }
int same_code(int a) { return 0 * (a < 70); }
int invalid(void) { int a; a = 1; return a; }
''',
    'core/slow/loop.c': '''unsigned sum_below(unsigned char n)
{
    volatile unsigned sum = 0;
    for (unsigned char i = 0; i < n; i++)
        sum += i;
    return sum;
}
''',
    'core/lua/scripts.c': '''static const char get[] = "return redis.call('TIME') < 5\\n";
const char *script_text(void) { return get; }
''',
    'tests/test_bounds.c': '''#include "core/bounds.h"
#include <string.h>
int main(void)
{
    unchecked(50);
    return by_unit(10) || by_both(30) || !unequal(1) || in_header(80) || !sum_below(255) ||
           strstr(script_text(), "<=");
}
''',
    'scenarios/a.yaml': '',
    'scenarios/b.yaml': '',
    'tests/findings/c.yaml': '',
    'sim/world.h': '''#include <stdint.h>
struct muster_arena;
struct muster_scenario;
struct muster_world *muster_world_create(struct muster_arena *, const struct muster_scenario *,
                                         uint64_t);
''',
    'sim/world.c': 'void *muster_world_create(void) { return 0; }\n',
    'tools/main.c': r'''#include "core/bounds.h"
#include "sim/world.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static void run(const char *file, int seed)
{
    FILE *log = fopen(getenv("MINI_RUNS"), "a");
    fprintf(log, "%s %s %d\n", getenv("MUTATE_CHANGE") ? "on" : "off", file, seed);
    fclose(log);
    muster_world_create(0, 0, seed);
    if (getenv("MINI_FAILS") ||
        (strstr(file, "b.yaml") && (by_both(30) || by_scenario(seed + 17) != (seed < 3)))) {
        printf("FAILED  %s\n  seed %d: a_property violated\n", file, seed);
        exit(1);
    }
    if (strstr(file, "a.yaml"))
        unchecked(50);
}

static int fuzz(void)
{
    if (getenv("MINI_WAITS") && getenv("MUTATE_CHANGE")) {
        FILE *file = fopen(getenv("MINI_WAITS"), "w");
        fprintf(file, "%d\n", getpid());
        fclose(file);
        pause();
    }
    return by_fuzzer(40);
}

int main(int argc, char **argv)
{
    int first = 1, last = 4;
    if (strcmp(argv[1], "fuzz") == 0)
        return fuzz();
    if (strcmp(argv[1], "list") == 0)
        puts("scenarios/a.yaml  a\nscenarios/b.yaml  b\ntests/findings/c.yaml  c");
    for (int i = 2; i < argc; i++) {
        if (strcmp(argv[i], "--seed") == 0)
            first = last = atoi(argv[i + 1]);
        for (int seed = first; strstr(argv[i], ".yaml") && seed <= last; seed++)
            run(argv[i], seed);
    }
}
''',
}


class MiniProject:
    def __init__(self, folder):
        self.folder = Path(folder)
        self.root = self.folder / 'mini é'
        self.runs = self.folder / 'runs'
        self.calls = 0
        self.restore()
        subprocess.run(['meson', 'setup', 'build'], cwd=self.root, check=True,
                       stdout=subprocess.DEVNULL)

    def write(self, name, text):
        path = self.root / name
        path.parent.mkdir(parents=True, exist_ok=True)
        if not path.exists() or path.read_text() != text:
            path.write_text(text)

    def restore(self):
        for name, text in {**FILES, 'tests/mutate/harmless/core.txt': ''}.items():
            self.write(name, text)

    def start(self, *words, continues=False, **env):
        """Each call has a work folder of its own, unless it continues the call before it."""
        self.calls += not continues
        self.runs.write_text('')
        return subprocess.Popen(
            [MUTATE, '--build', self.root / 'build', '--work', self.folder / f'work{self.calls}',
             *words], env={**os.environ, 'MINI_RUNS': self.runs, **env}, text=True,
            stdout=subprocess.PIPE, stderr=subprocess.PIPE)

    def mutate(self, *words, **options):
        with self.start(*words, **options) as child:
            output, errors = child.communicate()
        return subprocess.CompletedProcess(words, child.returncode, output, errors)

    def git(self, *words):
        env = {name: value for name, value in os.environ.items() if not name.startswith('GIT_')}
        subprocess.run(['git', '-c', 'user.name=test', '-c', 'user.email=test@localhost', *words],
                       cwd=self.root, check=True, capture_output=True,
                       env={**env, 'GIT_CONFIG_GLOBAL': os.devnull})
