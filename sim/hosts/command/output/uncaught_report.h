/* SPDX-License-Identifier: Apache-2.0 */
/* Finds, in a program's output, the report with which Python, the JVM, Node, Go or Rust ends a
 * program for an uncaught error. A stack trace that the program logs itself is no such report,
 * except that Python prints the same for an error that is caught outside any function. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_OUTPUT_UNCAUGHT_REPORT_H
#define MUSTER_SIM_HOSTS_COMMAND_OUTPUT_UNCAUGHT_REPORT_H

#include <stdint.h>

/* What the lines so far have begun. It is zero before a program's first line. */
enum uncaught_stage : uint8_t {
    UNCAUGHT_OUTSIDE,
    UNCAUGHT_BEFORE_FRAME,     /* of a Python traceback */
    UNCAUGHT_BEFORE_GOROUTINE, /* of a Go panic */
};

/* Take a line without color codes. Returns whether it shows that such a report is being printed. */
bool uncaught_report_read(enum uncaught_stage *stage, const char *line);

#endif
