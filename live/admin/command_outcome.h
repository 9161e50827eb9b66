/* SPDX-License-Identifier: Apache-2.0 */
/* Follows a command through the member's notes until it is known what became of it, and answers its
 * request:
 *
 *   200 done     it has had its effect, and what has to be durable is
 *   202 pending  the member has taken it, and the client's time to wait is over
 *   409 refused  nothing has changed
 *   502 failed   the member has begun it, and it did not end well
 *   502 unknown  it may have had its effect, and this member will never know
 *
 * The request has a status as soon as the command needs no more following. */
#ifndef MUSTER_LIVE_ADMIN_COMMAND_OUTCOME_H
#define MUSTER_LIVE_ADMIN_COMMAND_OUTCOME_H

#include "core/node/node_report.h"
#include "live/admin/admin_request.h"
#include "trace/record.h"

enum admin_outcome { ADMIN_DONE, ADMIN_PENDING, ADMIN_REFUSED, ADMIN_FAILED, ADMIN_UNKNOWN };

struct admin_command {
    struct admin_request *request;           /* null: a free place */
    const struct muster_node_report *report; /* the owner keeps it up to date */
    muster_time deadline;
    uint64_t input;      /* the number of the record that gave it to the member; 0: none yet */
    uint64_t last_input; /* likewise of the newest command, from whatever source */
    const char *awaited; /* what it waits for; null: the member has not taken it */
    uint32_t action;     /* trigger */
    uint64_t intent;     /* trigger, claim */
    uint64_t epoch;      /* switchover: of the leadership that has ended; 0: it lasts */
    uint64_t number;     /* request, tell: in the notes about it */
    uint64_t verb;     /* as the core knows the command */
    bool is_confirmed; /* the voters have stored a phase, a dry run or an acknowledgement */
    const char *warning;             /* is added to the message; may be null */
};

/* Begin to follow a request. Returns the verb to give the member with the request's text, or 0 if
 * the request has been refused. */
uint64_t admin_command_begin(struct admin_command *c, struct admin_request *request,
                             const struct muster_node_report *report);
/* Take a record of the member, from the input that gives it the command on. */
void admin_command_record(struct admin_command *c, const struct muster_record *r);
/* The report is new: the member has handled inputs, or time has passed. */
void admin_command_check(struct admin_command *c);
/* Wait no longer. */
void admin_command_give_up(struct admin_command *c);

/* Answer the request, unless it has an answer. */
void admin_command_end(struct admin_command *c, enum admin_outcome outcome, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

#endif
