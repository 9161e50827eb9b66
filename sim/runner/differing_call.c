/* SPDX-License-Identifier: Apache-2.0 */
/* See differing_call.h. */
#include "sim/runner/differing_call.h"

#include "sim/hosts.h"
#include "sim/run/run_order.h"
#include "sim/runner/changed_files.h"
#include "sim/secrets/redaction.h"

#include <stdlib.h>
#include <string.h>

#define CALLS_ROOM 800
#define FILES_ROOM 800

/* Null if no temporary file can be created. */
static FILE *log_run(struct muster_arena *a, const struct muster_scenario *s, uint64_t seed,
                     void (*set_log)(FILE *))
{
    struct muster_verdict verdict;
    FILE *log = tmpfile();
    if (!log)
        return NULL;
    set_log(log);
    struct muster_world *w = muster_run_execute(&(struct muster_run_order){s, seed, a}, NULL).world;
    if (w)
        muster_world_finish(w, &verdict);
    set_log(NULL);
    (void)fseek(log, 0, SEEK_SET);
    return log;
}

static void compare(FILE *const log[2], const struct muster_redaction *r, char text[CALLS_ROOM])
{
    char *line[2] = {NULL, NULL};
    size_t room[2] = {0, 0};
    const char *call[2];
    do {
        for (int i = 0; i < 2; i++) {
            const bool has_line = getline(&line[i], &room[i], log[i]) > 0;
            if (has_line)
                line[i][strcspn(line[i], "\n")] = 0;
            call[i] = has_line ? line[i] : NULL;
        }
    } while (call[0] && call[1] && strcmp(call[0], call[1]) == 0);
    for (int i = 0; i < 2; i++) {
        if (call[i] && muster_redaction_has_values(r)) /* the data may be any part of a secret */
            line[i][strcspn(line[i], "\"")] = 0;
        if (call[i])
            muster_redact_text(r, line[i]);
    }
    if (call[0] || call[1])
        (void)snprintf(text, CALLS_ROOM,
                       "the first differing system call, in two more runs:\n  %.350s\n  %.350s\n",
                       call[0] ? call[0] : "(none)", call[1] ? call[1] : "(none)");
    else
        (void)snprintf(text, CALLS_ROOM, "two more runs made the same system calls\n");
    free(line[0]);
    free(line[1]);
}

static void name_changed_files(FILE *log, struct timespec began, char text[FILES_ROOM])
{
    if (!log)
        return;
    FILE *out = fmemopen(text, FILES_ROOM - 1, "w");
    if (out) {
        muster_changed_files_print(out, "", log, began);
        (void)fclose(out);
    }
    (void)fclose(log);
}

void muster_find_differing_call(struct muster_arena *a, const struct muster_scenario *s,
                                uint64_t seed, struct timespec began,
                                char difference[MUSTER_DIFFERENCE_SIZE])
{
    char text[MUSTER_DIFFERENCE_SIZE] = "";
    const struct muster_host *host = muster_host_of(s);
    if (!host->log_calls)
        return;
    FILE *const log[2] = {log_run(a, s, seed, host->log_calls),
                          log_run(a, s, seed, host->log_calls)};
    if (host->log_files)
        name_changed_files(log_run(a, s, seed, host->log_files), began, text);
    if (log[0] && log[1])
        compare(log, s->redaction, text + strlen(text));
    for (int i = 0; i < 2; i++)
        if (log[i])
            (void)fclose(log[i]);
    const size_t used = strlen(text);
    memcpy(text + used, difference, sizeof text - used - 1);
    memcpy(difference, text, sizeof text);
}
