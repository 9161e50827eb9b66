/* SPDX-License-Identifier: Apache-2.0 */
/* When a generated timeline entry fires. The fuzzer, the shrinker and the search for crash points
 * all describe that with this type. It holds no pointers, so workers can share it. */
#ifndef MUSTER_SIM_SCENARIO_ENTRY_TRIGGER_H
#define MUSTER_SIM_SCENARIO_ENTRY_TRIGGER_H

#include "sim/document/document_parts.h"
#include "trace/record.h"

#define MUSTER_TRIGGER_PATH_SIZE  128
#define MUSTER_TRIGGER_STACK_SIZE 256

/* Without an event, only `at` counts. */
struct muster_entry_trigger {
    muster_time at;    /* when it fires, or from when it waits for the event */
    muster_time until; /* the end of the wait; 0: that of the run */
    muster_dur then;   /* from the event to the fault */
    uint16_t event;    /* a kind of record; 0: none */
    uint16_t of;       /* 1 + the node whose event it must be; 0: any */
    bool whenever;     /* it fires at every match */
    uint16_t port;     /* 0: any */
    uint32_t nth;      /* the match that fires it, counted from `at`; 0 and 1: the first */
    char path[MUSTER_TRIGGER_PATH_SIZE]; /* a glob; empty: any file */
    char stack[MUSTER_TRIGGER_STACK_SIZE]; /* functions, as in call_stack.h; empty: any caller */
    char action[32];                       /* empty: any; only for an event of an action */
    char calls[MUSTER_CALL_SIZE];          /* a glob; empty: any write; only for net.sent */
};

/* The keys of an entry that belong to its trigger. Ends with null. */
extern const char *const muster_trigger_keys[];

/* Append the keys of a trigger to a mapping, except those that have their default. event, of: the
 * names that the entry's scenario has for t->event and t->of, or null for none. `of` may also be a
 * role, such as "leader". The new nodes live in *m. */
void muster_trigger_append(struct muster_doc *entry, const struct muster_entry_trigger *t,
                           const char *event, const char *of, struct muster_memory *m);

#endif
