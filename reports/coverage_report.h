/* SPDX-License-Identifier: Apache-2.0 */
/* Coverage as a table for people and as JSON. The JSON has names instead of numbers, so that a
 * newer version can read an older file:
 *
 *   {"muster_coverage": 1, "cells": {"crash": {"after": {"follower no_leader level idle":
 *    ["campaign", …], …}, …}, …}, "tried": ["crash", …]}
 */
#ifndef MUSTER_REPORTS_COVERAGE_REPORT_H
#define MUSTER_REPORTS_COVERAGE_REPORT_H

#include "sim/coverage/coverage.h"

#include <stdio.h>

/* Write one JSON object without a final newline. */
void muster_coverage_json(FILE *out, const struct muster_coverage *c);

/* Add the cells in a file to *c. Unknown names are ignored. Returns 0, also if the file does not
 * exist; or, after a message on standard error, 65 or 74. */
int muster_coverage_load(const char *path, struct muster_coverage *c);

/* Add the cells in a file to *c, then write all of them to that file. Returns 0, 65, 70 or 74. */
int muster_coverage_save(const char *path, struct muster_coverage *c);

/* Print a table: for each fault that was tried and each role, how many rules fired during and after
 * it; a dot stands for none. Then list the rules that never fired: muster's own or, for another
 * process, its `notes` (ends with null). */
void muster_coverage_table(FILE *out, const struct muster_coverage *c, const char *const *notes);

/* Print a label and a null-terminated list or a set of faults, wrapped; nothing if it is empty. */
void muster_coverage_list(FILE *out, const char *label, const char *const *names);
void muster_coverage_list_faults(FILE *out, const char *label, muster_fault_set faults);

#endif
