# SPDX-License-Identifier: Apache-2.0
"""The module musterd declares for ctypes exactly what live/instance.h declares for C."""
import ctypes
import dataclasses
import importlib
import re
import shutil
import subprocess
import sys

import pytest

from build_directory import BUILD, ROOT

pytestmark = [pytest.mark.needs('musterd'), pytest.mark.uninstrumented('b_sanitize', 'b_coverage')]
HEADER = (ROOT / 'live/instance.h').read_text()
SCALARS = {None: 'void', ctypes.c_bool: 'bool', ctypes.c_int: 'int', ctypes.c_char: 'char',
           ctypes.c_uint32: 'uint32_t', ctypes.c_uint64: 'uint64_t', ctypes.c_void_p: 'void *',
           ctypes.c_char_p: 'char *'}
# ctypes knows no const, and takes an opaque pointer or a text that it must not copy as void *.
AS_CTYPES_SEES_IT = [(r'\bconst\b', ''), (r'struct muster_instance \*', 'void *'),
                     (r'char \*(\(\*health|muster_instance_metrics)', r'void *\1')]


@pytest.fixture(scope='module')
def musterd(tmp_path_factory):
    top = tmp_path_factory.mktemp('module')
    shutil.copytree(ROOT / 'packaging/python/musterd', top / 'musterd')
    (top / 'musterd/lib').symlink_to(BUILD / 'packaging')
    sys.path.insert(0, str(top))
    yield importlib.import_module('musterd')
    sys.path.remove(str(top))


def spelled(kind):
    if kind in SCALARS:
        return SCALARS[kind]
    if issubclass(kind, ctypes.Structure):
        return f'struct {kind.__name__}'
    if issubclass(kind, ctypes.Array):
        return f'typeof({spelled(kind._type_)}[{kind._length_}])'
    if hasattr(kind, '_argtypes_'):
        return f'{function(kind._restype_, *kind._argtypes_)} *'
    return f'{spelled(kind._type_)} *'


def function(result, *arguments):
    return f'typeof({spelled(result)}({", ".join(map(spelled, arguments))}))'


def assertions(library):
    def same(expression, kind):
        return f'__builtin_types_compatible_p(typeof({expression}), {kind})'

    for struct in vars(library).values():
        if not (isinstance(struct, type) and struct.__name__.startswith('muster_')):
            continue
        name = spelled(struct)
        zeros = ['{0}' if issubclass(kind, ctypes.Array) else '0' for _, kind in struct._fields_]
        zeros[0] = '""' if zeros[0] == '{0}' else '1' if len(zeros) == 1 else '0'
        yield f'sizeof(({name}){{{", ".join(zeros)}}}) == {ctypes.sizeof(struct)}'
        for field, kind in struct._fields_:
            yield f'offsetof({name}, {field}) == {getattr(struct, field).offset}'
            yield same(f'(({name} *)0)->{field}', spelled(kind))
    for name, kinds in library.FUNCTIONS.items():
        yield same(name, function(*kinds))
    yield from (f'MUSTER_RESULT_{result.name} == {result.value}' for result in library.Result)
    yield from (f'MUSTER_{name} == {value}' for name, value in vars(library).items()
                if name.endswith('_MAX'))


def differences(musterd, tmp_path, header):
    for pattern, text in AS_CTYPES_SEES_IT:
        header = re.sub(pattern, text, header)
    (tmp_path / 'same.c').write_text(header + ''.join(
        f'static_assert({one});\n' for one in assertions(musterd._library)))
    done = subprocess.run(['cc', '-std=c23', '-fsyntax-only', '-Werror=missing-field-initializers',
                           f'-I{ROOT}', tmp_path / 'same.c'], capture_output=True, text=True)
    return done.stderr if done.returncode else ''


def test_types_layouts_and_numbers_are_those_of_the_header(musterd, tmp_path):
    assert differences(musterd, tmp_path, HEADER) == ''


@pytest.mark.parametrize('old, new', [
    ('bool has_stopped;', 'bool has_stopped, fits_into_the_padding;'),
    ('bool is_paused, is_dry_run;', 'bool is_dry_run, is_paused;'),
    ('uint32_t score_ppm;', 'int score_ppm;'),
    ('uint32_t room);', 'uint64_t room);'),
    ('const char *outcome, const char *message', 'int outcome, const char *message'),
    ('#include "core/port.h"', '#include "core/port.h"\n#define MUSTER_RESULT_FENCED 5')])
def test_a_change_of_the_header_is_noticed(musterd, tmp_path, old, new):
    assert old in HEADER and differences(musterd, tmp_path, HEADER.replace(old, new))


def test_every_function_and_field_is_bound(musterd):
    library = musterd._library
    declared = set(re.findall(r'(?m)^\w.*\b(muster_\w+)\(', HEADER))
    assert declared - set(library.FUNCTIONS) == {'muster_instance_assign_work'}  # it is an event
    for kind, struct in [(musterd.Status, 'status'), (musterd.Node, 'node'),
                         (musterd.Consensus, 'consensus'), (musterd.HistoryEntry, 'history')]:
        assert [field.name for field in dataclasses.fields(kind)] == [
            name for name, _ in getattr(library, f'muster_instance_{struct}')._fields_]
