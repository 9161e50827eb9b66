# SPDX-License-Identifier: Apache-2.0
"""The mistakes that people make in C, as changes of the functions of one file.

A probe may report too much, but never too little: a test that it does not report is not run.
"""
import difflib
import re
from collections.abc import Iterator
from typing import NamedTuple

from .change import NUMBER, Change, Edit
from .syntax_tree import Node, SourceFile

OTHER_BOUND = {'<': '<=', '<=': '<', '>': '>=', '>=': '>'}
OPPOSITE = {'==': '!=', '!=': '==', 'min': 'max', 'max': 'min'}
JUMPS = ('RETURN_STMT', 'BREAK_STMT', 'CONTINUE_STMT', 'GOTO_STMT')
Probe = tuple[Edit, ...]


class Mistake(NamedTuple):
    kind: str
    edits: tuple[Edit, ...]
    probe: Probe


def probe_value(node: Node, differs: str = '1') -> Probe:
    """Report when the node is evaluated and the C expression `differs` is true."""
    return (Edit(node.start, node.start, f'(MUTATE_PROBE({NUMBER}, {differs}), '),
            Edit(node.end, node.end, ')'))


def probe_statement(node: Node, differs: str = '1') -> Probe:
    """The same, before the statement that contains the node."""
    statement = node.statement
    probe = f'MUTATE_PROBE({NUMBER}, {differs})'
    text = f'{probe}; ' if statement.kind == 'DECL_STMT' else f'if ({probe}, 0) {{}} else '
    return (Edit(statement.start, statement.start, text),)


def if_pure(node: Node, differs: str) -> str:
    """A probe evaluates parts of the node a second time, which needs a node without effects."""
    return differs if node.is_pure else '1'


def replace(node: Node, text: str) -> tuple[Edit, ...]:
    return (Edit(node.start, node.end, text),)


def remove_statement(node: Node) -> tuple[Edit, ...]:
    if node.parent and node.parent.kind == 'COMPOUND_STMT':
        after_previous = len(node.source[:node.start].rstrip())
        return (Edit(after_previous, node.statement_end, ''),)
    return (Edit(node.start, node.statement_end, '{}'),)


def wrong_operator(node: Node) -> Iterator[Mistake]:
    if not node.operator:
        return
    left, right = node.children
    at = node.source.index(node.operator, left.end)
    end = at + len(node.operator)
    if node.operator in OTHER_BOUND:
        yield Mistake('bound', (Edit(at, end, OTHER_BOUND[node.operator]),),
                      probe_value(node, if_pure(node, f'({left.text}) == ({right.text})')))
    elif node.operator in OPPOSITE:
        yield Mistake('comparison', (Edit(at, end, OPPOSITE[node.operator]),), probe_value(node))
    elif node.operator in ('+', '-') and right.text == '1':
        yield Mistake('bound', (Edit(left.end, right.end, ''),), probe_value(node))


def wrong_extreme(node: Node) -> Iterator[Mistake]:
    match = node.kind == 'CALL_EXPR' and re.match(r'\w+_(min|max)\(', node.text)
    if match:
        edit = Edit(node.start + match.start(1), node.start + match.end(1), OPPOSITE[match[1]])
        yield Mistake('comparison', (edit,), probe_value(node))


def forgotten_statement(node: Node) -> Iterator[Mistake]:
    if not node.is_statement:
        return
    if node.assigned:
        target, differs = node.assigned, '1'
        value = node.children[-1]
        if (node.operator == '=' and target.kind == 'MEMBER_REF_EXPR' and target.is_scalar
                and target.is_pure and value.is_pure):
            differs = f'({target.text}) != ({value.text})'
        yield Mistake('reset', remove_statement(node), probe_statement(node, differs))
    elif node.kind == 'CALL_EXPR':
        kind = 'reset' if node.text.startswith('memset(') else 'call'
        yield Mistake(kind, remove_statement(node), probe_statement(node))
    elif node.kind in JUMPS and not is_whole_branch(node) and not ends_function(node):
        yield Mistake('return', remove_statement(node), probe_statement(node))


def is_whole_branch(node: Node) -> bool:
    """True for the jump of `if (…) return;`. Without it the whole check is forgotten."""
    return node.parent is not None and node.parent.kind == 'IF_STMT'


def ends_function(node: Node) -> bool:
    return node.parent is not None and node.parent.parent is None


def forgotten_check(node: Node) -> Iterator[Mistake]:
    """An early exit is never taken; any other branch is always taken."""
    if node.kind != 'IF_STMT' or len(node.children) != 2:
        return
    condition, branch = node.children
    last = branch.children[-1] if branch.kind == 'COMPOUND_STMT' and branch.children else branch
    exits = last.kind in JUMPS
    constant = 'false' if exits else 'true'
    if condition.is_pure:
        differs = condition.text if exits else f'!({condition.text})'
        yield Mistake('check', replace(condition, constant), probe_value(condition, differs))
    else:
        yield Mistake('check', replace(condition, f'(void)({condition.text}), {constant}'),
                      probe_value(condition))


def forgotten_operand(node: Node) -> Iterator[Mistake]:
    if node.operator not in ('&&', '||'):
        return
    left, right = node.children
    removals = [(right, Edit(left.end, right.end, ''))]
    if left.operator != node.operator:
        removals.append((left, Edit(left.start, right.start, '')))
    for operand, edit in removals:
        decides = f'!({operand.text})' if node.operator == '&&' else operand.text
        yield Mistake('check', (edit,), probe_value(operand, if_pure(operand, decides)))


