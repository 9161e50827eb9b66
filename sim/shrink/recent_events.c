/* SPDX-License-Identifier: Apache-2.0 */
/* See recent_events.h. */
#include "sim/shrink/recent_events.h"

#include "sim/shrink/event_name.h"
#include "trace/inline_xxhash.h"

#include <stdio.h>
#include <string.h>

static void add_file(struct recent_events *x, const char *event, const struct muster_record *r)
{
    size_t start = r->data.size;
    while (start > 0 && r->data.at[start - 1] != '/')
        start--;
    const size_t size = r->data.size - start;
    const char *name = (const char *)r->data.at + start;
    snprintf(x->file_name, sizeof x->file_name, "%.*s", size < sizeof x->file_name ? (int)size : 0,
             name);
    x->files.at[x->files.count++ % RECENT_MAX] = (struct recent_event){
        .time = r->time, .name = event, .file = XXH64(name, size, 0), .process = r->process};
}

void shrink_recent_add(struct recent_events *x, const struct muster_scenario *s,
                       const struct muster_record *r)
{
    const bool is_note = r->kind >= MUSTER_EVENT_NOTE;
    if (r->process >= s->members || (!is_note && !muster_event_is_activity(r->kind)))
        return;
    const char *name = shrink_event_name(r->kind, s);
    struct event_ring *ring = is_note && strcmp(name, "printed") != 0 ? &x->notes : &x->activity;
    ring->at[ring->count++ % RECENT_MAX] =
        (struct recent_event){.time = r->time, .name = name, .process = r->process};
    if (strcmp(name, "executable") == 0) /* an edit changes any delay that spans a start-up */
        x->notes.count = 0;
    if (muster_event_is_file(r->kind) && r->time >= s->fuzz.from) /* `nth` counts from there */
        add_file(x, name, r);
    if (r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_LEADER_ELECTED) {
        x->has_leader = true;
        x->leader = r->process;
    }
}

/* The trigger starts to wait halfway between its event and the previous one like it, so that the
 * event may move either way. */
static struct muster_shrink_trigger trigger_of(const struct event_ring *ring, muster_time now)
{
    struct muster_shrink_trigger t = {0};
    if (ring->count == 0)
        return t;
    const struct recent_event *last = &ring->at[(ring->count - 1) % RECENT_MAX];
    snprintf(t.event, sizeof t.event, "%s", last->name);
    t.process = last->process;
    t.then = now - last->time;
    for (uint64_t age = 2; age <= ring->count; age++) {
        const struct recent_event *e = &ring->at[(ring->count - age) % RECENT_MAX];
        if (age < RECENT_MAX && (e->name != last->name || e->process != last->process))
            continue;
        t.after = last->time - (last->time - e->time) / 2;
        if (t.after - e->time > MUSTER_MILLISECOND)
            t.after -= t.after % MUSTER_MILLISECOND;
        break;
    }
    return t;
}

/* A count survives edits that shift times, so it starts as far back as the ring reaches. */
static void describe_file(const struct event_ring *ring, muster_time now,
                          struct muster_shrink_context *c)
{
    c->file = trigger_of(ring, now);
    c->file.after = ring->count > RECENT_MAX ? ring->at[ring->count % RECENT_MAX].time : 0;
    for (uint64_t i = 0; i < ring->count && i < RECENT_MAX; i++) {
        const struct recent_event *e = &ring->at[i];
        const struct recent_event *last = &ring->at[(ring->count - 1) % RECENT_MAX];
        c->file_nth += e->name == last->name && e->process == last->process &&
                       e->file == last->file;
    }
}

struct muster_shrink_context shrink_recent_context(const struct recent_events *x, muster_time now)
{
    struct muster_shrink_context c = {.note = trigger_of(&x->notes, now),
                                      .activity = trigger_of(&x->activity, now),
                                      .has_leader = x->has_leader,
                                      .leader = x->leader};
    describe_file(&x->files, now, &c);
    memcpy(c.file_name, x->file_name, sizeof c.file_name);
    return c;
}
