/* SPDX-License-Identifier: Apache-2.0 */
/* See operation_kinds.h. */
#include "sim/coverage/operation_kinds.h"

#include "core/base/crc32c.h"
#include "core/base/text.h"
#include "sim/coverage/word_class.h"
#include "sim/match/call_stack.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#define SEND    (MUSTER_EVENT_EFFECT + MUSTER_OUT_SEND)
#define REQUEST (MUSTER_EVENT_EFFECT + MUSTER_OUT_REQUEST)

#define EPHEMERAL_PORTS 32768
#define DNS_PORT        53
#define BRIEF           (100 * MUSTER_MILLISECOND) /* a connection that ends sooner is never idle */
/* Syncs after an unusual file operation are probably part of it, even if they look routine. */
#define SYNCS_FOLLOWED 3
#define FOLLOWED_FOR   (250 * MUSTER_MILLISECOND)

static uint32_t mix(uint32_t hash, uint64_t value)
{
    struct muster_random r = {((uint64_t)hash << 32) ^ value};
    return (uint32_t)muster_random_next(&r);
}

/* ---- paths ---- */

/* Append the word or other byte at `at`. Counters and random names become `*`. Returns its end. */
static const uint8_t *put_word(struct muster_text *t, const uint8_t *at, const uint8_t *end)
{
    const struct muster_word word = muster_word_at(at, (size_t)(end - at), true);
    if (word.class == MUSTER_WORD_NONE)
        muster_text_add(t, *at == '/' ? "/" : *at == '.' ? "." : *at == '-' ? "-" : "?");
    else if (word.class == MUSTER_WORD_TEMPORARY)
        muster_text_add(t, "tmp*");
    else if (word.class == MUSTER_WORD_DATA)
        muster_text_add(t, "*");
    else
        muster_text_add_bytes(t, (struct muster_bytes){at, word.size});
    return at + word.size;
}

/* A glob for the file's name and directory; for a rename, the new ones. */
static void write_glob(struct muster_occurrence *o, const struct muster_record *r)
{
    const bool is_rename = r->kind == MUSTER_EVENT_FILE_RENAMED;
    const uint8_t *start =
        r->data.at + (is_rename ? r->file_renamed.old_length + strlen(" -> ") : 0);
    const uint8_t *end = r->data.at + r->data.size, *at = end;
    struct muster_text t = muster_text_in(o->path, sizeof o->path);
    assert(start <= end);
    for (uint32_t slashes = 0; at > start && (at[-1] != '/' || ++slashes < 2);)
        at--;
    while (at < end)
        at = put_word(&t, at, end);
    if (muster_text_is_cut(&t))
        o->path[strlen(o->path) - 1] = '*';
}

/* ---- rows ---- */

static void add(struct muster_operation_watch *x, struct muster_operation op)
{
    struct muster_operations *all = x->result;
    uint32_t slot = op.key % MUSTER_OPERATION_SLOTS;
    while (x->slot[slot] && all->at[x->slot[slot] - 1].key != op.key)
        slot = (slot + 1) % MUSTER_OPERATION_SLOTS;
    if (!x->slot[slot]) {
        if (x->rows[op.family] == MUSTER_OPERATIONS_PER_FAMILY)
            return;
        x->rows[op.family]++;
        all->at[all->count] = op;
        x->slot[slot] = (uint16_t)++all->count;
        return;
    }
    struct muster_operation *row = &all->at[x->slot[slot] - 1];
    row->last = op.last;
    if (muster_random_below(&x->random, ++row->count) == 0)
        row->sample = op.sample;
}

static void add_routine(struct muster_operation_watch *x, struct muster_operation op)
{
    const uint32_t node = op.sample.node;
    const muster_dur lag = op.last - x->unusual[node].at.after;
    add(x, op);
    if (op.sample.kind != MUSTER_EVENT_FILE_SYNCED || x->unusual[node].syncs_left == 0 ||
        lag > FOLLOWED_FOR)
        return;
    op.key = mix(x->unusual[node].key, x->unusual[node].syncs_left--);
    op.phase = x->phase;
    op.sample = x->unusual[node].at;
    op.sample.then = (lag / MUSTER_MICROSECOND + 1) * MUSTER_MICROSECOND;
    add(x, op);
}

static void add_reaction(struct muster_operation_watch *x, struct muster_operation op)
{
    const uint32_t node = op.sample.node;
    op.phase = x->phase;
    op.key = mix(op.key, x->phase);
    if (op.family == MUSTER_FAMILY_FILE) {
        x->unusual[node].at = op.sample;
        x->unusual[node].key = op.key;
        x->unusual[node].syncs_left = SYNCS_FOLLOWED;
    }
    add(x, op);
}

