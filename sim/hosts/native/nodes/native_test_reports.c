/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the JUnit reports of a command that has ended. They are found by its file events, so no
 * key has to name them, and a stale report is never read. */
#include "sim/hosts/native/nodes/native_lifecycle.h"

#include "sim/supervisor/node_files.h"

#include <string.h>

struct native_report_file {
    struct native_report_file *next;
    int program;
    char path[];
};

void native_test_reports_see(struct native_node *n, const struct muster_supervisor_event *e)
{
    const char *path = e->file.path;
    const char *suffix = strrchr(path, '.');
    if (n->now.phase == NODE_IS_DOWN || !suffix || strcmp(suffix, ".xml") != 0)
        return;
    const int program = muster_supervisor_program_of(e->node, e->thread);
    if (!native_is_side_program(n, program) && !n->config->ready.exits && !native_may_finish(n))
        return; /* a server may store any number of XML files */
    struct native_report_file **f = &n->now.reports;
    for (; *f; f = &(*f)->next) {
        if (strcmp((*f)->path, path) == 0) {
            (*f)->program = program;
            return;
        }
    }
    *f = muster_memory_take(&n->run->memory, sizeof **f + strlen(path) + 1);
    (*f)->program = program;
    memcpy((*f)->path, path, strlen(path));
}

void native_test_reports_quote(const struct native_node *n, int program,
                               struct service_exit_quote *quote)
{
    char bytes[4096];
    /* Names from the output are kept, because stored findings have those. */
    struct service_tests counted = {0};
    struct service_tests *tests = service_tests_failed(&quote->tests) ? &counted : &quote->tests;
    for (const struct native_report_file *f = n->now.reports; f; f = f->next) {
        struct service_junit report = {0};
        FILE *in =
            f->program == program ? muster_supervisor_open_file((int)n->index, f->path) : NULL;
        if (!in)
            continue;
        for (size_t size; (size = fread(bytes, 1, sizeof bytes, in)) > 0;)
            service_junit_add(&report, tests, bytes, size);
        (void)fclose(in);
    }
    if (tests == &quote->tests)
        service_exit_quote_tests(quote);
    else if (counted.totals.xml.reports > 0)
        quote->tests.totals.xml = counted.totals.xml;
}
