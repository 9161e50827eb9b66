# SPDX-License-Identifier: Apache-2.0
"""Every test belongs to a part of tools/test."""
import os
import re
from pathlib import Path

import pytest

from build_directory import ROOT, introspect
from related_steps import RELATED, matching, related_steps

pytestmark = [pytest.mark.ci, pytest.mark.needs('muster-supervisor', 'musterd'),
              pytest.mark.uninstrumented('b_sanitize', 'b_coverage')]

MARK = r'pytest\.mark\.tooling'


def files(pattern):
    return {path for path in ROOT.glob(pattern) if path.is_file()
            and not {'node_modules', 'corpus'} & set(path.relative_to(ROOT).parts)}


def code(path):
    return re.sub(r'^ *#[^\n]*|^""".*?"""', '', path.read_text(), flags=re.M | re.S)


def orphans(commands):
    """The tests that neither pytest nor these commands reach, even through other scripts."""
    modules = files('tests/**/test_*.py') - {Path(__file__)}
    by_hand = {path for path in modules if re.search(MARK, code(path))}
    scripts = {path for path in files('tests/**/*') | files('tools/*') if os.access(path, os.X_OK)}
    texts, left = [*commands, 'tools/test'], scripts | by_hand
    for text in texts:  # grows
        words = set(re.findall(r'[\w-]+', text))
        words |= {f'test_{name}' for names in re.findall(r'test_{(.*?)}', text)
                  for name in names.split(',')}
        reached = {path for path in left if f'{path.parent.name}/test_*.py' in text or
                   path.stem in words and (path.parent.name != 'tools' or f'/{path.name}' in text)}
        left -= reached
        texts += map(code, reached)
    helpers = ''.join(map(code, modules - by_hand))
    return sorted(str(path.relative_to(ROOT)) for path in left if path.name.startswith('test')
                  or path.parent.name != 'tools' and path.name not in helpers)


def commands():
    return {test['name']: ' '.join(test['cmd']) for test in introspect('tests')}


def test_every_script_and_module_runs():
    assert orphans(commands().values()) == [], 'add them to tests/meson.build, or delete them'


def test_a_script_that_nothing_runs_is_noticed_with_its_modules():
    assert orphans(command for name, command in commands().items() if name != 'clients') == [
        'tests/redis/clients/test_clients.py', 'tests/redis/clients/with-redis-cli',
        'tools/test-clients']


def test_every_unit_test_and_fuzz_target_runs():
    programs = {test['cmd'][0] for test in introspect('tests')}
    compiled = {Path(source) for target in introspect('targets')
                if programs & set(target['filename'])
                for group in target['target_sources'] for source in group.get('sources', ())}
    sources = files('tests/unit/**/test_*.c') | files('tests/fuzz/fuzz_*.c')
    assert sources and sources - compiled == set()


def test_names_are_unique():
    """Parts select tests by name."""
    assert [test['name'] for test in introspect('tests')] == list(commands())


def steps():
    return [*commands(), *(str(path.relative_to(ROOT)) for path in files('tests/**/test_*.py'))]


def test_the_table_of_related_tests_names_what_exists():
    known = steps()
    assert [directory for directory in RELATED if not (ROOT / directory).is_dir()] == []
    assert [word for words in RELATED.values() for word in words.split()
            if not matching(word, known)] == []


def test_every_directory_of_the_product_has_related_tests():
    known = steps()
    directories = {path.parent.relative_to(ROOT) for path in ROOT.glob('*/meson.build')}
    assert [directory for directory in directories - {Path('tests'), Path('bench')}
            if not related_steps(f'{directory}/a.c', known)] == []
