/* SPDX-License-Identifier: Apache-2.0 */
/* Notes on what the key `fuzz` keeps a campaign from testing. */
#ifndef MUSTER_TOOLS_MUSTER_RESULTS_FUZZ_NOTES_H
#define MUSTER_TOOLS_MUSTER_RESULTS_FUZZ_NOTES_H

#include "sim/judge/all_runs/check_rows.h"

/* Append them to a list. */
void muster_checks_add_fuzz_notes(struct muster_check_list *list, const struct muster_scenario *s);

#endif
