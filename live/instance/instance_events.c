/* SPDX-License-Identifier: Apache-2.0 */
/* Turns the application's events and work items into commands of the admin API. */
#include "live/instance/instance_inside.h"

#include "config/diagnostics.h"
#include "live/admin/command_text.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define WAIT (30 * MUSTER_SECOND)

struct event {
    struct admin_request request; /* first, so that its pointer leads here */
    struct muster_instance *instance;
    struct muster_instance_reply reply;
    const char *name, *fields; /* the caller's */
};

static const char *text_in(const struct admin_request *r, const char *key, const char *otherwise)
{
    const char *text = json_string_value(json_object_get(r->answer, key));
    return text ? text : otherwise;
}

static void free_event(struct event *e)
{
    json_decref(e->request.answer);
    free(e);
}

/* A request that was not accepted has an error instead of an outcome. Either is missing if memory
 * was short. */
static const char *outcome_of(const struct admin_request *r)
{
    return text_in(r, "outcome", text_in(r, "error", NULL) ? "refused" : "unknown");
}

static void call_reply(struct muster_instance *, struct instance_call *call)
{
    struct event *e = (struct event *)call->request;
    if (e->reply.done)
        e->reply.done(e->reply.cookie, outcome_of(&e->request),
                      text_in(&e->request, "message", ""));
    free_event(e);
}

static void on_answered(struct admin_request *r)
{
    struct event *e = (struct event *)r;
    char text[ADMIN_MESSAGE_MAX];
    if (!e->reply.done && strcmp(outcome_of(r), "done") != 0) {
        (void)snprintf(text, sizeof text, "%s: %s: %s", admin_route_names[r->route], outcome_of(r),
                       text_in(r, "message", ""));
        muster_live_log_say(&e->instance->log, MUSTER_LIVE_WARNING, "event_not_done", text);
    }
    instance_call_add(e->instance, call_reply)->request = r;
}

/* Fails the request if the event is malformed. */
static void read_event(void *cookie)
{
    struct event *e = cookie;
    struct admin_request *r = &e->request;
    const char *event = e->name, *fields = e->fields;
    char hint[MUSTER_SUGGEST_TEXT_MAX];
    r->route = ADMIN_TRIGGER;
    while (r->route < ADMIN_ROUTE_COUNT && strcmp(admin_route_names[r->route], event) != 0)
        r->route++;
    r->body_size = strlen(fields);
    if (r->route == ADMIN_ROUTE_COUNT) {
        admin_request_fail(r, 404, "not_found", "unknown event '%.60s'%s", event,
                           muster_suggest_text(event, admin_route_names + ADMIN_TRIGGER, hint));
    } else if (r->body_size > sizeof r->body) {
        admin_request_fail(r, 413, "too_large", "the fields have more than %d bytes",
                           ADMIN_BODY_MAX);
    } else {
        memcpy(r->body, fields, r->body_size);
        admin_command_read(r);
    }
}

bool muster_instance_handle_event(struct muster_instance *m, const char *event, const char *fields,
                                  const struct muster_instance_reply *reply,
                                  struct muster_instance_error *error)
{
    if (instance_is_forked(m))
        return instance_fail(error, INSTANCE_FORKED);
    struct event *e = calloc(1, sizeof *e);
    if (!e)
        return instance_fail(error, INSTANCE_NO_MEMORY);
    struct admin_request *r = &e->request;
    *r = (struct admin_request){.answered = on_answered,
                                .fd = -1,
                                .client = "the application",
                                .wait = WAIT};
    e->instance = m;
    if (reply)
        e->reply = *reply;
    e->name = event ? event : "";
    e->fields = fields ? fields : "";
    if (!live_memory_try(read_event, e))
        admin_request_fail(r, 503, "stopping", INSTANCE_NO_MEMORY);
    pthread_mutex_lock(&m->lock);
    if (m->is_closed)
        admin_request_fail(r, 503, "stopping", "this member has stopped");
    const bool is_taken = r->status == 0;
    if (is_taken)
        muster_admin_submit(m->admin, r);
    pthread_mutex_unlock(&m->lock);
    if (is_taken)
        return true;
    (void)instance_fail(error, "%s", text_in(r, "message", INSTANCE_NO_MEMORY));
    free_event(e);
    return false;
}

bool muster_instance_assign_work(struct muster_instance *m, const struct muster_instance_work *work,
                                 const struct muster_instance_reply *reply,
                                 struct muster_instance_error *error)
{
    char fields[ADMIN_BODY_MAX + 1] = "";
    errno = 0;
    json_t *object = json_pack("{ss? ss? sb ss?}", "id", work->id, "action", work->action,
                               "idempotent", work->is_idempotent, "parameters", work->parameters);
    const size_t size = object ? json_dumpb(object, fields, ADMIN_BODY_MAX, JSON_COMPACT) : 0;
    json_decref(object);
    if (size == 0 && errno == ENOMEM)
        return instance_fail(error, INSTANCE_NO_MEMORY);
    if (size == 0 || size > ADMIN_BODY_MAX)
        return instance_fail(error, "a text of the work item is %s",
                             size == 0 ? "not UTF-8" : "longer than 255 bytes");
    return muster_instance_handle_event(m, "work", fields, reply, error);
}
