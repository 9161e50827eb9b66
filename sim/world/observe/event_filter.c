/* SPDX-License-Identifier: Apache-2.0 */
/* See event_filter.h. */
#include "sim/world/observe/event_filter.h"

#include "sim/match/call_patterns.h"
#include "sim/match/call_stack.h"
#include "sim/redis/call.h"
#include "sim/world/machines/action_labels.h"
#include "sim/world/observe/mistakes.h"

#include <stdio.h>

#define FILE_BIT(kind) (uint8_t)(1 << ((kind) - MUSTER_EVENT_FILE_CREATED))

static bool has_path(uint16_t kind)
{
    return muster_event_is_file(kind) || kind == MUSTER_EVENT_PROCESS_EXECUTED;
}

const char *event_filter_misfit(const char *key, uint16_t kind)
{
    const bool is_code = kind == MUSTER_EVENT_CODE_ENTERED;
    if (strcmp(key, "function") == 0 || strcmp(key, "line") == 0)
        return is_code ? NULL : "code.entered";
    if (strcmp(key, "stack") == 0)
        return is_code || muster_event_is_file(kind) ? NULL : "file.* events and code.entered";
    if (strcmp(key, "action") == 0 || strcmp(key, "subject") == 0)
        return muster_event_has_action(kind) ? NULL : "events of an action, such as target_started";
    if (strcmp(key, "calls") == 0)
        return kind == MUSTER_EVENT_NET_SENT ? NULL : "net.sent";
    if (strcmp(key, "path") == 0)
        return has_path(kind) ? NULL : "file.* events and process.executed";
    return muster_event_is_net(kind) ? NULL : "net.* events";
}

static bool matches_tail(struct muster_bytes glob, const uint8_t *path, size_t size)
{
    for (size_t i = 0; i < size; i++)
        if ((i == 0 || path[i - 1] == '/') &&
            muster_glob(glob, (struct muster_bytes){path + i, size - i}))
            return true;
    return false;
}

bool event_path_matches(const char *pattern, const uint8_t *path, size_t size)
{
    while (strncmp(pattern, "./", 2) == 0)
        pattern += 2;
    struct muster_bytes glob = muster_text_bytes(pattern);
    const bool is_tree = glob.size > 1 && pattern[glob.size - 1] == '/';
    glob.size -= glob.size > 2 && strcmp(pattern + glob.size - 2, "/.") == 0 ? 2 : is_tree;
    for (size_t end = 1; is_tree && end < size; end++)
        if (path[end] == '/' && matches_tail(glob, path, end))
            return true;
    return matches_tail(glob, path, size);
}

/* The path is the record's data from `start` to `end`. */
static bool matches_path(const struct muster_world *w, const char *pattern,
                         const struct muster_record *r, size_t start, size_t end)
{
    assert(start <= end && end <= r->data.size);
    const struct muster_bytes path = {r->data.at + start, end - start};
    if (!muster_event_is_file(r->kind) || !w->host->path_matches)
        return event_path_matches(pattern, path.at, path.size);
    const bool is_about_content = r->kind == MUSTER_EVENT_FILE_WRITTEN ||
                                  r->kind == MUSTER_EVENT_FILE_TRUNCATED ||
                                  r->kind == MUSTER_EVENT_FILE_SYNCED;
    return w->host->path_matches(r->process, pattern, path, is_about_content);
}

static bool matches_either_path(const struct muster_world *w, const char *pattern,
                                const struct muster_record *r)
{
    if (r->kind != MUSTER_EVENT_FILE_RENAMED)
        return has_path(r->kind) && matches_path(w, pattern, r, 0, r->data.size);
    return matches_path(w, pattern, r, 0, r->file_renamed.old_length) ||
           matches_path(w, pattern, r, r->file_renamed.old_length + strlen(" -> "), r->data.size);
}

static bool matches_peer(struct muster_world *w, const struct muster_selected *wanted,
                         uint32_t peer)
{
    if (!wanted->is_endpoint)
        return peer < w->process_count && select_matches(w, &wanted->selector, peer);
    assert(wanted->endpoint.kind == MUSTER_AT_STORE);
    const uint32_t instance = peer - endpoint_of_store(w, 0), index = wanted->endpoint.index;
    return instance < w->store.count && (index == MUSTER_ANY || index == instance);
}

bool event_filter_may_be_mistyped(const struct muster_world *w, const struct muster_event_filter *f)
{
    return f && (f->action ? !w->system->action_name : !f->has_subject);
}

bool event_filter_names_call(const struct muster_event_filter *f, const struct muster_record *r)
{
    return f && f->calls && r->call && call_pattern_matches(f->calls, r->call, r->position);
}

bool event_filter_matches(struct muster_world *w, const struct muster_event_filter *f,
                          const struct muster_record *r)
{
    if (!f)
        return true;
    if (f->place &&
        (r->data.size != strlen(f->place) || memcmp(r->data.at, f->place, r->data.size) != 0))
        return false;
    if (f->action && (!r->action || strcmp(f->action, r->action->name) != 0))
        return false;
    if (f->has_subject && (action_subject_of(w, r) == MUSTER_ANY ||
                           !select_matches(w, &f->subject, action_subject_of(w, r))))
        return false;
    if (f->stack && !muster_stack_matches(f->stack, r->stack))
        return false;
    if (f->calls && !event_filter_names_call(f, r) &&
        !(r->alias && call_pattern_matches(f->calls, r->alias, r->alias_position)))
        return false;
    if ((f->port || f->has_peer) && !muster_event_is_net(r->kind))
        return false;
    if (f->port && f->port != r->net_sent.local_port && f->port != r->net_sent.peer_port)
        return false;
    if (f->has_peer && !matches_peer(w, &f->peer, (uint32_t)r->net_sent.peer))
        return false;
    return !f->path || matches_either_path(w, f->path, r);
}

void event_path_watch(struct event_path_watch *x, struct muster_world *w,
                      const struct muster_event_filter *f, const struct muster_record *r,
                      bool is_wanted)
{
    char tree[512];
    if (!f || !f->path || !muster_event_is_file(r->kind) ||
        x->matched & (FILE_BIT(r->kind) | FILE_BIT(MUSTER_EVENT_FILE_WRITTEN)))
        return;
    (void)snprintf(tree, sizeof tree, "%s/", f->path);
    if (matches_either_path(w, f->path, r))
        x->matched |= FILE_BIT(r->kind);
    else if (is_wanted && matches_either_path(w, tree, r))
        x->missed |= FILE_BIT(r->kind);
}

void event_path_warn(const struct event_path_watch *x, struct muster_world *w,
                     const struct muster_event_filter *f)
{
    char text[sizeof((struct muster_mistake *)0)->text];
    /* What is written to is a file, even if a directory above it has the same name. */
    if (!(x->missed & ~x->matched) || x->matched & FILE_BIT(MUSTER_EVENT_FILE_WRITTEN))
        return;
    (void)snprintf(text, sizeof text,
                   "path '%.36s%s' is a directory; append '/' for its files, or '/.' for itself",
                   f->path, strlen(f->path) > 36 ? "…" : "");
    (void)mistake_add(w, MUSTER_MISTAKE_UNSUPPORTED, text, 0);
}
