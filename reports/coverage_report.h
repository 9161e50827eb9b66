/* SPDX-License-Identifier: Apache-2.0 */
/* Coverage as a table for people and as JSON. The JSON has names instead of numbers, so that a
 * newer version can read an older file:
 *
 *   {"muster_coverage": 1, "cells": {"crash": {"after": {"follower no_leader level idle":
 *    ["campaign", …], …}, …}, …}, "tried": ["crash", …], "config": […]}
 */
#ifndef MUSTER_REPORTS_COVERAGE_REPORT_H
#define MUSTER_REPORTS_COVERAGE_REPORT_H

#include "reports/config_coverage.h"
#include "sim/coverage/coverage.h"

#include <stdio.h>

/* In these three, `config` may be null. */

/* Write one JSON object without a final newline. c: null has no cells. with_others: see
 * muster_config_coverage_json. */
void muster_coverage_json(FILE *out, const struct muster_coverage *c,
                          const struct muster_config_coverage *config, bool with_others);

/* Add a file to *c, which may be null, and to *config. Unknown names are ignored. Returns 0, also
 * if the file does not exist; or, after a message on standard error, 65 or 74. */
int muster_coverage_load(const char *path, struct muster_coverage *c,
                         struct muster_config_coverage *config);

/* Load a file, and then write the sum to it. Returns 0, 65, 70 or 74. */
int muster_coverage_save(const char *path, struct muster_coverage *c,
                         struct muster_config_coverage *config);

/* Print a table: for each fault that was tried and each role, how many rules fired during and after
 * it; a dot stands for none. Then list those of a process's `notes` that never fired. They end
 * with null; null: there are none. */
void muster_coverage_table(FILE *out, const struct muster_coverage *c, const char *const *notes);

/* Print a label and a null-terminated list or a set of faults, wrapped; nothing if it is empty. */
void muster_coverage_list(FILE *out, const char *label, const char *const *names);
void muster_coverage_list_faults(FILE *out, const char *label, muster_fault_set faults);

#endif
