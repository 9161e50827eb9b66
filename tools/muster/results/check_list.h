/* SPDX-License-Identifier: Apache-2.0 */
/* Prints the checks of a scenario after all of a command's runs (sim/judge/all_runs/check_rows.h).
 * Every command does so here, so that a pass means the same in all. */
#ifndef MUSTER_TOOLS_MUSTER_RESULTS_CHECK_LIST_H
#define MUSTER_TOOLS_MUSTER_RESULTS_CHECK_LIST_H

#include "reports/json_text.h"
#include "sim/judge/all_runs/check_rows.h"
#include "tools/muster/results/warning_list.h"

/* A tally in memory that workers share. Closing accepts null, and needs the scenario. */
struct muster_check_tally *muster_check_tally_open(const struct muster_scenario *s);
void muster_check_tally_close(struct muster_check_tally *t);

/* Fill an empty list, and add its warnings, which a search also prints. Returns the check that
 * fails the command, or null. */
const struct muster_check *muster_checks_judge(struct muster_check_list *list,
                                               const struct muster_check_runs *runs,
                                               struct muster_warnings *warnings);
/* Print what a search has exercised, what is off, and the notes. name: of the scenario; null
 * indents instead. */
void muster_checks_print(FILE *out, const struct muster_check_list *list, const char *name);
/* Print the notes, and whether `expect_failure` is off, which may be why a run has failed. */
void muster_checks_print_beside_failure(FILE *out, const struct muster_check_list *list);
/* The names of those that are off, ending with null. They are copies in *m. */
const char *const *muster_checks_off(const struct muster_check_list *list, struct muster_memory *m);
/* Likewise, the texts of the notes. */
const char *const *muster_checks_notes(const struct muster_check_list *list,
                                       struct muster_memory *m);
/* Write both as the keys "dropped" and "notes" of a JSON object. */
void muster_checks_write_off(json_t *object, const struct muster_check_list *list);
/* Likewise, with the key "exercised". */
void muster_checks_write(json_t *object, const struct muster_check_list *list);
void muster_checks_free(struct muster_check_list *list);

#endif
