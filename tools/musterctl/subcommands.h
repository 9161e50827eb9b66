/* SPDX-License-Identifier: Apache-2.0 */
/* The subcommands of musterctl. Each checks its own arguments, runs the survey, and returns the
 * exit code. */
#ifndef MUSTER_TOOLS_MUSTERCTL_SUBCOMMANDS_H
#define MUSTER_TOOLS_MUSTERCTL_SUBCOMMANDS_H

#include "tools/musterctl/cluster_survey.h"

#define CTL_WAIT_USUAL_S 30
#define CTL_WAIT_MOST_S  300 /* the longest that a member lets a command wait */

/* ask_questions.c */
enum ctl_exit ctl_list(struct ctl_survey *s);
enum ctl_exit ctl_status(struct ctl_survey *s);
enum ctl_exit ctl_why_not(struct ctl_survey *s);
enum ctl_exit ctl_consensus(struct ctl_survey *s);
enum ctl_exit ctl_history(struct ctl_survey *s);
enum ctl_exit ctl_leader(struct ctl_survey *s);
enum ctl_exit ctl_ready(struct ctl_survey *s);

/* run_once.c: does not return if it starts the job. */
enum ctl_exit ctl_once(struct ctl_survey *s);

/* ledger_jobs.c */
enum ctl_exit ctl_jobs(struct ctl_survey *s);
enum ctl_exit ctl_forget(struct ctl_survey *s);

/* top.c */
enum ctl_exit ctl_top(struct ctl_survey *s);

/* give_commands.c: every command that changes something. */
enum ctl_exit ctl_give_command(struct ctl_survey *s);
/* Print a member's answer to a command, and return its exit code. */
enum ctl_exit ctl_show_outcome(const struct ctl_exchange *x, bool as_json);
/* The name of the i-th command; null behind the last. */
const char *ctl_command_name(size_t i);

#endif
