/* SPDX-License-Identifier: Apache-2.0 */
/* The evidence of an incident: what each member saw, taken from its recordings, on one time axis.
 *
 * A recording has every input of a member, gigabytes in a week. Only sightings are kept: the end of
 * a request, a stall, what a poll showed. */
#ifndef MUSTER_TOOLS_INCIDENT_EVIDENCE_H
#define MUSTER_TOOLS_INCIDENT_EVIDENCE_H

#include "core/config.h"
#include "sim/trace/trace.h"

/* A list on the heap; empty when zeroed. LIST_ADD returns a new last element, zeroed. */
#define LIST_OF(type)                                                                              \
    struct {                                                                                       \
        type *at;                                                                                  \
        size_t count, room;                                                                        \
    }
#define LIST_ADD(list)                                                                             \
    ((list)->at = incident_grow((list)->at, (list)->count, &(list)->room, sizeof *(list)->at),     \
     &(list)->at[(list)->count++])
void *incident_grow(void *at, size_t count, size_t *room, size_t size);

enum sighting_kind : uint8_t {
    SEEN_ANSWER,        /* a request to Redis ended */
    SEEN_POLL,          /* the leader record and the epoch, as a poll showed them */
    SEEN_WROTE,         /* the member sent a heartbeat */
    SEEN_READ,          /* a poll showed another member's heartbeat for the first time */
    SEEN_STALL,         /* the member had no input from `since` to `at`, and missed a deadline */
    SEEN_CLOCK_JUMP,    /* its lease clock jumped forwards, and its wall clock did not */
    SEEN_ELECTED,       /* it was elected, or it leads when its recording begins */
    SEEN_LED,           /* it had a valid lease from `since` to `at` */
    SEEN_DISK,          /* a disk operation ended */
    SEEN_HEALTH,        /* its health source said something new; `since`: the sample before */
    SEEN_ORDER,         /* an operator, or the health source, told it something */
    SEEN_ACTION,        /* an attempt of an action, or a seal, ended */
    SEEN_RUN,           /* it started an action, for all its attempts */
    SEEN_RUN_END,       /* such a run ended */
    SEEN_ACCEPTED,      /* its policy accepted a request or message */
    SEEN_PROGRAM_START, /* of `while_leading` */
    SEEN_PROGRAM_EXIT,  /* that program ended by itself */
    SEEN_PROGRAM_STOP,  /* that program ended after it was told to stop */
    SEEN_ON_CHANGE,     /* a call of `on_change` ended */
};

enum answer {
    ANSWER_OK,
    ANSWER_ERROR,   /* Redis answered with an error */
    ANSWER_REPLICA, /* the error READONLY */
    ANSWER_REFUSED, /* no connection, at once */
    ANSWER_BROKEN,  /* the connection ended */
    ANSWER_TIMEOUT,
    ANSWER_KINDS,
};

struct sighting {
    muster_time at, since; /* since: when the request or operation began; else the same as `at` */
    uint32_t life;         /* index of the life that saw it */
    uint16_t member;       /* of that life */
    enum sighting_kind kind;
    union {
        struct {
            enum answer how;
            const char *error; /* its first word */
        } answer;
        struct {
            uint64_t epoch;            /* the key; 0: it is missing */
            uint64_t attempt, counter; /* of the leader record; attempt 0: it is missing */
            uint16_t leader;
            bool is_released, has_majority;
        } poll;
        struct {
            uint64_t incarnation, sequence;
            uint16_t member;
        } heartbeat; /* WROTE, READ */
        struct {
            muster_dur late;
        } stall;
        struct {
            muster_dur by;
        } jump;
        struct {
            uint64_t attempt;
            bool earlier; /* before the recording began */
        } elected;
        struct {
            enum muster_disk_operation operation;
            enum muster_status status;
            uint32_t file;
        } disk;
        struct {
            const char *text; /* core/health/health.h */
        } health;
        struct {
            uint64_t verb;
            const char *text;
        } order;
        struct {
            const char *name;
            enum muster_result result;
            bool is_seal;
        } action;
        struct {
            uint64_t intent;
            const char *action; /* only of SEEN_RUN, like the subject */
            uint16_t subject;
            uint64_t result; /* only of SEEN_RUN_END */
        } run;
        struct {
            uint8_t code;
        } program;
    };
};

