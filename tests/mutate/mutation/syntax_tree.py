# SPDX-License-Identifier: Apache-2.0
"""A C file as libclang parses it: its functions as trees of nodes, and its constant strings."""
import re
from collections.abc import Iterator
from functools import cached_property
from pathlib import Path
from typing import Any

from clang import cindex  # type: ignore[import-not-found]

from .change import Function, read_source
from .commands import Failure

# libclang gives no places inside the arguments of a macro. These macros are parsed as calls of
# functions whose names are as long.
CALL_MACROS = re.compile(r'(?<!#define )\bmuster(?=_put_note(_text)?\()')
CALL_MACRO_PROTOTYPES = 'void mutate_put_note(void *, ...), mutate_put_note_text(void *, ...);'
NUMBER_TYPES = {'BOOL', 'CHAR_S', 'CHAR_U', 'SCHAR', 'UCHAR', 'SHORT', 'USHORT', 'INT', 'UINT',
                'LONG', 'ULONG', 'LONGLONG', 'ULONGLONG', 'ENUM'}
OPERATOR = re.compile(r'\s*([-+*/%&|^<>=!]+)\s*')
COMMENT = re.compile(r'/\*.*?\*/', re.S)
SEMICOLON = re.compile(r'\s*;')


class Node:
    """A statement or an expression. All nodes of a macro's expansion have the macro's extent."""

    def __init__(self, cursor: Any, source: str, parent: 'Node | None') -> None:
        extent = cursor.extent
        self.cursor = cursor
        self.source = source
        self.parent = parent
        self.kind: str = cursor.kind.name
        self.start: int = extent.start.offset
        self.end: int = extent.end.offset
        self.children = [Node(child, source, self) for child in self._executed_children()]

    def _executed_children(self) -> list[Any]:
        """Leave out asserts, and all that the compiler evaluates."""
        if self.kind == 'CXX_UNARY_EXPR' or self.is_assert:  # the former is sizeof
            return []
        children = list(self.cursor.get_children())
        if self.kind == 'CASE_STMT':
            return children[-1:]
        if self.kind == 'VAR_DECL':
            return children[-1:] if '=' in self.text and not self.text.startswith('static') else []
        return children

    @property
    def text(self) -> str:
        return self.source[self.start:self.end]

    @property
    def is_assert(self) -> bool:
        return self.kind != 'COMPOUND_STMT' and self.source.startswith(
            ('assert(', '_Static_assert('), self.start)

    def walk(self) -> Iterator['Node']:
        yield self
        for child in self.children:
            yield from child.walk()

    @cached_property
    def operator(self) -> str:
        """The binary operator; empty for other nodes, and inside a macro."""
        if self.kind not in ('BINARY_OPERATOR', 'COMPOUND_ASSIGNMENT_OPERATOR'):
            return ''
        left, right = self.children
        match = OPERATOR.fullmatch(COMMENT.sub('', self.source[left.end:right.start]))
        return match[1] if match else ''

    @property
    def assigned(self) -> 'Node | None':
        """The operand that this node writes to."""
        steps = ('++', '--')
        if (self.operator == '=' or self.kind == 'COMPOUND_ASSIGNMENT_OPERATOR'
                or self.kind == 'UNARY_OPERATOR'
                and (self.text.startswith(steps) or self.text.endswith(steps))):
            return self.children[0]
        return None

    @property
    def is_statement(self) -> bool:
        parent = self.parent
        if parent is None or parent.kind == 'COMPOUND_STMT':
            return True
        if parent.kind == 'IF_STMT':
            return self is not parent.children[0]
        if parent.kind == 'DO_STMT':
            return self is parent.children[0]
        return (parent.kind in ('FOR_STMT', 'WHILE_STMT', 'CASE_STMT', 'DEFAULT_STMT')
                and self is parent.children[-1])

    @property
    def statement(self) -> 'Node':
        """The innermost statement that contains this node."""
        return self if self.is_statement or not self.parent else self.parent.statement

    @property
    def statement_end(self) -> int:
        """The end, with the semicolon that libclang leaves out."""
        semicolon = SEMICOLON.match(self.source, self.end)
        return semicolon.end() if semicolon else self.end

    @property
    def is_scalar(self) -> bool:
        kind = self.cursor.type.get_canonical().kind.name
        return kind in NUMBER_TYPES or kind == 'POINTER'

    @property
    def is_scalar_read(self) -> bool:
        """True if the value of this field is used, not its address."""
        parent = self.parent
        return (parent is not None and parent.kind == 'UNEXPOSED_EXPR'  # an implicit conversion
                and (parent.start, parent.end) == (self.start, self.end) and self.is_scalar)

    @cached_property
    def is_pure(self) -> bool:
        """True if one more evaluation changes nothing. The core has no static variables, so a
        function can only write through its arguments."""
        if self.assigned or self.kind == 'CALL_EXPR' and not only_reads(self.cursor.referenced):
            return False
        return all(child.is_pure for child in self.children)


