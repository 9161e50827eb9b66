/* SPDX-License-Identifier: Apache-2.0 */
/* Shows records to the properties that need them.
 *
 * An audience is a set of properties: those that apply to a process, or all of them for the records
 * of the world itself. Processes with the same set share one audience. It has a list of calls for
 * each topic, which is made when the first such record comes. A list never becomes stale, because
 * the set of an audience never changes: a process with another config gets another audience. */
#ifndef MUSTER_SIM_WORLD_OBSERVE_AUDIENCE_H
#define MUSTER_SIM_WORLD_OBSERVE_AUDIENCE_H

#include "sim/world/world_inside.h"

/* The topic of a record is the index of its kind. Requests and replies have a topic for each low
 * byte of their tag. */
#define TOPIC_TAGS     256
#define TOPIC_REQUESTS WATCHED_KINDS
#define TOPIC_REPLIES  (TOPIC_REQUESTS + TOPIC_TAGS)
#define TOPICS         (TOPIC_REPLIES + TOPIC_TAGS)

struct property_call {
    void (*record)(void *own, struct muster_world *w, const struct muster_record *r);
    uintptr_t first_state; /* the address of `own` for process 0, or 0 … */
    uint32_t per_process;  /* … and the distance to that of the next one */
    uint32_t use;          /* index of the property */
};

struct audience {
    struct judges judges;
    struct audience *next;                     /* in the list of all audiences */
    const struct property_call *calls[TOPICS]; /* each ends with {0}; null: not made yet */
};

/* Subscribe the properties to their kinds, and give the world and each process an audience. False
 * if the arena is full. */
bool audiences_create(struct muster_world *w);
/* Find out anew which properties apply to a process, after it got a config. If the arena is full,
 * the run ends. */
void audience_renew(struct muster_world *w, uint32_t process);
/* Make the list of calls for records like this one. If the arena is full, the run ends. */
const struct property_call *audience_list_calls(struct muster_world *w, struct audience *a,
                                                const struct muster_record *r);

static inline uint32_t topic_of(const struct muster_record *r)
{
    if (r->kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_REQUEST)
        return TOPIC_REQUESTS + r->tag % TOPIC_TAGS;
    if (r->kind == MUSTER_EVENT_INPUT + MUSTER_IN_REPLY)
        return TOPIC_REPLIES + r->tag % TOPIC_TAGS;
    return kind_index(r->kind);
}

static inline struct audience *audience_of(const struct muster_world *w, uint32_t process)
{
    return process == MUSTER_NOBODY ? w->audience : w->process[process].audience;
}

/* The calls that a record causes, in the order of the properties. a: that of its process. */
static inline const struct property_call *audience_calls(struct muster_world *w, struct audience *a,
                                                         const struct muster_record *r)
{
    const struct property_call **calls = &a->calls[topic_of(r)];
    if (__builtin_expect(!*calls, 0))
        *calls = audience_list_calls(w, a, r);
    return *calls;
}

static inline void audience_show(struct muster_world *w, const struct property_call *call,
                                 const struct muster_record *r)
{
    const size_t process = r->process;
    for (; call->record; call++) {
        w->judging = call->use;
        call->record((void *)(call->first_state + process * call->per_process), w, r);
    }
}

#endif