def similar_field(node: Node) -> str | None:
    """The field of the same type with the most similar name. It shares a word with the name, or
    is declared next to it."""
    field = node.cursor.referenced
    fields = [(other.spelling, other.type.spelling)
              for other in field.semantic_parent.get_children() if other.kind.name == 'FIELD_DECL']
    name, c_type = field.spelling, field.type.spelling
    place = fields.index((name, c_type))
    similar = [other for index, (other, other_type) in enumerate(fields)
               if other and other != name and other_type == c_type
               and (abs(index - place) == 1 or set(other.split('_')) & set(name.split('_')))]
    if not similar:
        return None
    return max(similar, key=lambda other: difflib.SequenceMatcher(None, name, other).ratio())


def wrong_field(node: Node) -> Iterator[Mistake]:
    if node.kind != 'MEMBER_REF_EXPR':
        return
    name = node.cursor.spelling
    other = name and node.text.endswith((f'.{name}', f'->{name}')) and similar_field(node)
    if not other:
        return
    changed = node.text[:-len(name)] + other
    probe = (probe_value(node, if_pure(node, f'{node.text} != {changed}'))
             if node.is_scalar_read else probe_statement(node))
    yield Mistake('field', (Edit(node.end - len(name), node.end, other),), probe)


def time_set_once(node: Node) -> Iterator[Mistake]:
    if node.operator != '=' or not node.is_statement or node.children[1].assigned:
        return
    target, value = node.children
    if (target.kind == 'MEMBER_REF_EXPR' and '->' in target.text and target.is_pure
            and target.cursor.type.spelling == 'muster_time' and re.search(r'\bnow\b', value.text)):
        kept = f'{target.text} ? {target.text} : {value.text}'
        yield Mistake('stale', replace(value, kept), probe_statement(node, target.text))


def steps_of(block: Node) -> list[Node]:
    """The statements of a block that runs from top to bottom."""
    if block.kind != 'COMPOUND_STMT' or block.parent and block.parent.kind == 'SWITCH_STMT':
        return []
    return block.children


def targets_of(step: Node) -> list[Node]:
    return [node.assigned for node in step.walk() if node.assigned]


def stale_read(block: Node) -> Iterator[Mistake]:
    """The first read of a field after an assignment gets the value from before it."""
    steps = steps_of(block)
    for index, step in enumerate(steps):
        for target in targets_of(step):
            if target.kind != 'MEMBER_REF_EXPR' or not target.is_pure:
                continue
            read = next((node for later in steps[index + 1:] for node in later.walk()
                         if node.kind == target.kind and node.text == target.text
                         and node.is_scalar_read), None)
            if read:
                indent = ' ' * (step.start - step.source.rfind('\n', 0, step.start) - 1)
                c_type = target.cursor.type.spelling.replace('_Bool', 'bool')
                copy = Edit(step.start, step.start, f'{c_type} stale = {target.text};\n{indent}')
                yield Mistake('stale', (copy, *replace(read, 'stale')), probe_value(read))


def written_by_calls(step: Node) -> set[str]:
    """The pointers that the step passes to functions with effects."""
    return {argument.text for node in step.walk() if node.kind == 'CALL_EXPR' and not node.is_pure
            for argument in node.children[1:]
            if argument.cursor.type.kind.name == 'POINTER'
            and not argument.cursor.type.get_pointee().is_const_qualified()}


def uses_result(writer: Node, other: Node, file: SourceFile) -> bool:
    """True if `other`, or a function of the file that it calls, names what `writer` assigns."""
    called = {node.cursor.spelling for node in other.walk() if node.kind == 'CALL_EXPR'}
    bodies = ''.join(body.text for function, body in file.functions if function.name in called)
    for target in targets_of(writer):
        through_pointer = target.text.partition('->')[2]
        if (re.search(rf'(?<![\w.>]){re.escape(target.text)}(?!\w)', other.text)
                or through_pointer and re.search(rf'->{re.escape(through_pointer)}(?!\w)', bodies)):
            return True
    return False


def wrong_order(block: Node, file: SourceFile) -> Iterator[Mistake]:
    steps = steps_of(block)
    for first, second in zip(steps, steps[1:]):
        if any(step.kind in ('DECL_STMT', *JUMPS) or step.is_assert for step in (first, second)):
            continue
        if (uses_result(first, second, file) or uses_result(second, first, file)
                or written_by_calls(first) & written_by_calls(second)):
            one, two = (Edit(step.start, step.statement_end,
                             step.source[step.start:step.statement_end])
                        for step in (first, second))
            yield Mistake('order', (one._replace(text=two.text), two._replace(text=one.text)),
                          probe_statement(first))


def c_changes(file: SourceFile) -> Iterator[Change]:
    finders = (wrong_operator, wrong_extreme, forgotten_statement, forgotten_check,
               forgotten_operand, wrong_field, time_set_once, stale_read,
               lambda node: wrong_order(node, file))
    for function, body in file.functions:
        for node in body.walk():
            for finder in () if node.is_assert else finders:
                for kind, edits, probe in finder(node):
                    yield Change(file.path, function.name, kind, edits, probe, function)
