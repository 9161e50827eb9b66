# SPDX-License-Identifier: Apache-2.0
"""The modules of tools/mutate. tests/mutate/README.md says what it does.

catalogue     every change of core/, from c_changes and lua_changes, which read a syntax_tree
selection     which of them are tried: a sample, or what a commit touched (touched_lines)
sieve         drops a change that does not compile, or gives the same machine code
switch_build  one build with many changes, of which a variable of the environment switches one on
stages        unit tests, scenarios and the fuzzer, each only if it reaches the change
campaign      tries the changes, and keeps the verdicts in a journal
summary       survivors and the table
"""
