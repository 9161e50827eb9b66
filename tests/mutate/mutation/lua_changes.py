# SPDX-License-Identifier: Apache-2.0
"""The mistakes that people make in Lua, as changes of the scripts in the strings of one C file.

The core hands out scripts and their SHA-1 through functions with `script` in their names. The
probe passes their results through mutate_script(), which exchanges them.
"""
import hashlib
import re
from collections.abc import Iterator

from .change import Change, Edit, apply_edits
from .syntax_tree import SourceFile

C_STRING = re.compile(r'/\*.*?\*/|\'(?:\\.|[^\'\\])\'|"((?:\\.|[^"\\])*)"', re.S)
# An operand of `and` or `or`: up to the next keyword, with parentheses two deep.
PARENTHESES = r'\((?:[^()]|\([^()]*\))*\)'
OPERAND = rf'(?:[=~<>]=|{PARENTHESES}|(?! (?:and|or|then)\b)[^()\\,=~])+'
# Kind, pattern, and the replacement of the pattern's first group.
RULES = (
    ('comparison', r' (==) ', '~='),
    ('comparison', r' (~=) ', '=='),
    ('bound', r' (<) ', '<='),
    ('bound', r' (<=) ', '<'),
    ('bound', r' (>) ', '>='),
    ('bound', r' (>=) ', '>'),
    ('bound', r'( [-+] 1)\b', ''),
    ('check', rf'( (?:and|or) {OPERAND})', ''),
    ('check', rf'if ({OPERAND} (?:and|or) )', ''),
    ('check', r'^ *(if .* then return .* end)\\n$', ''),
    ('call', r'^ *((?:if .* then )?redis\.call\(.*\)(?: end)?)\\n$', ''),
    ('reset', r'^ *((?:if .* then )?(?!local|if|for)\w\S* = .*)\\n$', ''),
)


def line_mistakes(line: str) -> Iterator[tuple[str, Edit]]:
    """Kind and edit of each mistake in a line of Lua, which has C's escapes."""
    code = re.sub(r"'[^']*'", lambda match: '_' * len(match[0]), line)
    for kind, pattern, replacement in RULES:
        for match in re.finditer(pattern, code):
            yield kind, Edit(match.start(1), match.end(1), replacement)
    for match in re.finditer(r'(?:KEYS|ARGV)\[(\d+)\]', code):
        yield 'field', Edit(match.start(1), match.end(1), str(int(match[1]) - 1 or 2))


def sha1(script: str) -> str:
    return hashlib.sha1(script.encode().decode('unicode_escape').encode()).hexdigest()


def probe_accessors(file: SourceFile) -> tuple[Edit, ...]:
    edits: list[Edit] = []
    for function, body in file.functions:
        if 'script' in function.name and 'char *' in file.text[function.start:function.name_at]:
            for node in body.walk():
                if node.kind == 'RETURN_STMT':
                    value = node.children[0]
                    edits += [Edit(value.start, value.start, 'mutate_script('),
                              Edit(value.end, value.end, ')')]
    return tuple(edits)


def replace_occurrence(script: str, line: str, earlier: int, changed: str) -> str:
    parts = script.split(line)
    return line.join(parts[:earlier + 1]) + changed + line.join(parts[earlier + 1:])


def lua_changes(file: SourceFile) -> Iterator[Change]:
    scripts = [string for string in file.strings() if 'redis.call(' in string[2]]
    probe = probe_accessors(file)
    for literal in C_STRING.finditer(file.text) if scripts else ():
        line, at = literal[1], literal.start(1)
        if not line:
            continue
        # The scripts that contain the line, each with the number of equal lines before it. A line
        # outside of all scripts belongs to a macro that several of them use.
        users = [(name, script, file.text.count(line, extent.start, at))
                 for name, extent, script in scripts if at in extent]
        users = users or [(name, script, 0) for name, _, script in scripts if line in script]
        for kind, edit in line_mistakes(line) if users else ():
            texts: list[tuple[str, str]] = []
            for _, script, earlier in users:
                changed = replace_occurrence(script, line, earlier, apply_edits(line, [edit]))
                texts += [(script, changed), (sha1(script), sha1(changed))]
            yield Change(file.path, users[0][0], kind,
                         (Edit(at + edit.start, at + edit.end, edit.text),), probe,
                         texts=tuple(texts))
