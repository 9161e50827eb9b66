/* SPDX-License-Identifier: Apache-2.0 */
/* Links and partitions. A stream is ordered and lossless, like TCP: a partition holds packets back,
 * and they arrive when it ends, even if the sender has given up. A datagram may be lost, duplicated
 * or reordered. */
#include "sim/world/machines/network.h"
#include "sim/world/world_inside.h"

/* When Linux sends a lost packet of a stream again for the first time. */
#define RESEND        (200 * MUSTER_MILLISECOND)
#define CONNECT_AGAIN MUSTER_SECOND
#define RESEND_MAX    (120 * MUSTER_SECOND) /* the longest pause between two tries */

/* Find the endpoints that a reference means. `store` means all instances of Redis. */
static uint32_t find_endpoints(const struct muster_world *w, struct muster_endpoint_ref r,
                               uint32_t found[STORES_MAX])
{
    uint32_t n = 0;
    switch (r.kind) {
    case MUSTER_AT_MEMBER:
        found[n++] = endpoint_of_process(w, r.index);
        break;
    case MUSTER_AT_STORE:
        for (uint32_t i = 0; i < w->store.count; i++)
            if (r.index == MUSTER_ANY || r.index == i)
                found[n++] = endpoint_of_store(w, i);
        break;
    case MUSTER_AT_TARGET:
        found[n++] = endpoint_of_target(w, r.index);
        break;
    case MUSTER_AT_HEALTH:
        found[n++] = endpoint_of_health(w, r.index);
        break;
    }
    return n;
}

static void apply_rule(struct muster_world *w, const struct muster_link_rule *rule)
{
    uint32_t a[STORES_MAX], b[STORES_MAX];
    uint32_t na = find_endpoints(w, rule->a, a), nb = find_endpoints(w, rule->b, b);
    for (uint32_t i = 0; i < na; i++)
        for (uint32_t j = 0; j < nb; j++)
            w->link[way(w, a[i], b[j])] = w->link[way(w, b[j], a[i])] = rule->link;
}

static bool is_among(const struct muster_world *w, struct muster_endpoint_ref r, uint32_t endpoint)
{
    uint32_t found[STORES_MAX], n = find_endpoints(w, r, found), i = 0;
    while (i < n && found[i] != endpoint)
        i++;
    return i < n;
}

static struct muster_link_config default_link(const struct muster_world *w, uint32_t from,
                                              uint32_t to)
{
    bool members = from < w->process_capacity && to < w->process_capacity;
    bool local = to >= endpoint_of_health(w, 0) || from >= endpoint_of_health(w, 0);
    struct muster_link_config l = members ? w->scenario->datagram : w->scenario->stream;
    if (local) /* a health source runs on the member's machine */
        l.latency = (struct muster_latency){100 * MUSTER_MICROSECOND, MUSTER_MILLISECOND, 0, 0};
    return l;
}

struct muster_link_config network_usual(const struct muster_world *w, uint32_t from, uint32_t to)
{
    const struct muster_scenario *s = w->scenario;
    for (uint32_t i = s->link_count; i-- > 0;) {
        const struct muster_link_rule *rule = &s->links[i];
        if ((is_among(w, rule->a, from) && is_among(w, rule->b, to)) ||
            (is_among(w, rule->a, to) && is_among(w, rule->b, from)))
            return rule->link;
    }
    return default_link(w, from, to);
}

muster_dur network_enqueue(struct muster_world *w, uint32_t from, uint32_t to, size_t size)
{
    const uint32_t i = way(w, from, to);
    const muster_time starts = muster_time_max(w->now, w->traffic[i].busy_until);
    w->traffic[i].busy_until = starts + size * MUSTER_SECOND / w->link[i].bandwidth;
    /* A backlog does not outlast the fault that caused it. */
    const muster_time lifted = layers_end(*network_layers(w, from, to), LINK_BANDWIDTH);
    return muster_time_since(lifted > 0 ? muster_time_min(w->traffic[i].busy_until, lifted)
                                        : w->traffic[i].busy_until,
                             w->now);
}

