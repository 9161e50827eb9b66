/* SPDX-License-Identifier: Apache-2.0 */
/* See load_filter.h. */
#include "sim/scenario/load/load_filter.h"

#include "sim/match/call_stack.h"
#include "sim/secrets/redaction.h"
#include "sim/world/observe/event_filter.h"

/* Null if the key is absent, or after an error. */
static const struct muster_doc *value_of(struct loader *l, const struct muster_doc *node,
                                         const char *key, uint16_t kind)
{
    const struct muster_doc *value = muster_doc_get(node, key);
    if (!value || kind == 0)
        return NULL;
    const char *events = event_filter_misfit(key, kind);
    if (events)
        COMPLAIN(l, value->key_mark, "'%s' applies only to %s", key, events);
    else if (value->kind != MUSTER_NODE_SCALAR || muster_doc_is_null(value) || !value->text[0])
        COMPLAIN(l, value->key_mark, "'%s' needs one value; leave it out to match any", key);
    else
        return value;
    return NULL;
}

static const char *load_place(struct loader *l, const struct muster_doc *node, uint16_t kind)
{
    const struct muster_doc *function = value_of(l, node, "function", kind);
    const struct muster_doc *line = value_of(l, node, "line", kind);
    const struct muster_doc *given = function ? function : line;
    struct muster_code_place place;
    if (kind == MUSTER_EVENT_CODE_ENTERED && !function == !line)
        COMPLAIN(l, node->mark, "code.entered needs either 'function' or 'line'");
    if (!given)
        return NULL;
    if (muster_place_read(given->text, &place) || !place.name[0])
        COMPLAIN(l, given->mark, "'%s' needs one name, without type arguments; callers go under "
                                 "'stack'", given->key);
    else if (given == line && !place.line)
        COMPLAIN(l, given->mark, "'line' needs FILE:LINE, such as wal.go:612");
    else if (given == function && place.line)
        COMPLAIN(l, given->mark, "this is a line; write 'line' in place of 'function'");
    return given->text;
}

static const char *load_stack(struct loader *l, const struct muster_doc *node, uint16_t kind)
{
    const struct muster_doc *stack = value_of(l, node, "stack", kind);
    struct muster_code_place place;
    if (!stack)
        return NULL;
    const char *rest = muster_place_read(stack->text, &place);
    while (rest && place.name[0])
        rest = muster_place_read(rest, &place);
    if (!place.name[0])
        COMPLAIN(l, stack->mark, "'stack' needs functions or lines, such as 'inner < outer'");
    return stack->text;
}

const struct muster_event_filter *load_filter(struct loader *l, const struct muster_doc *node,
                                              uint16_t kind)
{
    if (muster_event_is_activity(kind) && l->d->errors == 0 &&
        !muster_host_of(l->s)->records_activity)
        COMPLAIN(l, node->mark, "the event '%s' needs 'process: command' in virtual time",
                 muster_event_type(kind)->name);
    const struct muster_doc *peer = value_of(l, node, "peer", kind);
    const struct muster_doc *port = value_of(l, node, "port", kind);
    const struct muster_doc *path = value_of(l, node, "path", kind);
    const char *place = load_place(l, node, kind), *stack = load_stack(l, node, kind);
    const struct muster_doc *action = value_of(l, node, "action", kind);
    const struct muster_doc *subject = value_of(l, node, "subject", kind);
    const struct muster_doc *calls = value_of(l, node, "calls", kind);
    if (!peer && !port && !path && !place && !stack && !action && !subject && !calls)
        return NULL;
    if (calls && strlen(calls->text) >= MUSTER_CALL_SIZE)
        COMPLAIN(l, calls->mark, "no call has so long a name; `muster logs --network` shows them");
    if (path && kind == MUSTER_EVENT_PROCESS_EXECUTED && strchr(path->text, '/'))
        COMPLAIN(l, path->mark, "process.executed has only a name; leave out the directory");
    struct muster_event_filter *f = muster_memory_take(&l->memory, sizeof *f);
    struct muster_selection peers;
    uint32_t number = 0;
    if (port)
        take_count(l, node, "port", 1, UINT16_MAX, &number);
    *f = (struct muster_event_filter){.port = (uint16_t)number, .path = path ? path->text : NULL};
    f->place = place;
    f->stack = stack;
    char *name = calls ? muster_memory_copy(&l->memory, calls->text, strlen(calls->text)) : NULL;
    if (name)
        muster_redact_call(l->s->redaction, name); /* as in the records that it is to match */
    f->calls = name;
    if (action) {
        check_action(l, action, NULL);
        f->action = action->text;
    }
    if (subject && load_selection(l, subject, false, &peers)) {
        f->has_subject = true;
        f->subject = peers.at[0].selector;
    }
    if (peer && load_selection(l, peer, true, &peers)) {
        f->has_peer = true;
        f->peer = peers.at[0];
        if (f->peer.is_endpoint && f->peer.endpoint.kind != MUSTER_AT_STORE)
            COMPLAIN(l, peer->mark, "'peer' must be a node, a group, a selector or 'store'");
    }
    return f;
}
