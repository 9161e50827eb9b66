/* SPDX-License-Identifier: Apache-2.0 */
/* See action_labels.h. */
#include "sim/world/machines/action_labels.h"

#include "sim/system.h"
#include "sim/world/world_inside.h"

#include <string.h>

#define NOTE(id)  (MUSTER_EVENT_NOTE + MUSTER_NOTE_##id)
#define TEXT_ROOM 128 /* so that most entries can be reused */

/* An attempt on its way through the executor and the target, where it may outlive its process. */
struct attempt_label {
    struct attempt_label *next;
    uint64_t message, intent;
    uint16_t process;
    struct muster_action_label label;
    size_t room;
    char text[];
};

static struct attempt_label *take_entry(struct muster_world *w, size_t room)
{
    struct attempt_label *a = w->labels.unused;
    if (a && a->room >= room) {
        w->labels.unused = a->next;
        return a;
    }
    room = room > TEXT_ROOM ? room : TEXT_ROOM;
    a = muster_world_allocate(w, sizeof *a + room);
    if (a)
        a->room = room;
    return a;
}

static struct muster_bytes next_text(struct muster_flat_reader *reader)
{
    struct muster_flat_value v = {0};
    return muster_flat_next(reader, &v) == 0 && v.bytes.at ? v.bytes : muster_text_bytes("");
}

static const char *copy_text(char *to, struct muster_bytes text)
{
    to[text.size] = 0;
    return memcpy(to, text.at, text.size);
}

static void open_attempt(struct muster_world *w, const struct muster_record *r)
{
    struct muster_flat_reader reader = muster_flat_reader_of(r->data);
    (void)next_text(&reader); /* the array */
    const struct muster_bytes name = next_text(&reader), subject = next_text(&reader);
    struct attempt_label *a = take_entry(w, name.size + subject.size + 2);
    if (!a)
        return;
    a->message = r->message;
    a->intent = r->tag;
    a->process = r->process;
    a->label.name = copy_text(a->text, name);
    a->label.subject = copy_text(a->text + name.size + 1, subject);
    a->next = w->labels.open;
    w->labels.open = a;
}

/* The end of a killed attempt has no message. */
static bool is_about(const struct attempt_label *a, const struct muster_record *r)
{
    return a->process == r->process && a->intent == r->target_started.intent &&
           (r->message == 0 || a->message == r->message);
}

static void label_step(struct action_labels *all, struct muster_record *r)
{
    struct attempt_label **link = &all->open;
    while (*link && !is_about(*link, r))
        link = &(*link)->next;
    struct attempt_label *a = *link;
    r->action = a ? &a->label : NULL;
    if (!a || r->kind == MUSTER_EVENT_EXECUTOR_STARTED || r->kind == MUSTER_EVENT_TARGET_BUSY ||
        r->kind == MUSTER_EVENT_TARGET_STARTED)
        return;
    *link = a->next;
    a->next = all->unused;
    all->unused = a;
}

static void label_note(struct muster_world *w, struct muster_record *r)
{
    uint64_t action = r->action_started.action, subject = r->action_started.subject;
    if (r->kind == NOTE(ACTION_SKIPPED)) {
        action = r->action_skipped.action;
    } else if (r->kind == NOTE(ACTION_ENDED)) {
        const struct muster_open_action *open = muster_world_observed(w, r->process)->open;
        action = r->action_ended.action;
        subject = MUSTER_ANY; /* if it began before a restart */
        for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++)
            subject = open[i].intent == r->action_ended.intent ? open[i].subject : subject;
    }
    const struct muster_scenario *s = w->scenario;
    struct muster_action_label *label = &w->labels.of_note;
    label->name = w->system->action_name(muster_world_config_of(w, r->process), (uint32_t)action);
    label->subject = subject < s->members ? s->names[subject] : "";
    r->action = label->name ? label : NULL;
}

void action_labels_apply(struct muster_world *w, struct muster_record *r)
{
    if (r->kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_ACTION) {
        if (r->out_action.attempt != 0) /* else it is a seal */
            open_attempt(w, r);
    } else if (muster_event_is_action_step(r->kind)) {
        label_step(&w->labels, r);
    } else if (w->system->action_name && r->process != MUSTER_NOBODY) {
        label_note(w, r);
    }
}

uint32_t action_subject_of(const struct muster_world *w, const struct muster_record *r)
{
    for (uint32_t i = 0; r->action && i < w->scenario->members; i++)
        if (strcmp(w->scenario->names[i], r->action->subject) == 0)
            return i;
    return MUSTER_ANY;
}