/* ---- sites ---- */

/* A deep stack loses its middle: the inner frames say what happens, and the outer ones why. */
static void write_stack(struct muster_file_site *site, const char *stack)
{
    char whole[16 * sizeof site->stack];
    muster_stack_pattern(stack, whole, sizeof whole);
    muster_stack_pattern(stack, site->stack, sizeof site->stack / 3);
    const size_t used = strlen(site->stack);
    const char *rest = used > 0 ? whole + used : NULL;
    while (rest && used + strlen(rest) >= sizeof site->stack)
        rest = strstr(rest + 1, " < ");
    if (rest)
        memcpy(site->stack + used, rest, strlen(rest) + 1);
}

/* In a full table, a new site replaces the one that has been idle longest, as those of start-up. */
static void add_site(struct muster_operation_watch *x, struct muster_operation op,
                     const char *stack)
{
    struct muster_operations *all = x->result;
    struct muster_file_site new = {.op = op}, *place = all->site;
    write_stack(&new, op.sample.kind == MUSTER_EVENT_FILE_WRITTEN ? NULL : stack);
    new.op.key = muster_crc32c(op.sample.site, new.stack, strlen(new.stack));
    if (op.last >= x->from + (x->until - x->from) / 2)
        all->late_sites += muster_key_set_add(&x->kinds, new.op.key);
    for (struct muster_file_site *s = all->site; s < all->site + all->site_count; s++) {
        if (s->op.key == new.op.key) {
            new.op.count += s->op.count;
            *s = new;
            return;
        }
        place = s->op.last < place->op.last ? s : place;
    }
    if (all->site_count < MUSTER_OPERATIONS_PER_FAMILY)
        place = &all->site[all->site_count++];
    *place = new;
}

/* ---- calls ---- */

/* In a full table, a new kind replaces the one that has been idle longest. */
static struct muster_call_kind *find_call(struct muster_operation_watch *x, uint32_t key)
{
    struct muster_operations *all = x->result;
    struct muster_call_kind *place = all->call;
    for (struct muster_call_kind *c = all->call; c < all->call + all->call_count; c++) {
        if (c->key == key)
            return c;
        place = c->last < place->last ? c : place;
    }
    if (all->call_count < MUSTER_CALL_KINDS)
        place = &all->call[all->call_count++];
    all->calls_seen += muster_key_set_add(&x->kinds, key);
    *place = (struct muster_call_kind){.key = key};
    return place;
}

static struct muster_call_connection *connection_of(struct muster_operation_watch *x,
                                                    const struct muster_record *r)
{
    return &x->connection[r->connection % (sizeof x->connection / sizeof *x->connection)];
}

static void note_use(struct muster_operation_watch *x, const struct muster_record *r, uint16_t kind)
{
    struct muster_call_connection *c = connection_of(x, r);
    x->result->call[kind].all++;
    x->result->call[kind].openings += c->number != r->connection;
    if (c->number != r->connection)
        *c = (struct muster_call_connection){r->connection, r->time, r->process};
    c->latest = kind;
    x->result->call[kind].lasting += !(c->kinds[kind / 64] >> kind % 64 & 1);
    c->kinds[kind / 64] |= UINT64_C(1) << kind % 64;
}

static void follow_connection(struct muster_operation_watch *x, const struct muster_record *r)
{
    struct muster_call_connection *c = connection_of(x, r);
    struct muster_call_kind *all = x->result->call;
    if (c->number != r->connection || c->caller != r->process)
        return;
    all[c->latest].gets_reply |= r->kind == MUSTER_EVENT_NET_RECEIVED;
    if (r->kind != MUSTER_EVENT_NET_CLOSED)
        return;
    for (uint32_t i = 0; i < x->result->call_count && r->time - c->first_call < BRIEF; i++)
        all[i].lasting -= all[i].lasting > 0 && (c->kinds[i / 64] >> i % 64 & 1);
    c->number = 0;
}

