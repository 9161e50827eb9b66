# SPDX-License-Identifier: Apache-2.0
"""Compiles a changed file alone, to drop a change that does not compile or changes nothing."""
import hashlib
import tempfile
from pathlib import Path

from .build_folder import BuildFolder
from .change import Change, apply_edits, read_source, write_source
from .commands import Failure, Once, run

# The compiler would have told the author of these mistakes. A line number in an assert is no
# difference.
FLAGS = ['-Werror=uninitialized', '-Werror=return-type', '-Werror=implicit-function-declaration',
         '-Werror=incompatible-pointer-types', '-Werror=int-conversion', '-D__LINE__=0']


class Sieve:
    def __init__(self, build: BuildFolder, work: Path) -> None:
        self.build = build
        self.work = work
        self.unchanged_code = Once(self.compile_unchanged)

    def compile(self, path: str, text: str, function: str) -> str | None:
        """A hash of the machine code; None if the text does not compile."""
        if path.endswith('.h'):  # an inline function has no code until it is used
            text += f'\n__typeof__({function}) *mutate_used = {function};\n'
        with tempfile.TemporaryDirectory(dir=self.work) as folder:
            source, output = Path(folder, 'alone.c'), Path(folder, 'alone.o')
            write_source(source, text)
            words = [*self.build.compile_words(), *FLAGS, f'-ffile-prefix-map={folder}=.']
            if run([*words, '-c', source, '-o', output], self.build.folder).status != 0:
                return None
            return hashlib.sha256(output.read_bytes()).hexdigest()

    def compile_unchanged(self, place: tuple[str, str]) -> str:
        path, function = place
        code = self.compile(path, read_source(self.build.root / path), function)
        if code is None:
            raise Failure(f"{path} does not compile alone with {' '.join(FLAGS)}")
        return code

    def reason_to_drop(self, change: Change) -> str | None:
        """'invalid', 'same code', or None for a change that is worth trying."""
        if change.function is None:
            return None
        function = change.function.name if change.path.endswith('.h') else ''
        unchanged = self.unchanged_code((change.path, function))
        text = apply_edits(read_source(self.build.root / change.path), change.edits)
        code = self.compile(change.path, text, function)
        return 'invalid' if code is None else 'same code' if code == unchanged else None
