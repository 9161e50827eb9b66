/* SPDX-License-Identifier: Apache-2.0 */
/* See differing_call.h. */
#include "sim/runner/differing_call.h"

#include "sim/hosts.h"

#include <stdlib.h>
#include <string.h>

#define CALLS_ROOM 800

/* Null if no temporary file can be created. */
static FILE *log_run(struct muster_arena *a, const struct muster_scenario *s, uint64_t seed)
{
    struct muster_verdict verdict;
    FILE *log = tmpfile();
    if (!log)
        return NULL;
    muster_host_of(s)->log_calls(log);
    muster_arena_reset(a, 0);
    struct muster_world *w = muster_world_create(a, s, seed);
    if (w) {
        (void)muster_world_run(w, MUSTER_NEVER);
        muster_world_finish(w, &verdict);
    }
    muster_host_of(s)->log_calls(NULL);
    (void)fseek(log, 0, SEEK_SET);
    return log;
}

static void compare(FILE *const log[2], char text[CALLS_ROOM])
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
    if (call[0] || call[1])
        (void)snprintf(text, CALLS_ROOM,
                       "the first differing system call, in two more runs:\n  %.350s\n  %.350s\n",
                       call[0] ? call[0] : "(none)", call[1] ? call[1] : "(none)");
    else
        (void)snprintf(text, CALLS_ROOM,
                       "two more runs made the same system calls; did the first one change a file "
                       "outside $MUSTER_STATE?\n");
    free(line[0]);
    free(line[1]);
}

void muster_find_differing_call(struct muster_arena *a, const struct muster_scenario *s,
                                uint64_t seed, char difference[MUSTER_DIFFERENCE_SIZE])
{
    char text[MUSTER_DIFFERENCE_SIZE] = "";
    if (!muster_host_of(s)->log_calls)
        return;
    FILE *const log[2] = {log_run(a, s, seed), log_run(a, s, seed)};
    if (log[0] && log[1])
        compare(log, text);
    for (int i = 0; i < 2; i++)
        if (log[i])
            (void)fclose(log[i]);
    const size_t used = strlen(text);
    memcpy(text + used, difference, sizeof text - used - 1);
    memcpy(difference, text, sizeof text);
}