static void add_call(struct muster_operation_watch *x, const struct muster_record *r, uint16_t peer)
{
    const uint16_t port = (uint16_t)r->net_sent.peer_port;
    const bool is_of_store = r->net_sent.peer >= x->members && port != DNS_PORT;
    if ((peer == MUSTER_NOBODY && !is_of_store) || r->time >= x->until ||
        (x->routine && x->phase == MUSTER_BEFORE_FAULTS))
        return;
    const uint32_t ends =
        mix(x->kind_of[r->process], is_of_store ? MUSTER_PEER_STORE : x->kind_of[peer]);
    struct muster_call_kind *c =
        find_call(x, muster_crc32c(mix(ends, port), r->call, strlen(r->call)));
    if (!c->name[0]) {
        (void)snprintf(c->name, sizeof c->name, "%s", r->call);
        c->first = r->time;
    }
    c->node = r->process;
    c->peer = is_of_store ? MUSTER_PEER_STORE : peer;
    c->port = port;
    c->has_connection = r->connection > 0;
    c->last = r->time;
    if (c->has_connection)
        note_use(x, r, (uint16_t)(c - x->result->call));
    if (r->time < x->from)
        return;
    c->count++;
    if (r->position > 0)
        c->at_position[r->position - 1]++;
    muster_member_set_add(&c->callers, r->process);
}

/* ---- actions ---- */

static void add_action(struct muster_operations *all, const char *name, size_t size,
                       muster_time started)
{
    char copy[sizeof all->action->name];
    uint32_t i = 0;
    (void)snprintf(copy, sizeof copy, "%.*s", (int)size, name);
    while (i < all->action_count && strcmp(all->action[i].name, copy) != 0)
        i++;
    if (i < all->action_count || i == MUSTER_ACTIONS_MAX)
        return;
    memcpy(all->action[i].name, copy, sizeof copy);
    all->action[all->action_count++].started = started;
}

void muster_operations_add_actions(struct muster_operations *all, const char *names)
{
    for (const char *at = names; at && *(at += strspn(at, " ")); at += strcspn(at, " "))
        add_action(all, at, strcspn(at, " "), 0);
}

/* ---- records ---- */

static void follow_faults(struct muster_operation_watch *x, const struct muster_record *r)
{
    if (r->kind == MUSTER_EVENT_FIRED && x->phase == MUSTER_BEFORE_FAULTS)
        x->phase = MUSTER_AFTER_FAULT;
    else if (r->kind == MUSTER_EVENT_RESTART && x->phase == MUSTER_AFTER_FAULT)
        x->phase = MUSTER_AFTER_RESTART;
}

/* The other node of a message or connection, or MUSTER_NOBODY. */
static uint16_t peer_of(const struct muster_operation_watch *x, const struct muster_record *r)
{
    const bool has_peer =
        muster_event_is_net(r->kind) || r->kind == SEND || r->kind == MUSTER_IN_MESSAGE;
    return has_peer && r->arg[0] < x->members && r->arg[0] != r->process ? (uint16_t)r->arg[0]
                                                                         : MUSTER_NOBODY;
}

static void note_resources(struct muster_operations *all, const struct muster_record *r,
                           uint16_t peer)
{
    all->sends |= peer != MUSTER_NOBODY;
    all->uses_store |= r->kind == REQUEST;
    all->uses_disk |= muster_event_is_file(r->kind);
    if (muster_event_is_file(r->kind))
        muster_member_set_add(&all->writers, r->process);
    if (r->kind == MUSTER_EVENT_FILE_SYNCED)
        muster_member_set_add(&all->syncers, r->process);
    if (peer != MUSTER_NOBODY || r->kind == REQUEST)
        muster_member_set_add(&all->talkers, r->process);
    if (peer == MUSTER_NOBODY)
        return;
    muster_member_set_add(&all->talkers, peer);
    muster_member_set_add(&all->partners[peer], r->process);
    muster_member_set_add(&all->partners[r->process], peer);
}

/* Set the filters of the trigger, and count its matches. Returns a hash of the filters. */
static uint32_t describe_trigger(struct muster_operation_watch *x, struct muster_occurrence *o,
                                 const struct muster_record *r)
{
    if (muster_event_is_file(r->kind))
        write_glob(o, r);
    if (muster_event_is_net(r->kind)) {
        const uint64_t port = muster_time_min(r->net_sent.local_port, r->net_sent.peer_port);
        o->port = port < EPHEMERAL_PORTS ? (uint16_t)port : 0;
    }
    const uint32_t filters = muster_crc32c(o->port, o->path, strlen(o->path));
    const uint32_t trigger = mix(mix(filters, o->kind), o->node);
    if (x->instant != o->after)
        x->trigger_count = 0;
    x->instant = o->after;
    for (uint32_t i = 0; i < x->trigger_count; i++)
        o->nth += x->trigger[i] == trigger;
    if (x->trigger_count < MUSTER_OPERATION_MEMORY)
        x->trigger[x->trigger_count++] = trigger;
    return filters;
}