def only_reads(function: Any) -> bool:
    if function is None or function.kind.name != 'FUNCTION_DECL':
        return False
    signature = function.type.get_canonical()
    return (signature.kind.name == 'FUNCTIONPROTO' and not signature.is_function_variadic()
            and signature.get_result().kind.name != 'VOID'
            and all(is_read_only(argument) for argument in signature.argument_types()))


READ_ONLY: dict[str, bool] = {}  # by the name of the type


def is_read_only(c_type: Any) -> bool:
    """True if a value of this type gives no way to write to memory."""
    c_type = c_type.get_canonical()
    kind, name = c_type.kind.name, c_type.spelling
    if kind == 'POINTER':
        return c_type.get_pointee().is_const_qualified() and is_read_only(c_type.get_pointee())
    if kind in ('CONSTANTARRAY', 'INCOMPLETEARRAY'):
        return is_read_only(c_type.element_type)
    if kind != 'RECORD':
        return True
    if c_type.get_size() < 0:  # its fields are unknown here
        return False
    if name not in READ_ONLY:
        READ_ONLY[name] = False  # for a struct that points to its own kind
        READ_ONLY[name] = all(is_read_only(field.type) for field in c_type.get_fields())
    return READ_ONLY[name]


class SourceFile:
    """One file of the tree, parsed. Raises Failure if it has errors."""

    def __init__(self, root: Path, path: str, flags: list[str]) -> None:
        self.path = path
        self.text = read_source(root / path)
        name, prelude = str(root / path), str(root / 'mutate_prelude.h')
        READ_ONLY.clear()  # the answers must not depend on the files that came before
        self.unit = cindex.Index.create().parse(
            name, ['-x', 'c', '-w', '-include', prelude, *flags],
            [(name, CALL_MACROS.sub('mutate', self.text).encode('latin-1')),
             (prelude, CALL_MACRO_PROTOTYPES)])
        for message in self.unit.diagnostics:
            if message.severity >= cindex.Diagnostic.Error:
                raise Failure(f'libclang cannot read {path}: {message}')
        self.definitions = [cursor for cursor in self.unit.cursor.get_children()
                            if cursor.is_definition() and str(cursor.location.file) == name]

    @cached_property
    def functions(self) -> list[tuple[Function, Node]]:
        """Each function with its body."""
        found = []
        for cursor in self.definitions:
            if cursor.kind.name == 'FUNCTION_DECL':
                body = Node(list(cursor.get_children())[-1], self.text, None)
                found.append((Function(
                    cursor.spelling, cursor.extent.start.offset, cursor.location.offset, body.start,
                    body.end, tuple(argument.spelling for argument in cursor.get_arguments()),
                    cursor.result_type.kind.name == 'VOID'), body))
        return found

    def strings(self) -> Iterator[tuple[str, range, str]]:
        """Name, extent and value of each array that a string initialises. The value has C's
        escapes, and no quotes."""
        for cursor in self.definitions:
            if cursor.kind.name == 'VAR_DECL':
                for child in cursor.get_children():
                    if child.kind.name == 'STRING_LITERAL':
                        extent = range(cursor.extent.start.offset, cursor.extent.end.offset)
                        yield cursor.spelling, extent, child.spelling[1:-1]