const char *const *muster_world_endpoints(const struct muster_scenario *s, struct muster_memory *m,
                                          uint32_t *ret_count)
{
    const uint32_t twins = world_twins(s), stores = s->store.masters + s->store.replicas;
    const uint32_t count = s->members + twins + stores + s->target_count + 1 + s->members;
    const char **name = muster_memory_take(m, (count + 2) * sizeof *name);
    uint32_t n = 0;
    char text[sizeof "health of " + MUSTER_NODE_NAME_MAX];
    const char *dns = "dns";
    for (uint32_t i = 0; i < s->members; i++) {
        name[n++] = s->names[i];
        if (strcmp(s->names[i], "dns") == 0)
            dns = "dns server"; /* no node's name has a blank */
    }
    for (uint32_t i = 0; i < twins; i++) {
        snprintf(text, sizeof text, "twin %" PRIu32, i + 1);
        name[n++] = muster_memory_copy(m, text, strlen(text));
    }
    for (uint32_t i = 0; i < stores; i++) {
        snprintf(text, sizeof text, stores > 1 ? "store %" PRIu32 : "store", i + 1);
        name[n++] = muster_memory_copy(m, text, strlen(text));
    }
    for (uint32_t i = 0; i < s->target_count; i++) {
        snprintf(text, sizeof text, "target %.*s", MUSTER_NAME_MAX - 8, s->target[i].name);
        name[n++] = muster_memory_copy(m, text, strlen(text));
    }
    name[n++] = "target default";
    for (uint32_t i = 0; i < s->members; i++) {
        snprintf(text, sizeof text, "health of %s", s->names[i]);
        name[n++] = muster_memory_copy(m, text, strlen(text));
    }
    if (muster_host_of(s)->move_alias)
        name[n++] = dns; /* it has no links, so it comes after the world's endpoints */
    *ret_count = n;
    return name;
}

bool network_create(struct muster_world *w)
{
    uint32_t n = endpoint_of_health(w, w->scenario->members);
    w->endpoints = n;
    w->blocked = muster_arena_take(w->arena, (size_t)n * n * sizeof *w->blocked);
    w->link = muster_arena_take(w->arena, (size_t)n * n * sizeof *w->link);
    w->held = muster_arena_take(w->arena, (size_t)n * n * sizeof *w->held);
    w->traffic = muster_arena_take(w->arena, (size_t)n * n * sizeof *w->traffic);
    if (!w->blocked || !w->link || !w->held || !w->traffic)
        return false;
    for (uint32_t from = 0; from < n; from++)
        for (uint32_t to = 0; to < n; to++) {
            w->link[way(w, from, to)] = default_link(w, from, to);
            w->held[way(w, from, to)].packets = (struct event_list){NO_SLOT, NO_SLOT};
        }
    for (uint32_t i = 0; i < w->scenario->link_count; i++)
        apply_rule(w, &w->scenario->links[i]);
    return true;
}

bool network_holds_on_way(struct muster_world *w, uint32_t from, uint32_t to, uint32_t slot)
{
    struct held_packets *h = &w->held[way(w, from, to)];
    const struct event *e = world_at(w, slot);
    const uint32_t connection = e->to == SUBSCRIPTION ? 0 : e->connection;
    /* A new partition may have stopped a newer connection before the last one's packets arrived. */
    const bool follows_stopped = h->packets.first != NO_SLOT && connection == h->connection;
    if (w->now < h->opens && connection <= h->connection && !follows_stopped) {
        world_push(w, h->opens, MUSTER_CLASS_DELIVERY, slot);
        return true;
    }
    if (!network_blocked(w, from, to))
        return false;
    if (h->packets.first == NO_SLOT || connection > h->connection) {
        h->connection = connection;
        h->since = w->now;
        h->connects = e->type == EV_CONNECT;
    }
    list_add(w, &h->packets, slot);
    return true;
}

void network_block(struct muster_world *w, uint32_t from, uint32_t to)
{
    if (w->blocked[way(w, from, to)]++ == 0)
        w->blocked_ways++;
    world_say(w, MUSTER_EVENT_PARTITION, MUSTER_NOBODY, from, to, 0, 0, NULL);
}

/* How long after now TCP sends a packet again that it has sent `waited` ago: the pauses between its
 * tries double. */
static muster_dur next_try(muster_dur waited, muster_dur pause)
{
    muster_dur at = pause;
    while (at < waited) {
        pause = 2 * pause < RESEND_MAX ? 2 * pause : RESEND_MAX;
        at += pause;
    }
    return at - waited;
}

/* Draw how long the packets that were held back take. A real path may hold them, too, so that they
 * need not be sent again: they come at once, or up to the time of the next try. */
static muster_dur draw_release(struct muster_world *w, uint32_t from, uint32_t to)
{
    const struct held_packets *h = &w->held[way(w, from, to)];
    const struct muster_latency *l = &w->link[way(w, from, to)].latency;
    const bool holds = h->packets.first != NO_SLOT, resends = holds && h->connection > 0;
    const muster_dur resend =
        resends ? next_try(w->now - h->since, h->connects ? CONNECT_AGAIN : RESEND) : 0;
    if (w->steering.on)
        return holds ? world_steered_draw(w, l->min, latency_greatest(l) + resend) : 0;
    struct muster_random r = muster_random_named(w->seed, "heal", w->numbers);
    const muster_dur takes = world_draw(w, &w->link[way(w, from, to)].latency, &r);
    return resends ? takes + muster_random_below(&r, resend + 1) : takes;
}