/* Set the family and key. False if the record is no operation. */
static bool classify(struct muster_operation_watch *x, struct muster_operation *op,
                     const struct muster_record *r)
{
    const uint32_t filters = describe_trigger(x, &op->sample, r);
    const bool has_peer = op->sample.peer != MUSTER_NOBODY;
    uint32_t detail = 0;
    if (muster_event_is_file(r->kind)) {
        uint8_t *previous = &x->previous[mix(filters, r->process) % MUSTER_OPERATION_SLOTS];
        op->family = MUSTER_FAMILY_FILE;
        detail = *previous;
        *previous = (uint8_t)r->kind;
    } else if (muster_event_is_net(r->kind)) {
        if (!has_peer || r->kind == MUSTER_EVENT_NET_LOST ||
            r->kind == MUSTER_EVENT_NET_HALF_CLOSED)
            return false;
        op->family = MUSTER_FAMILY_NETWORK; /* the magnitude of the size stands for the type */
        detail = mix(x->kind_of[op->sample.peer], __builtin_clzll(2 * r->net_sent.size + 1));
    } else if (has_peer || r->kind == REQUEST) {
        op->family = MUSTER_FAMILY_NETWORK;
        detail = muster_event_class(r, NULL);
    } else if (r->kind == MUSTER_EVENT_PRINTED) {
        op->family = MUSTER_FAMILY_OUTPUT;
        detail = muster_wording_of(r->data);
    } else if (r->kind >= MUSTER_EVENT_NOTE && r->kind != MUSTER_EVENT_NOTE + MUSTER_NOTE_STOPPED) {
        op->family = MUSTER_FAMILY_EVENT;
    } else {
        return false;
    }
    op->sample.site = mix(mix(filters, r->kind), x->kind_of[r->process]);
    op->key = mix(op->sample.site, detail);
    return true;
}

void muster_operations_record(struct muster_operation_watch *x, const struct muster_record *r)
{
    if (x->routine)
        follow_faults(x, r);
    if (r->process >= x->members)
        return;
    if (r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_ACTION_STARTED && r->action &&
        x->phase != MUSTER_BEFORE_FAULTS)
        add_action(x->result, r->action->name, strlen(r->action->name), r->time);
    struct muster_operation op = {
        .count = 1,
        .has_connection = r->kind == REQUEST || (muster_event_is_net(r->kind) && r->connection > 0),
        .last = r->time,
        .sample = {.after = r->time / MUSTER_MICROSECOND * MUSTER_MICROSECOND,
                   .nth = 1,
                   .kind = r->kind,
                   .node = r->process,
                   .peer = peer_of(x, r)}};
    note_resources(x->result, r, op.sample.peer);
    if (r->call)
        add_call(x, r, op.sample.peer);
    else if (muster_event_is_net(r->kind) && r->connection > 0)
        follow_connection(x, r);
    x->result->programs += r->kind == MUSTER_EVENT_PROCESS_EXECUTED && r->time > x->from;
    x->result->restarts += r->kind == MUSTER_EVENT_RESTART && r->time > x->from;
    if (r->time < x->until && op.sample.peer != MUSTER_NOBODY &&
        (r->kind == MUSTER_EVENT_NET_SENT || r->kind == MUSTER_EVENT_NET_RECEIVED))
        x->result->bytes[r->process] += r->net_sent.size;
    if (r->time >= x->until || !classify(x, &op, r) || r->time < x->from)
        return;
    if (!x->routine && op.family == MUSTER_FAMILY_FILE)
        add_site(x, op, r->stack);
    if (x->routine && muster_features_has(x->routine, op.key))
        add_routine(x, op);
    else if (x->phase != MUSTER_BEFORE_FAULTS)
        add_reaction(x, op);
    else if (!x->routine || op.family != MUSTER_FAMILY_OUTPUT) /* banners would fill the rows */
        add(x, op);
}

void muster_operations_restart(struct muster_operation_watch *x, muster_time from)
{
    x->from = from;
    x->result->programs = x->result->restarts = x->result->count = x->result->site_count = 0;
    for (uint32_t i = 0; i < x->result->call_count; i++) {
        x->result->call[i].count = 0;
        memset(x->result->call[i].at_position, 0, sizeof x->result->call[i].at_position);
        x->result->call[i].callers = (struct muster_member_set){{0}};
    }
    memset(x->rows, 0, sizeof x->rows);
    memset(x->slot, 0, sizeof x->slot);
}
