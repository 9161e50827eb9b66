/* SPDX-License-Identifier: Apache-2.0 */
/* Turns a program's lines into events, by the patterns of its config. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_OUTPUT_COMMAND_OUTPUT_H
#define MUSTER_SIM_HOSTS_COMMAND_OUTPUT_COMMAND_OUTPUT_H

#include "sim/hosts/command/command_process.h"
#include "sim/hosts/command/output/forbidden_lines.h"

#define SERVICE_UNFINISHED_MAX   3 /* streams */
#define SERVICE_RECORDED_MAX     32768 /* bytes; a longer line takes several records */
#define SERVICE_AMBIGUOUS        "a line matches both `leads.output` and `leads.until`"
#define SERVICE_AMBIGUOUS_REMEDY "; the later match wins, so narrow the patterns"
#define SERVICE_STUCK "a capture waited for the rest of its line; end each line, and flush it"

struct service_line {
    const char *text;
    uint32_t stream;    /* 0: of a one-off command; 1: standard output; 2: standard error */
    bool is_unfinished; /* it has no newline yet, and may come again with more text */
    muster_time time;
};

/* What one record holds of a line, from an offset on. */
static inline struct muster_bytes service_recorded_part(struct muster_bytes line, size_t at)
{
    const size_t left = line.size - at;
    return (struct muster_bytes){line.at + at,
                                 left < SERVICE_RECORDED_MAX ? left : SERVICE_RECORDED_MAX};
}

/* The record has no process yet, and is valid during the call. */
typedef void (*service_found)(void *cookie, const struct muster_record *r);

/* Closed when zeroed. */
struct service_matcher {
    struct muster_memory memory;
    struct service_pattern *pattern;
    uint32_t count;
    uint32_t term; /* the capture group of `leads.output` that holds it; 0: none */
    struct service_stream {
        char *unfinished; /* its last line, if that has no newline */
        struct muster_memory memory;
        size_t finished;   /* bytes before that line */
        muster_time since; /* when it came */
        bool withholds;    /* it has a match that more text could change */
    } stream[SERVICE_UNFINISHED_MAX];
    struct forbidden_lines forbidden;
    struct muster_pattern *abort_notice; /* those of the entries `aborted` in `allow` */
    uint32_t abort_notices;
    muster_time abort_allowed_until; /* 0: it has not announced that */
    char last_line[256];             /* of the program itself */
    muster_time last_line_at;
    const char *warning; /* about the line that was read last, for service_warn; null: none */
    bool is_ambiguous;   /* SERVICE_AMBIGUOUS has happened; the caller clears this */
};

/* Compile the patterns, in place of any earlier ones. The world gets the notes about them. */
void service_matcher_open(struct service_matcher *m, const struct muster_service_config *config,
                          struct muster_world *w, uint32_t node);
void service_matcher_close(struct service_matcher *m);
/* Call `found` with a note for each match in a line, from left to right, and only once for a line
 * that comes again. In an unfinished line, a match is withheld if its captures could still grow.
 * A part of a line is a resource limit, unless `ready` is the only pattern. */
void service_matcher_read(struct service_matcher *m, struct service_line line, service_found found,
                          void *cookie);

/* Whether a match has been withheld for so long that its line will hardly go on. */
bool service_matcher_is_stuck(const struct service_matcher *m, muster_time now);
/* At the end of the run, report such matches, unless a full buffer seems to have cut the line. */
void service_matcher_flush(struct service_matcher *m, muster_time now, service_found found,
                           void *cookie);

struct service_crash;
/* The wait status of a program that has just exited, with an ordinary error in place of a SIGABRT
 * that `allow` covers. After a failed assertion, an entry must match that, and no earlier line. */
int service_matcher_status(const struct service_matcher *m, int status,
                           const struct service_crash *crash, const struct muster_world *w);
/* A text that an entry would have to match for that; empty: none is recent enough. It points into
 * *m or *crash. */
const char *service_matcher_abort_notice(const struct service_matcher *m,
                                         const struct service_crash *crash,
                                         const struct muster_world *w);

/* A leader_elected or leader_lost note. */
struct muster_record service_leader_record(bool leads, uint64_t term);

#endif
