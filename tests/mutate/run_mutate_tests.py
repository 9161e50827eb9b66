# SPDX-License-Identifier: Apache-2.0
"""Runs the tests beside this file, or the named ones, and prints a summary line."""
import sys
import unittest
from pathlib import Path

names = sys.argv[1:] or sorted(path.stem for path in Path(__file__).parent.glob('test_*.py'))
result = unittest.TextTestRunner(sys.stdout, verbosity=2).run(
    unittest.defaultTestLoader.loadTestsFromNames(names))
failed = len(result.failures) + len(result.errors)
print(f'test-mutate: {max(result.testsRun - len(result.skipped) - failed, 0)} passed, '
      f'{failed} failed')
sys.exit(1 if failed else 0)
