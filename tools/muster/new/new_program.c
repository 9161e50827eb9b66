/* SPDX-License-Identifier: Apache-2.0 */
/* See new_program.h. */
#include "tools/muster/new/new_program.h"

#include "config/yaml/document_edit.h"
#include "config/yaml/document_write.h"
#include "sim/scenario/relocate.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

static const char head[] =
    "# Runs three copies of a program in virtual time. Each finds Redis at $REDIS_URL.\n"
    "#\n"
    "#   muster run FILE -v    run it, and show what happened\n"
    "#   muster fuzz FILE      search for faults that break it\n"
    "version: 2\n"
    "seeds: 1..3\n"
    "duration: 60s\n"
    "cluster:\n"
    "  process: command\n"
    "  nodes: [app1, app2, app3]\n"
    "  config:\n";

static const char tail[] =
    "    # port: 8080                            # sets $PORT\n"
    "    # env: {NAME: $(MUSTER_NODE)}           # variables also work in `run` and `files`\n"
    "    # ready: {port: 8080}                   # or by `output`, `url` or `command`\n"
    "    # Adapt these patterns to its output. Without them, muster only checks that it runs.\n"
    "    # leads: {output: became leader, until: lost the lock}   # checks one_leader\n"
    "    # acts: {output: 'job (\\d+) done'}                       # checks no_job_twice\n"
    "timeline:\n"
    "  - {at: 10s, crash: app1, for: 5s}     # with `leads`, try `crash: leader`\n"
    "  - {at: 25s, pause: app2, for: 15s}\n";

char *muster_new_program(const char *path, char *const *command)
{
    struct muster_memory m = {0};
    struct muster_doc *config = muster_doc_collection(MUSTER_NODE_MAPPING, &m);
    struct muster_doc *run = muster_doc_collection(MUSTER_NODE_SEQUENCE, &m);
    char directory[PATH_MAX], *text = NULL;
    size_t size;
    for (; *command; command++)
        muster_doc_append(run, NULL, muster_doc_scalar(*command, true, &m), &m);
    muster_doc_append(config, "run", run, &m);
    if (strchr(path, '/') && getcwd(directory, sizeof directory))
        muster_doc_append(config, "directory",
                          muster_doc_scalar(muster_path_from(path, directory, &m), true, &m), &m);
    const char *keys = muster_document_write(config, &(struct muster_document_style){0}, &m, &size);
    FILE *out = open_memstream(&text, &size);
    if (!out)
        muster_memory_short();
    fputs(head, out);
    for (const char *at = keys; *at; at++)
        fprintf(out, "%s%c", at == keys || at[-1] == '\n' ? "    " : "", *at);
    fputs(tail, out);
    if (fclose(out) != 0)
        muster_memory_short();
    muster_memory_free(&m);
    return text;
}
