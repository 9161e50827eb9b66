/* SPDX-License-Identifier: Apache-2.0 */
/* Lets `musterd --reload PID` learn the result of a SIGHUP, through the file that the variable
 * MUSTER_RELOAD_RESULT names for both processes. The admin API would not do: it can be off, and
 * only the config, which may be invalid, says where it is.
 *
 *   <pid> <lease clock at the start of the reload> <taken|refused> <text> */
#ifndef MUSTER_LIVE_RELOAD_REPORT_H
#define MUSTER_LIVE_RELOAD_REPORT_H

#include "live/log/log.h"

#define MUSTER_RELOAD_VARIABLE "MUSTER_RELOAD_RESULT"
#define MUSTER_RELOAD_TEXT_MAX 2048 /* bytes of a result, with the final 0 */

struct muster_reload_result {
    bool is_taken;
    char text[MUSTER_RELOAD_TEXT_MAX]; /* what has changed, or why nothing has */
};

/* Replace the file atomically. began: 0 before the first reload. False: see errno. */
bool muster_reload_report_write(const char *path, muster_time began,
                                const struct muster_reload_result *result);

/* Accepts any bytes. False: they are no result of this process for a reload that began at or after
 * `since`. */
bool muster_reload_report_parse(struct muster_bytes rest, pid_t pid, muster_time since,
                                struct muster_reload_result *ret_result);

/* Send SIGHUP to a daemon, wait for the result and print it. Returns the exit code: 0 if the config
 * was taken or the daemon reports no results, 65 if it was refused, 74 without an answer. */
int muster_reload_request(pid_t pid);

#endif
