# SPDX-License-Identifier: Apache-2.0
"""The changes that are made of a piece of C or Lua, their ids, and their probes."""
import hashlib
import subprocess
import tempfile
import unittest
from pathlib import Path

import pytest

from mutation.c_changes import c_changes
from mutation.catalogue import name_changes
from mutation.change import KINDS, apply_edits, diff, write_source
from mutation.commands import Failure
from mutation.lua_changes import line_mistakes, lua_changes
from mutation.switch_build import HERE, switched_source, table_source
from mutation.syntax_tree import SourceFile

pytestmark = pytest.mark.tooling

PRELUDE = '''#include <assert.h>
#include <stdbool.h>
typedef unsigned long muster_time;
struct lease { muster_time renew_at; bool leads; unsigned long count; muster_time campaign_at; };
void send(struct lease *l), store(struct lease *l), muster_note(void *out, const long *numbers);
bool take(struct lease *l), look(const struct lease *l);
muster_time time_min(muster_time a, muster_time b), time_max(muster_time a, muster_time b);
#define muster_put_note(out, ...) muster_note(out, (const long[2]){__VA_ARGS__})
/* Offsets count bytes: \xe2\x80\xa6 */
'''


def function(body):
    return f'{PRELUDE}void f(struct lease *l, muster_time now, int a, int b)\n{{\n{body}\n}}\n'


