/* SPDX-License-Identifier: Apache-2.0 */
/* Chooses what to quote when a program exits: its failed tests, else its panic or exception, else
 * its last line. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_OUTPUT_COMMAND_EXIT_QUOTE_H
#define MUSTER_SIM_HOSTS_COMMAND_OUTPUT_COMMAND_EXIT_QUOTE_H

#include "core/types.h"
#include "sim/cause.h"
#include "sim/hosts/command/output/command_junit.h"
#include "sim/hosts/command/output/crash_identity.h"
#include "sim/hosts/command/output/uncaught_report.h"
#include "sim/hosts/command/test_runners/test_output.h"

/* Empty when zeroed. */
struct service_exit_quote {
    char text[360];          /* for the end of a message: "; its last line: …", or empty */
    char words[360];         /* the same without our labels, each part on a line */
    muster_time error_until; /* an error is kept until then, while its stack is printed */
    bool in_traceback;       /* of Python, whose exception comes last */
    bool is_later_member;    /* the quoted error is in the current exception group */
    bool is_continued;       /* the error goes on in the next line */
    char later_line[160];    /* the last one after the quoted error or test, and no part of it */
    bool has_later_line;     /* the quote has it, because it may be the cause of the exit */
    muster_time test_until;  /* an error until then belongs to the report of a failed test */
    struct service_tests tests;
    struct test_output output;
    struct service_junit junit; /* a report among the lines */
    muster_time report_until;   /* like test_until, for tests.identity */
    bool has_later_error;       /* which may be the cause of the exit */
    struct service_crash crash;
    enum uncaught_stage uncaught;
    muster_time uncaught_at; /* the latest report of an uncaught error; 0: there is none */
};

/* Take a line of output, printed at `now`. */
void service_exit_quote_add(struct service_exit_quote *q, const char *line, muster_time now);
/* Quote q->tests, if any has failed. Call this after adding to them from another source. */
void service_exit_quote_tests(struct service_exit_quote *q);
/* The program has ended. If it went on after the quoted error or test, that may have been harmless,
 * so quote its last line too. runs_tests: what follows a failed test is only its cleanup. */
void service_exit_quote_end(struct service_exit_quote *q, bool runs_tests);
/* Write the identity of an exit: its failed tests, or else q->crash.identity, which may be empty.
 * how: such as "timed out". sources: see test_identity_write. */
void service_exit_identity(const struct service_exit_quote *q, const char *how, const char *sources,
                           char identity[static MUSTER_IDENTITY_SIZE]);

#endif
