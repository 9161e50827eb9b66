/* SPDX-License-Identifier: Apache-2.0 */
/* See uncaught_report.h. */
#include "sim/hosts/command/output/uncaught_report.h"

#include "sim/hosts/command/output/command_excerpt.h"
#include "sim/hosts/command/output/thread_death.h"

/* A traceback begins at the frame that has caught the error, or else at the outermost one. */
static bool is_outermost(const char *frame)
{
    return strstr(frame, ", in <module>") || strstr(frame, ", in _run_module_as_main");
}

bool uncaught_report_read(enum uncaught_stage *stage, const char *line)
{
    const char *text = line + strspn(line, " +|"); /* an exception group has a margin */
    struct thread_death death;
    if (service_text_after(text, "Traceback (most") ||
        service_text_after(text, "Exception Group Traceback (most")) {
        *stage = UNCAUGHT_BEFORE_FRAME;
    } else if (service_text_after(line, "panic: ") || service_text_after(line, "fatal error: ")) {
        *stage = UNCAUGHT_BEFORE_GOROUTINE;
    } else if (*stage == UNCAUGHT_BEFORE_FRAME && service_text_after(text, "File \"")) {
        *stage = UNCAUGHT_OUTSIDE;
        return is_outermost(text);
    } else if (*stage == UNCAUGHT_BEFORE_GOROUTINE && service_text_after(line, "goroutine ")) {
        *stage = UNCAUGHT_OUTSIDE;
        return true;
    }
    return service_text_after(line, "Node.js v") ||
           (thread_death_begin(&death, line) && strcmp(death.name, "main") == 0);
}
