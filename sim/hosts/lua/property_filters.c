/* SPDX-License-Identifier: Apache-2.0 */
/* See property_filters.h. */
#include "sim/hosts/lua/property_filters.h"

#include "sim/hosts/lua/ignored_events.h"
#include "sim/hosts/lua/mentioned_events.h"
#include "sim/judge/all_runs/idle_checks.h"
#include "sim/redis/call.h"
#include "sim/scenario/load/scenario_inside.h"
#include "sim/world/observe/event_filter.h"
#include "sim/world/observe/goals.h"
#include "sim/world/observe/mistakes.h"

#define FIRST_CUSTOM (MUSTER_EVENT_NOTE + MUSTER_NOTE_CUSTOM)

struct property_filter {
    const char *event; /* a glob */
    bool kinds[MUSTER_EVENT_KINDS];
    struct muster_selector of;
    bool has_of;
    struct muster_event_filter rest;
    struct event_path_watch path;
    uint64_t nth, matches; /* nth 0: every match */
};

/* Each function that takes this reads the value on top of the stack. */
struct reading {
    lua_State *l;
    struct muster_world *w;
    const char *key;
};

static void reject(const struct reading *x, const char *problem, const char *detail)
{
    (void)script_fail(x->l, "in a filter of '%s', '%.40s' %s%.60s",
                      muster_world_judging(x->w)->name, x->key, problem, detail);
}

/* The result lives as long as the Lua state. */
static const char *read_text(const struct reading *x)
{
    if (lua_type(x->l, -1) != LUA_TSTRING || lua_objlen(x->l, -1) == 0)
        reject(x, "needs a string", "");
    lua_pushvalue(x->l, -1);
    (void)luaL_ref(x->l, LUA_REGISTRYINDEX);
    return lua_tostring(x->l, -1);
}

static uint32_t read_number(const struct reading *x, int most)
{
    const lua_Number value = lua_tonumber(x->l, -1);
    if (value >= 1 && value <= most && value == (uint32_t)value)
        return (uint32_t)value;
    reject(x, "needs an integer from 1 to ", lua_pushfstring(x->l, "%d", most));
    return 0;
}

static struct muster_selector read_selector(const struct reading *x)
{
    struct muster_selector found = {0};
    const char *name = read_text(x);
    if (!find_loaded_selector(x->w->scenario, name, &found))
        reject(x, "names no node, group or selector: ", name);
    return found;
}

static void read_kinds(const struct reading *x, struct property_filter *f)
{
    const char *pattern = read_text(x), *const *custom = x->w->scenario->process->note_names;
    const bool has_activity =
        x->w->host->records_activity && (x->w->host->capabilities & MUSTER_HOST_VIRTUAL_TIME);
    bool is_known = false, can_occur = false;
    f->event = pattern;
    custom = custom ? custom : (const char *const[]){NULL};
    for (uint16_t kind = 1; kind < FIRST_CUSTOM || custom[kind - FIRST_CUSTOM]; kind++) {
        const struct muster_event_type *type = muster_event_type(kind);
        if (!type)
            continue;
        const char *name = kind < FIRST_CUSTOM ? type->name : custom[kind - FIRST_CUSTOM];
        f->kinds[kind] = muster_glob(muster_text_bytes(pattern), muster_text_bytes(name));
        is_known |= f->kinds[kind];
        can_occur |= f->kinds[kind] && (has_activity || !muster_event_is_activity(kind));
    }
    if (!is_known)
        reject(x, "matches nothing in `muster list --events`: ", pattern);
    if (!can_occur)
        reject(x, "needs 'process: command' in virtual time: ", pattern);
}

static void check_fit(const struct reading *x, const struct property_filter *f)
{
    for (uint16_t kind = 1; kind < (uint16_t)MUSTER_EVENT_KINDS; kind++)
        if (f->kinds[kind] && event_filter_misfit(x->key, kind))
            reject(x, "applies only to ", event_filter_misfit(x->key, kind));
}