/* Let the packets that were held back arrive. */
static void release_held(struct muster_world *w, uint32_t from, uint32_t to)
{
    struct held_packets *h = &w->held[way(w, from, to)];
    if (h->opens <= w->now) /* else packets held back earlier have not arrived yet */
        h->opens = w->now + draw_release(w, from, to);
    w->held_until = muster_time_max(w->held_until, h->opens);
    world_fault_lasts(w, h->opens);
    for (uint32_t slot = list_take(w, &h->packets); slot != NO_SLOT;
         slot = list_take(w, &h->packets))
        world_push(w, h->opens, MUSTER_CLASS_DELIVERY, slot);
}

void network_unblock(struct muster_world *w, uint32_t from, uint32_t to, bool all)
{
    uint32_t i = way(w, from, to);
    if (w->blocked[i] == 0)
        return;
    w->blocked[i] = all ? 0 : (uint16_t)(w->blocked[i] - 1);
    if (w->blocked[i] > 0)
        return;
    w->blocked_ways--;
    world_say(w, MUSTER_EVENT_HEAL, MUSTER_NOBODY, from, to, 0, 0, NULL);
    release_held(w, from, to);
}

static void schedule_datagram(struct muster_world *w, uint32_t p, uint32_t to,
                              const struct muster_effect *e, uint64_t message, uint64_t cause)
{
    struct process *x = &w->process[p];
    const struct muster_link_config *l = &w->link[way(w, p, to)];
    uint32_t slot = world_event(w, EV_DATAGRAM, (uint16_t)to);
    struct event *ev = world_at(w, slot);
    ev->other = (uint16_t)p;
    ev->message = message;
    ev->cause = cause;
    ev->arg[0] = w->process[p].member;
    ev->arg[1] = e->send.type;
    world_data(w, ev, e->data);
    muster_dur d = network_latency(w, p, to, e->data.size, &x->links);
    if (!w->steering.on && muster_random_chance(&x->links, l->reorder_ppm)) {
        d += muster_random_below(&x->links, 10 * (l->latency.max + 1));
        layers_observe(w, *network_layers(w, p, to), LAYER_BIT(LINK_REORDER), 0);
    }
    world_push(w, w->now + d, MUSTER_CLASS_DELIVERY, slot);
}

void network_send(struct muster_world *w, uint32_t p, const struct muster_effect *e,
                  uint64_t message, uint64_t cause)
{
    uint32_t to = (uint32_t)e->send.to;
    assert(to < w->scenario->members);
    struct process *x = &w->process[p];
    const struct muster_link_config *l = &w->link[way(w, p, to)];
    if (*network_layers(w, p, to))
        layers_observe(w, *network_layers(w, p, to), 0, LINK_CHANCES);
    if (world_chance(w, &x->links, l->loss_ppm)) {
        layers_observe(w, *network_layers(w, p, to), LAYER_BIT(LINK_LOSS), 0);
        struct muster_record r = {.kind = MUSTER_EVENT_LOST,
                                  .process = (uint16_t)p,
                                  .message = message,
                                  .cause = cause,
                                  .arg = {to}};
        world_emit(w, &r);
        return;
    }
    schedule_datagram(w, p, to, e, message, cause);
    if (world_chance(w, &x->links, l->duplicate_ppm)) {
        layers_observe(w, *network_layers(w, p, to), LAYER_BIT(LINK_DUPLICATE), 0);
        struct muster_record r = {.kind = MUSTER_EVENT_DUPLICATED,
                                  .process = (uint16_t)p,
                                  .message = message,
                                  .cause = cause,
                                  .arg = {to}};
        world_emit(w, &r);
        schedule_datagram(w, p, to, e, message, cause);
    }
}

/* The process that receives a member's datagrams: the member, or a twin while it is down. */
static uint32_t receiver_of(const struct muster_world *w, uint32_t member)
{
    for (uint32_t p = w->scenario->members; p < w->process_count; p++)
        if (!w->process[member].running && w->process[p].member == member && w->process[p].running)
            return p;
    return member;
}

void network_datagram(struct muster_world *w, uint32_t slot)
{
    struct event *e = world_at(w, slot);
    const uint32_t to = receiver_of(w, e->process);
    if (network_blocked(w, e->other, to) || !w->process[to].running) {
        struct muster_record r = {.kind = MUSTER_EVENT_LOST,
                                  .process = e->other,
                                  .message = e->message,
                                  .cause = e->cause,
                                  .arg = {to}};
        world_emit(w, &r);
        world_release(w, slot);
        return;
    }
    e->type = EV_INPUT;
    e->kind = MUSTER_IN_MESSAGE;
    e->process = (uint16_t)to;
    e->incarnation = w->process[to].incarnation;
    process_event(w, slot);
}