class InFolder(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def changes(self, text, generate=c_changes):
        write_source(self.folder / 'core/x.c', text)
        return name_changes(generate(SourceFile(self.folder, 'core/x.c', [])), text)


class MistakesInC(InFolder):
    def check(self, kind, body, *expected):
        text = function(body)
        start = text.index('{\n', len(PRELUDE)) + 1
        self.assertCountEqual([' '.join(apply_edits(text, change.edits)[start:-2].split())
                               for change in self.changes(text) if change.kind == kind], expected)

    def test_comparison_is_turned_around(self):
        self.check('comparison', 'a = a == b;', 'a = a != b;')
        self.check('comparison', 'now = time_min(now, 1);', 'now = time_max(now, 1);')

    def test_bound_is_off_by_one(self):
        self.check('bound', 'a = a >= b - 1;', 'a = a > b - 1;', 'a = a >= b;')

    def test_assignment_and_call_are_forgotten(self):
        self.check('reset', 'l->count = 0; if (a) b++;', 'if (a) b++;', 'l->count = 0; if (a) {}')
        self.check('call', 'send(l); a = take(l);', 'a = take(l);')

    def test_return_is_forgotten_after_other_steps(self):
        self.check('return', 'if (a) { send(l); return; } if (b) return;',
                   'if (a) { send(l); } if (b) return;')

    def test_check_is_forgotten(self):
        self.check('check', 'if (a) return; if (look(l)) send(l);',
                   'if (false) return; if (look(l)) send(l);', 'if (a) return; if (true) send(l);')

    def test_forgotten_check_keeps_a_call_with_effects(self):
        self.check('check', 'if (!take(l)) return;', 'if ((void)(!take(l)), false) return;')

    def test_each_operand_is_forgotten_once(self):
        self.check('check', 'a = a && b && now;', 'a = b && now;', 'a = a && now;', 'a = a && b;')

    def test_similar_field_has_the_same_type_name(self):
        self.check('field', 'l->renew_at = l->count;', 'l->campaign_at = l->count;')

    def test_arguments_of_a_note_are_changed(self):
        self.check('field', 'muster_put_note(l, l->renew_at);',
                   'muster_put_note(l, l->campaign_at);')

    def test_value_is_stale(self):
        self.check('stale', 'l->count++;\na = l->count;',
                   'unsigned long stale = l->count; l->count++; a = stale;')
        self.check('stale', 'l->renew_at = now;', 'l->renew_at = l->renew_at ? l->renew_at : now;')

    def test_only_dependent_steps_are_swapped(self):
        self.check('order', 'store(l); send(l); a = 1; b = 2; now = b;',
                   'send(l); store(l); a = 1; b = 2; now = b;',
                   'store(l); send(l); a = 1; now = b; b = 2;')

    def test_asserts_and_constants_stay(self):
        self.assertEqual([], self.changes(function(
            'assert(a < b && l->renew_at); char room[2 + 1]; static const int n = 2 + 1;\n'
            'switch (sizeof l->renew_at) { case 1 + 1:; }')))

    def test_file_with_an_error_is_refused(self):
        with self.assertRaisesRegex(Failure, 'libclang cannot read core/x.c.*undeclared'):
            self.changes(function('a = unknown;'))


class Ids(InFolder):
    def ids(self, body):
        return [change.id for change in self.changes(function(body))]

    def test_id_stays_when_other_lines_change(self):
        self.assertLess(set(self.ids('send(l);')), set(self.ids('a = 1;\n\n    send( l );')))

    def test_id_changes_with_its_line(self):
        self.assertFalse(set(self.ids('a = a < b;')) & set(self.ids('a = a < now;')))

    def test_equal_lines_have_different_ids(self):
        self.assertEqual(len(set(self.ids('a = 1;\nb = 2;\na = 1;'))), 3)

    def test_removed_statement_has_its_own_line(self):
        change = self.changes(function('int c;\n\n    send(l);'))[0]
        self.assertEqual(list(change.lines), [PRELUDE.count('\n') + 5])

    def test_patch_applies_the_diff(self):
        text = function('store(l);\nsend(l);')
        change = next(change for change in self.changes(text) if change.kind == 'order')
        subprocess.run(['patch', '-s', '-p1'], input=diff(change, text).encode(), cwd=self.folder,
                       check=True)
        self.assertEqual((self.folder / 'core/x.c').read_bytes().decode('latin-1'),
                         function('send(l);\nstore(l);'))


class MistakesInLua(InFolder):
    def test_line_has_each_mistake_outside_of_its_strings(self):
        line = r"if a ~= 'x < y' and #b < KEYS[1] then return n end\n"
        self.assertCountEqual([apply_edits(line, [edit]) for _, edit in line_mistakes(line)], [
            r"if a == 'x < y' and #b < KEYS[1] then return n end\n",
            r"if a ~= 'x < y' and #b <= KEYS[1] then return n end\n",
            r"if a ~= 'x < y' and #b < KEYS[2] then return n end\n",
            r"if a ~= 'x < y' then return n end\n", r'if #b < KEYS[1] then return n end\n', r'\n'])

    def test_operand_is_removed_with_its_comparison(self):
        line = r'local held = cur and cur ~= old and n >= 1\n'
        self.assertCountEqual([apply_edits(line, [edit]) for kind, edit in line_mistakes(line)
                               if kind == 'check'],
                              [r'local held = cur and n >= 1\n',
                               r'local held = cur and cur ~= old\n'])

    def test_shared_line_changes_every_script_and_its_sha1(self):
        changes = self.changes('#define READ "local a = redis.call(\'TIME\') + 1\\n"\n'
                               'const char one[] = READ "return a", two[] = READ "return 2";\n',
                               lua_changes)
        self.assertEqual(len(changes), 1)
        after = [text for _, text in changes[0].texts]
        self.assertEqual(after[::2], [r"local a = redis.call('TIME')\nreturn a",
                                      r"local a = redis.call('TIME')\nreturn 2"])
        self.assertEqual(after[1],
                         hashlib.sha1(b"local a = redis.call('TIME')\nreturn a").hexdigest())


PROGRAM = '''#include <stdbool.h>
#include <stdio.h>
struct meter { unsigned level, level_max; bool is_open; };
static bool count_call(unsigned *calls) { return ++*calls == 2; }
static void fill(struct meter *m, unsigned amount, unsigned *calls)
{
    if (!m->is_open || amount > 100) {
        *calls += 10;
        return;
    }
    m->level += amount;
    if (m->level > m->level_max && count_call(calls))
        m->level_max = m->level + 1;
    if (amount < 3)
        m->is_open = true;
    else
        count_call(calls);
}
'''
MAIN = '''int main(void)
{
    struct meter m = {0, 4, true};
    unsigned calls = 0;
    for (unsigned amount = 0; amount < 200; amount = amount * 2 + 1) {
        fill(&m, amount, &calls);
        printf("%u %u %u\\n", m.level, m.level_max, calls);
    }
}
'''


class Switch(InFolder):
    def compile(self, text, *more):
        write_source(self.folder / 'program.c', text + MAIN)
        subprocess.run(['cc', '-w', 'program.c', *more, '-o', 'program'], cwd=self.folder,
                       check=True)

    def output(self, **env):
        return subprocess.check_output([self.folder / 'program'], env=env)

    def test_switch_does_what_the_edit_does_and_probes_miss_nothing(self):
        changes = self.changes(PROGRAM)
        self.assertEqual({change.kind for change in changes}, set(KINDS))
        self.compile(PROGRAM)
        unchanged, edited = self.output(), []
        for change in changes:
            self.compile(apply_edits(PROGRAM, change.edits))
            edited.append(self.output())

        numbers = {change: number for number, change in enumerate(changes, 1)}
        write_source(self.folder / 'table.c', table_source(numbers))
        self.compile(switched_source(PROGRAM, numbers), 'table.c', HERE / 'switch.c',
                     '-include', HERE / 'switch.h', f'-I{HERE.parents[2]}')
        log = self.folder / 'reached'
        log.touch()
        self.assertEqual(self.output(MUTATE_REACHED=log), unchanged)
        reached = set(map(int, log.read_text().split()))
        self.assertLess(reached, set(numbers.values()))
        for (change, number), expected in zip(numbers.items(), edited):
            self.assertEqual(self.output(MUTATE_CHANGE=str(number)), expected, change)
            self.assertTrue(number in reached or expected == unchanged, change)