static void read_key(const struct reading *x, struct property_filter *f)
{
    if (strcmp(x->key, "of") == 0) {
        f->has_of = true;
        f->of = read_selector(x);
    } else if (strcmp(x->key, "nth") == 0) {
        f->nth = read_number(x, INT32_MAX);
    } else if (strcmp(x->key, "path") == 0) {
        check_fit(x, f);
        f->rest.path = read_text(x);
    } else if (strcmp(x->key, "stack") == 0) {
        check_fit(x, f);
        f->rest.stack = read_text(x);
    } else if (strcmp(x->key, "calls") == 0) {
        check_fit(x, f);
        f->rest.calls = read_text(x);
    } else if (strcmp(x->key, "action") == 0) {
        check_fit(x, f);
        f->rest.action = read_text(x);
        if (!may_run_action(x->w->scenario, f->rest.action))
            reject(x, "names no action of the config: ", f->rest.action);
    } else if (strcmp(x->key, "subject") == 0) {
        check_fit(x, f);
        f->rest.has_subject = true;
        f->rest.subject = read_selector(x);
    } else if (strcmp(x->key, "port") == 0) {
        check_fit(x, f);
        f->rest.port = (uint16_t)read_number(x, UINT16_MAX);
    } else if (strcmp(x->key, "peer") == 0) {
        check_fit(x, f);
        f->rest.has_peer = true;
        f->rest.peer.is_endpoint = strcmp(read_text(x), "store") == 0;
        if (f->rest.peer.is_endpoint)
            f->rest.peer.endpoint = (struct muster_endpoint_ref){MUSTER_AT_STORE, MUSTER_ANY};
        else
            f->rest.peer.selector = read_selector(x);
    } else if (strcmp(x->key, "event") != 0) {
        reject(x, "is unknown; the keys are event, of, peer, port, calls, path, stack, action, "
                  "subject and nth", "");
    }
}

static void read_filter(lua_State *l, struct muster_world *w, struct property_filter *f)
{
    struct reading x = {.l = l, .w = w, .key = "event"};
    memset(f, 0, sizeof *f);
    lua_getfield(l, -1, x.key);
    read_kinds(&x, f);
    lua_pop(l, 1);
    for (lua_pushnil(l); lua_next(l, -2); lua_pop(l, 1)) {
        x.key = lua_type(l, -2) == LUA_TSTRING ? lua_tostring(l, -2) : "(list item)";
        read_key(&x, f);
    }
}

static void set_goal(struct muster_world *w, uint32_t index, bool reached)
{
    char text[128];
    snprintf(text, sizeof text, "filter %u of %s matches an event", index + 1,
             muster_world_judging(w)->name);
    muster_goal(w, text, reached);
}

/* ---- the events that the function mentions ---- */

struct mentions {
    struct muster_world *w;
    struct property_filters *all;
};

static void subscribe(void *cookie, const char *text)
{
    const struct mentions *x = cookie;
    for (uint16_t kind = 1; kind < (uint16_t)FIRST_CUSTOM; kind++)
        if (muster_event_is_activity(kind))
            x->all->mentioned[kind] |= script_string_mentions(text, muster_event_type(kind)->name);
}

/* A built-in event has a prefix if the script declares one of the same name. */
static void subscribe_by_name(void *cookie, const char *text)
{
    static const char prefix[] = "muster.";
    const struct mentions *x = cookie;
    const char *name = strstr(text, prefix) == text ? text + strlen(prefix) : text;
    const char *const *custom = x->w->scenario->process->note_names;
    for (uint16_t kind = 1; kind < (uint16_t)MUSTER_EVENT_KINDS; kind++) {
        const struct muster_event_type *type = muster_event_type(kind);
        x->all->mentioned[kind] |= type && strcmp(type->name, name) == 0;
        if (kind >= FIRST_CUSTOM && custom && *custom)
            x->all->mentioned[kind] |= strcmp(*custom++, name) == 0;
    }
}

