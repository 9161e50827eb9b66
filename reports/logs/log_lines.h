/* SPDX-License-Identifier: Apache-2.0 */
/* Prints records as the lines of one merged log. All text is inert, and output is never cut.
 *
 *     2.000 s  n1 | a line of output
 *     3.000 s  -- a fault, or another event
 *     3.100 s  n2 ! an unusual line of output (wording.h)
 *     3.200 s     n2 → n1: traffic, a file operation or a decision
 */
#ifndef MUSTER_REPORTS_LOGS_LOG_LINES_H
#define MUSTER_REPORTS_LOGS_LOG_LINES_H

#include "reports/logs/wording.h"
#include "reports/story/story.h"

/* Whether a record is a message that is sent, or says what became of a connection. */
bool muster_log_is_traffic(const struct muster_trace *t, const struct muster_record *r);
/* A change or sync of a file, or a call that a disk fault has failed. */
bool muster_log_is_file_operation(const struct muster_record *r);
/* Whether it is a fault, the end of one, a change of leader, or a crash without a fault. */
bool muster_log_is_landmark(const struct muster_trace *t, const struct muster_record *r);
/* Whether a record, by its index, is a vote, decision, action or other report that is no routine,
 * of a process that prints nothing itself. */
bool muster_log_is_decision(const struct muster_story *s, size_t index);

/* Print the first column. */
void muster_log_print_time(FILE *out, muster_time time);
/* Print a record of the story's trace, by its index, without a newline. */
void muster_log_print(FILE *out, const struct muster_story *s, size_t index);
/* Print and flush a record of a run in progress, if it is output or a fault. */
void muster_log_stream(FILE *out, const struct muster_world *w, const struct muster_record *r);

/* Whether the process of this name writes MUSTER_LOG_LINE: a program, or Lua with print(). */
bool muster_process_has_logs(const char *name);

#endif
