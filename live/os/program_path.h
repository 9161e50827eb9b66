/* SPDX-License-Identifier: Apache-2.0 */
/* Whether a program that a config names can be started. */
#ifndef MUSTER_LIVE_OS_PROGRAM_PATH_H
#define MUSTER_LIVE_OS_PROGRAM_PATH_H

#include <limits.h>

/* name: a path, or a name to look up in PATH. */
bool muster_live_is_program(const char *name);
/* A stricter test, which also reads a script's #! line. Returns why the program cannot be run, as a
 * static text, or null. */
const char *muster_live_program_problem(const char *name);
/* Write the absolute path of an executable file to found, or return false. Relative entries of PATH
 * are skipped, so that the result does not depend on the working directory. */
bool muster_live_locate_program(const char *name, char found[PATH_MAX]);

#endif