/* Whether the script has `.event == "NAME"` or `~=`. A constant alone may be a field's name. */
static bool is_compared(const struct muster_scenario *s, const char *name)
{
    const struct muster_doc *script = muster_doc_get(muster_doc_get(s->root, "cluster"), "script");
    const char *at = script && script->text ? script->text : "";
    while ((at = strstr(at, ".event")) != NULL) {
        at += strlen(".event");
        at += strspn(at, " =~");
        if ((*at == '"' || *at == '\'') && strncmp(at + 1, name, strlen(name)) == 0 &&
            at[1 + strlen(name)] == *at)
            return true;
    }
    return false;
}

static void warn_if_filtered_out(void *cookie, const char *name)
{
    const struct mentions *x = cookie;
    char text[sizeof((struct muster_mistake *)0)->text];
    for (uint32_t i = 0; i < x->all->count; i++)
        if (muster_glob(muster_text_bytes(x->all->at[i].event), muster_text_bytes(name)))
            return;
    if (strcmp(name, "end") == 0 || !is_compared(x->w->scenario, name))
        return;
    snprintf(text, sizeof text, "a property tests for '%.40s', which its filters keep out; "
                                "add one for it", name);
    (void)mistake_add(x->w, MUSTER_MISTAKE_UNSUPPORTED, text, 0);
}

struct property_filters property_filters_read(lua_State *l, struct muster_world *w)
{
    lua_pushfstring(l, SCRIPT_FILTERS, muster_world_judging(w)->name);
    lua_rawget(l, LUA_REGISTRYINDEX);
    struct property_filters all = {.count = (uint32_t)lua_objlen(l, -1)};
    if (all.count > 0) {
        all.at = lua_newuserdata(l, all.count * sizeof *all.at);
        (void)luaL_ref(l, LUA_REGISTRYINDEX);
    }
    for (uint32_t i = 0; i < all.count; i++) {
        lua_rawgeti(l, -1, (int)i + 1);
        read_filter(l, w, &all.at[i]);
        lua_pop(l, 1);
        set_goal(w, i, false);
    }
    lua_pop(l, 1);
    const bool is_condition = muster_world_judging(w)->class == MUSTER_LIVENESS;
    all.ignores_others = all.count == 0 && script_ignores_unnamed_events(l, is_condition);
    if (all.count > 0)
        script_function_strings(l, false, warn_if_filtered_out, &(struct mentions){w, &all});
    else if (all.ignores_others)
        script_function_strings(l, false, subscribe_by_name, &(struct mentions){w, &all});
    else if (w->host->records_activity)
        script_function_strings(l, true, subscribe, &(struct mentions){w, &all});
    return all;
}

bool property_filters_admit(struct property_filters *filters, struct muster_world *w,
                            const struct muster_record *r)
{
    const bool needs_mention = filters->ignores_others || muster_event_is_activity(r->kind);
    bool admitted = filters->count == 0 && (!needs_mention || filters->mentioned[r->kind]);
    for (uint32_t i = 0; i < filters->count; i++) {
        struct property_filter *f = &filters->at[i];
        event_path_watch(&f->path, w, &f->rest, r, f->kinds[r->kind]);
        if (!f->kinds[r->kind] || (f->has_of && !select_matches_record(w, &f->of, r)) ||
            !event_filter_matches(w, &f->rest, r))
            continue;
        if (++f->matches == (f->nth ? f->nth : 1))
            set_goal(w, i, true);
        admitted |= f->nth == 0 || f->matches == f->nth;
    }
    return admitted;
}

void property_filters_finish(const struct property_filters *filters, struct muster_world *w)
{
    for (uint32_t i = 0; i < filters->count; i++)
        event_path_warn(&filters->at[i].path, w, &filters->at[i].rest);
}
