# SPDX-License-Identifier: Apache-2.0
"""The docs count only library bugs that have a reproduction and a search without a report."""
import re
from collections import namedtuple

from build_directory import ROOT

RELEASES = ROOT / 'bench/releases'
Bug = namedtuple('Bug', 'library script found_by faults report search_terms')


def listed_bugs():
    return [Bug(readme.parent.name, readme.parent / script, *cells.split(' | '))
            for readme in RELEASES.glob('*/README.md') for script, cells in re.findall(
                r'^\| \[\w+]\((reproductions/\S+)\) \| (.*) \|$', readme.read_text(), re.M)]


def new_bugs():
    return [bug for bug in listed_bugs() if bug.report == 'none']


def counts(bugs):
    return (sum(bug.found_by == 'muster' for bug in bugs),
            sum(bug.found_by == 'reading' for bug in bugs),
            sum('I/O error' in bug.faults for bug in bugs))


def test_each_reproduction_is_listed_once_with_its_search():
    scripts = [path for path in RELEASES.glob('*/reproductions/*') if path.suffix in ('.py', '.js')]
    assert sorted(bug.script for bug in listed_bugs()) == sorted(scripts)
    for bug in listed_bugs():
        assert bug.found_by in ('muster', 'reading') and bug.search_terms.strip(), bug


def test_results_count_the_reproductions():
    bugs = new_bugs()
    section = (ROOT / 'docs/results.md').read_text().split('### Libraries\n')[1].split('\n##')[0]
    table = {library: tuple(map(int, numbers)) for library, *numbers in re.findall(
        r'\(([\w-]+)/README.md\) \|[^|]*\| (\d+) \| (\d+) \| (\d+) \|',
        (RELEASES / 'README.md').read_text())}
    affected = {bug.library for bug in bugs}
    assert table == {library: counts([bug for bug in bugs if bug.library == library])
                     for library in affected | set(table)}
    found, read, errors = counts(bugs)
    power_failures = sum('power failure' in bug.faults for bug in bugs)
    for claim in (f'{len(bugs)} apparently new bugs in {len(affected)} of {len(table)} libraries',
                  f'muster found {found}, and {read} were',
                  f'{errors} reproductions inject an I/O error',
                  f'{power_failures} imitate a power failure'):
        assert f' {claim}' in ' '.join(section.replace('*', '').split())
