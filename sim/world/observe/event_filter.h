/* SPDX-License-Identifier: Apache-2.0 */
/* Selects events by keys such as `peer`, `path` and `action`, for triggers, expectations and Lua
 * properties. */
#ifndef MUSTER_SIM_WORLD_OBSERVE_EVENT_FILTER_H
#define MUSTER_SIM_WORLD_OBSERVE_EVENT_FILTER_H

#include "sim/world.h"

/* An event must satisfy every part that is set. */
struct muster_event_filter {
    bool has_peer;
    struct muster_selected peer; /* if it is an endpoint, one of Redis */
    uint16_t port;               /* of either end; 0: any */
    /* A glob whose `*` also matches `/`. It must match the whole path, or all that follows one of
     * its slashes. With a final slash, it also matches all below that. A final "/." stands for
     * the directory itself. For a rename, either path will do. Null: any. */
    const char *path;
    const char *place; /* the `function` or `line` of code.entered; see call_stack.h */
    const char *stack; /* a list of places; null: any */
    const char *action; /* null: any */
    /* See call_patterns.h. Null: any event, even one that begins no call. */
    const char *calls;
    bool has_subject;
    struct muster_selector subject; /* of the action */
};

/* Null if a filter key such as "peer" or "path" applies to a kind of event. Otherwise the events
 * that it does apply to, for an error message. */
const char *event_filter_misfit(const char *key, uint16_t kind);
/* Whether a path matches a glob like that of a filter. */
bool event_path_matches(const char *pattern, const uint8_t *path, size_t size);
/* Whether a filter, which may be null, has a value that the loader cannot check. */
bool event_filter_may_be_mistyped(const struct muster_world *w,
                                  const struct muster_event_filter *f);
/* Whether its `calls` selects the record by its name, rather than by its alias. f may be null. */
bool event_filter_names_call(const struct muster_event_filter *f, const struct muster_record *r);
/* A null filter matches every record. */
bool event_filter_matches(struct muster_world *w, const struct muster_event_filter *f,
                          const struct muster_record *r);

/* Notices `path: /data` where `/data/` was meant. Each field has a bit for each kind of file event.
 * Empty when zeroed. */
struct event_path_watch {
    uint8_t matched, missed; /* at the path, and only below it */
};

/* Take any record. is_wanted: the owner of the filter, which may be null, asks for its kind. */
void event_path_watch(struct event_path_watch *x, struct muster_world *w,
                      const struct muster_event_filter *f, const struct muster_record *r,
                      bool is_wanted);
/* At the end of the run, warn if a wanted kind of event has occurred only below the path. */
void event_path_warn(const struct event_path_watch *x, struct muster_world *w,
                     const struct muster_event_filter *f);

#endif