/* A stretch of one process's life that is recorded without a gap, in one file or several. */
struct life {
    uint16_t member;
    uint32_t config;      /* index in `configs` */
    uint64_t incarnation; /* its low half; 0: unknown */
    const char *boot;     /* names the boot of its machine; null: the start is not recorded */
    muster_time begin, end;
    muster_time wall;              /* its wall clock at `begin`, in ns */
    muster_dur jumped;             /* how far its lease clock has jumped; times leave that out */
    muster_time shutdown;          /* when it was asked to shut down; 0: never */
    bool stopped;                  /* it ended in order */
    bool has_predecessor;          /* it learned that only the process before it had died (R22) */
    bool blank_disk;               /* it found no voter state when it started */
    bool has_state;                /* it has read or written one */
    LIST_OF(struct sighting) seen; /* by time; moved into the evidence's own when it is aligned */
};

struct recorded_config {
    const char *text;            /* muster_core_config_write */
    struct muster_config values; /* its pointers are null */
};

struct evidence {
    struct muster_memory memory; /* owns all texts */
    const char *names[MUSTER_MEMBERS_MAX];
    uint32_t members, voters;
    const char *first_path; /* the file that the names come from */
    LIST_OF(struct recorded_config) configs;
    LIST_OF(struct life) lives;
    LIST_OF(const char *) remarks; /* sentences for the reader: what is uncertain or left out */
    /* After evidence_align. Times are ns since 1970 by the wall clock of one member. */
    LIST_OF(struct sighting)
    seen; /* of all lives, by time; the lives are in the order of `begin` */
    uint16_t clock_member;
    muster_time begin, end;
    struct muster_redaction *secrets; /* in `configs`; null: none */
};

/* Add what a trace shows: the recording of a member, or a simulated run as if each of its members
 * had recorded it. The trace is not kept. False after an error, which is in *d. */
bool evidence_add(struct evidence *e, const struct muster_trace *t,
                  const struct muster_registry *registry, struct muster_diagnostics *d);

/* Join the segments of each life, and put all lives on one time axis. There must be a life. */
void evidence_align(struct evidence *e);

void evidence_free(struct evidence *e);

/* A text that lives as long as the evidence. */
const char *evidence_text(struct evidence *e, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* Add a remark, unless the same is there. */
void evidence_remark(struct evidence *e, const char *text);
/* A time of the aligned evidence: "18:24:03.120", with the date if asked for, or if the evidence
 * covers a day or more. */
const char *evidence_time(struct evidence *e, muster_time t, bool with_date);
/* A length of time as scenarios write it, rounded to ms, or to us below 10 ms: "1.25s". */
const char *evidence_duration(struct evidence *e, muster_dur length);
/* Any bytes as a YAML text in double quotes. */
const char *evidence_quote(struct evidence *e, struct muster_bytes text);

/* The config that a life ran with. */
static inline const struct muster_config *evidence_config(const struct evidence *e, uint32_t life)
{
    return &e->configs.at[e->lives.at[life].config].values;
}

/* The life of a member that is recorded at a time; null: there is none. */
const struct life *evidence_life_at(const struct evidence *e, uint32_t member, muster_time t);
/* The index of the first sighting at or after a time; the count if there is none. */
size_t evidence_find(const struct evidence *e, muster_time t);
/* The index of a member; MUSTER_NOBODY: there is none of that name. */
uint16_t evidence_member(const struct evidence *e, const char *name);

#endif
