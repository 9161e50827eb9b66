/* SPDX-License-Identifier: Apache-2.0 */
/* Long outages, bursts, interrupted reconnections and missed writes: see services.h. */
#include "sim/fuzz/matrix/columns.h"
#include "sim/fuzz/services.h"

#include "sim/history/workload.h"
#include "sim/scenario/fuzz_faults.h"

#define STORE MUSTER_PEER_STORE

/* A program shows only its next timer, and none for a limit on retries. */
#define LONG_OUTAGE  (900 * MUSTER_SECOND)
#define BACKOFF_TIME (300 * MUSTER_SECOND) /* left after an outage, unless that was shorter */

#define LONGEST_ROUNDS 3 /* which the matrix has */

#define BURST_SIZE      12 /* more than most pools hold */
#define BURST_ROUNDS    3
#define BURST_GAP       (300 * MUSTER_MILLISECOND) /* for a burst to be served */
#define REQUEST_OCTAVES 0xffU /* timeouts up to 90 s */
#define USUAL_OCTAVES   0x0eU /* 1 to 5 s */

#define RECONNECTIONS   4
#define HANDSHAKE_TRIPS 4

/* ---- who depends on whom ---- */

struct dependency {
    uint32_t client, server;
    uint16_t port;
    bool is_known; /* otherwise both ends are the same, random node */
    bool is_busy;  /* it has requests after start-up */
};

static bool may_hit(const struct aim *a, uint32_t node)
{
    return node == STORE || muster_member_set_has(plan_members(a->f), node);
}

static struct dependency dependency_of(const struct muster_matrix_row *link)
{
    assert(link->kind == MUSTER_ROW_LINK || link->kind == MUSTER_ROW_CALL);
    return (struct dependency){link->node, link->peer, link->port, true, link->recurs};
}

/* A command of the workload keeps no state, so it is the client only if there is no other. */
static struct dependency draw_dependency(const struct aim *a)
{
    const struct muster_matrix *m = a->f->matrix;
    const uint32_t any = draw_index(a->f, a->r);
    struct dependency chosen[2] = {{any, any}, {any, any}};
    uint64_t total[2] = {0};
    for (const struct muster_matrix_row *row = m->row; row < m->row + m->row_count; row++)
        if (row->kind == MUSTER_ROW_LINK && draw_replaces(a->r, 1, &total[row->is_load]))
            chosen[row->is_load] = dependency_of(row);
    return chosen[total[0] == 0];
}

static uint32_t octaves_of(const struct aim *a, struct dependency d)
{
    const bool asks_server = plan_sends_load(a->f, d.client) && d.server != STORE;
    return a->f->baseline->waits.octaves[asks_server ? d.server : d.client];
}

/* ---- faults of a dependency ---- */

static uint32_t fault_of_store(uint32_t fault)
{
    switch (fault) {
    case MUSTER_FAULT_STOP:
    case MUSTER_FAULT_CRASH:
        return MUSTER_FAULT_STORE_CRASH;
    case MUSTER_FAULT_RESET:
        return MUSTER_FAULT_STORE_RESET;
    case MUSTER_FAULT_RESET_SILENT:
        return fault;
    default:
        return MUSTER_FAULT_PARTITION;
    }
}

/* A node that `fuzz.nodes` spares keeps its state, but not its connections to the others. */
static bool may_hit_link(const struct aim *a, struct dependency d)
{
    return may_hit(a, d.client) || (may_hit(a, d.server) && !plan_sends_load(a->f, d.client));
}

static bool can_cut(const struct aim *a, struct dependency d)
{
    if (d.server == STORE)
        return may_hit(a, d.client);
    return d.is_known && (may_hit_link(a, d) || muster_member_set_count(plan_members(a->f)) == 1) &&
           !muster_member_set_has(plan_same_address(a->f, d.client), d.server);
}

static bool write_fault(const struct aim *a, struct muster_plan_entry *e, struct dependency d)
{
    const char *const client[] = {a->f->names[d.client], NULL};
    const char *const server[] = {d.server == STORE ? "store" : a->f->names[d.server], NULL};
    if (e->fault == MUSTER_FAULT_PARTITION)
        return can_cut(a, d) && entry_partition(e, client, server);
    if (e->fault == MUSTER_FAULT_RESET_SILENT)
        return ENTRY_SET(e, WORD("reset", client[0]), WORD("endpoint", server[0]),
                         FLAG("silent", true));
    if (d.server == STORE)
        return entry_draw_what(e, a->p, a->f, a->r);
    /* A power failure would add damaged files, which other inputs test. */
    return (may_hit(a, d.server) || (e->fault == MUSTER_FAULT_RESET && may_hit(a, d.client))) &&
           ENTRY_SET(e, WORD(muster_fault_names[e->fault], server[0]),
                     WORD("disk", e->fault == MUSTER_FAULT_CRASH ? "cached" : NULL));
}

/* Null if the fault does not fit, or is not allowed. */
static struct muster_plan_entry *disturb(const struct aim *a, struct dependency d, uint32_t fault,
                                         struct plan_period period)
{
    if (d.server == STORE)
        fault = fault_of_store(fault);
    struct muster_plan_entry *e = plan_next_entry(a->p, a->f, fault, period, a->r);
    if (!e || !write_fault(a, e, d))
        return NULL;
    a->p->count++;
    return e;
}

/* The server refuses connections, is unreachable, or accepts them and does not answer. This tries
 * the ways in a circle, from the one with this number. */
static struct muster_plan_entry *take_away(const struct aim *a, struct dependency d, uint64_t way,
                                           struct plan_period period)
{
    static const uint8_t ways[] = {MUSTER_FAULT_CRASH, MUSTER_FAULT_PARTITION, MUSTER_FAULT_STOP,
                                   MUSTER_FAULT_PAUSE};
    struct muster_plan_entry *e = NULL;
    for (size_t i = 0; i < sizeof ways && !e; i++)
        e = disturb(a, d, ways[(way + i) % sizeof ways], period);
    return e;
}

/* ---- a long outage ---- */

static muster_fault_set long_faults(const struct aim *a)
{
    return a->p->allowed & (TAKES_DOWN | FAULT(PAUSE) | FAULT(PARTITION) | FAULT(DISK_SLOW) |
                            FAULT(PARTITION_ONE_WAY) | FAULT(STORE_CRASH) | FAULT(DNS));
}

static bool suits_outage(const struct aim *a)
{
    const struct muster_baseline *b = a->f->baseline;
    return b->stretch_max > 0 && long_faults(a) != 0 &&
           (b->sends || b->uses_store || a->f->members > 1 || a->f->finding);
}

/* The first rounds outlast every timer twice. A later timer may repair what an earlier one has
 * broken, so most of the others end soon after one. */
static muster_dur draw_outage_length(const struct aim *a, uint32_t octaves, uint64_t round)
{
    muster_dur longest = LONG_OUTAGE;
    if (a->f->finding)
        longest = muster_time_max(longest, 4 * muster_stretch_of(a->f->finding->root).by);
    for (uint32_t i = 0; i < MUSTER_OCTAVES; i++) {
        if (octaves >> i & 1)
            longest = muster_time_max(longest, 2 * MUSTER_OCTAVE_LIMIT(i));
        if (MUSTER_OCTAVE_LIMIT(i) < a->span)
            octaves &= ~(1U << i);
    }
    if (round < LONGEST_ROUNDS || a->f->finding || one_in(a->r, 4))
        return longest;
    if (octaves == 0)
        return draw_length(a->r, muster_time_min(2 * a->span, longest), longest);
    const muster_dur limit = MUSTER_OCTAVE_LIMIT(draw_bit(a->r, octaves));
    return draw_length(a->r, limit, 2 * limit);
}

/* A lease or a session also expires when its holder is the one that is away. */
static void add_absent_client(const struct aim *a, struct dependency d, struct plan_period period)
{
    uint32_t node = may_hit(a, d.client) ? d.client : draw_index(a->f, a->r);
    if (plan_sends_load(a->f, node) && d.server != STORE && may_hit(a, d.server))
        node = d.server;
    const uint32_t fault =
        (a->p->allowed & FAULT(PAUSE)) ? MUSTER_FAULT_PAUSE : draw_bit(a->r, long_faults(a));
    if (plan_add_outage(a->p, a->f, fault, plan_has_roles(a->f) ? PLAN_LEADER : node, period, a->r))
        return;
    struct muster_plan_entry *e = plan_next_entry(a->p, a->f, fault, period, a->r);
    a->p->count += e && entry_hit(e, a->p, a->f, node, MUSTER_NOBODY, a->r);
}

static void add_long_outage(const struct aim *a, struct dependency d, uint64_t round)
{
    const muster_dur wanted = draw_outage_length(a, octaves_of(a, d), round);
    const muster_dur by = muster_time_min(wanted + muster_time_min(wanted, BACKOFF_TIME),
                                          a->f->baseline->stretch_max);
    const muster_dur length = by - muster_time_min(by / 2, BACKOFF_TIME);
    const struct plan_period period = {plan_stretch_start(a),
                                       length / MUSTER_SECOND * MUSTER_SECOND};
    if (period.length < a->span || !plan_is_worth_stretching(a->f, a->f->baseline->stretch_max))
        return;
    plan_stretch(a, period.from, by);
    const bool hits_client = round % 3 == 2 || (plan_has_roles(a->f) && a->f->finding);
    struct muster_plan_entry *e = hits_client ? NULL : take_away(a, d, round - round / 3, period);
    if (!e)
        add_absent_client(a, d, period);
    else if (round % 2 == 1 && d.is_busy && d.server != STORE) /* in the middle of a request */
        e->when = (struct muster_entry_trigger){.at = e->when.at,
                                                .until = e->when.at + (by - length) / 2,
                                                .event = MUSTER_EVENT_NET_RECEIVED,
                                                .of = (uint16_t)(d.server + 1),
                                                .port = d.port};
}

/* ---- bursts ---- */

struct burst {
    struct plan_scalar run;
    uint32_t node;
    muster_dur pause; /* that the workload would make after each of these requests */
};

/* A stated `concurrency` is a limit, which the load itself already reaches. Copies of a command
 * that works on files, without a server, may get in each other's way. False if there is no other
 * request. */
static bool draw_burst(const struct aim *a, struct burst *ret)
{
    const struct muster_scenario *s = a->f->scenario;
    const struct muster_workload *load = s->workload;
    const struct muster_doc *section = muster_doc_get(s->root, "workload");
    const struct muster_doc *commands = muster_doc_get(section, "commands");
    uint64_t total = 0;
    if (!load || muster_doc_get(section, "concurrency"))
        return false;
    for (uint32_t node = 0; node < a->f->members; node++) {
        if (!muster_member_set_has(a->f->baseline->talkers, node))
            continue;
        if (load->write && load->is_client[node] && draw_replaces(a->r, 1, &total))
            *ret = (struct burst){{MUSTER_EXTRA_WRITE}, node, load->pause_max};
        for (uint32_t i = 0; i < load->command_count; i++) {
            const struct muster_workload_command *c = &load->commands[i];
            const bool is_limited = muster_doc_get(muster_doc_child(commands, i), "concurrency");
            if (c->runs_on[node] && !is_limited && draw_replaces(a->r, 1, &total))
                *ret = (struct burst){plan_format(MUSTER_EXTRA_REQUEST "%u", (unsigned)i + 1), node,
                                      c->pause_max};
        }
    }
    return total > 0;
}

static bool suits_bursts(const struct aim *a)
{
    struct burst unused;
    return (a->f->bounds.kinds & FAULT(EXEC)) && draw_burst(a, &unused);
}

static void add_burst(const struct aim *a, const struct burst *b, muster_time at, uint32_t size)
{
    if (plan_spare(a->p, a->f) == 0)
        return;
    struct muster_plan_entry *e = &a->p->entry[a->p->count];
    *e = (struct muster_plan_entry){
        .fault = MUSTER_FAULT_EXEC, .when.at = at, .every = MUSTER_MICROSECOND, .count = size};
    a->p->count += ENTRY_SET(e, WORD("exec", a->f->names[b->node]), WORD("run", b->run.text),
                             FLAG("may_fail", true));
}

bool plan_has_burst(const struct muster_plan *p)
{
    for (uint32_t i = 0; i < p->count; i++)
        if (p->entry[i].fault == MUSTER_FAULT_EXEC && p->entry[i].count > 1)
            return true;
    return false;
}

/* The next few of a set of octaves, in a circle. */
static uint32_t choose_octaves(uint32_t all, uint64_t round)
{
    const uint32_t count = (uint32_t)__builtin_popcount(all);
    uint32_t chosen = 0;
    assert(count > 0);
    for (uint32_t i = 0; i < BURST_ROUNDS; i++) {
        uint32_t rest = all;
        for (uint64_t skip = (round * BURST_ROUNDS + i) % count; skip > 0; skip--)
            rest &= rest - 1;
        chosen |= 1U << __builtin_ctz(rest);
    }
    return chosen;
}

/* The first burst fills a pool. Each further one meets a server that hangs for a little longer than
 * a timeout, so requests give up in the queue and replies come late. A reset halfway makes them
 * give up while their new connections are being opened. */
static void add_bursts(const struct aim *a, struct dependency d, uint64_t round)
{
    struct burst burst = {0};
    if (a->f->baseline->fails_in_bursts || !draw_burst(a, &burst))
        return;
    const uint32_t size = round % 4 == 3 ? 2 * BURST_SIZE : BURST_SIZE;
    const uint32_t seen = octaves_of(a, d) & REQUEST_OCTAVES;
    const muster_dur most = plan_cheap_stretch(a->f);
    const muster_time start = plan_stretch_start(a);
    const muster_time end = muster_time_max(plan_end_of_load(a->p), start + most / 2);
    muster_time at = start + BURST_GAP;
    uint32_t requests = size;
    add_burst(a, &burst, start, size);
    for (uint32_t left = choose_octaves(seen ? seen : USUAL_OCTAVES, round); left;
         left &= left - 1) {
        const struct plan_period hang = {at, MUSTER_OCTAVE_LIMIT(__builtin_ctz(left))};
        if (at + hang.length > end)
            break;
        if (!disturb(a, d, MUSTER_FAULT_PAUSE, hang))
            (void)take_away(a, d, round, hang);
        add_burst(a, &burst, at + MUSTER_MILLISECOND, size);
        if (round % 3 != 2)
            (void)disturb(a, d, MUSTER_FAULT_RESET, (struct plan_period){at + hang.length / 2});
        requests += size;
        at += hang.length + BURST_GAP;
    }
    /* A queue gets as much time for these requests as the workload would have left it. */
    plan_stretch(a, start, muster_time_min(2 * (at - start) + requests * burst.pause, most));
}

/* ---- a second fault during the reconnection ---- */

static bool suits_reconnections(const struct aim *a)
{
    const struct dependency d = draw_dependency(a);
    return d.is_known && !plan_sends_load(a->f, d.client) && plan_cheap_stretch(a->f) > 0;
}

/* The server returns, and fails again while the client logs in, subscribes or repeats its requests.
 * The rounds cover those first exchanges evenly. A new process has others than one that reconnects,
 * so every other round restarts the client instead. */
static void add_reconnections(const struct aim *a, struct dependency d, uint64_t round)
{
    static const uint8_t seconds[] = {MUSTER_FAULT_RESET, MUSTER_FAULT_CRASH, MUSTER_FAULT_PAUSE};
    const muster_time start = plan_stretch_start(a);
    const muster_dur turn = (a->p->calm - start) / RECONNECTIONS;
    const muster_dur part = HANDSHAKE_TRIPS * plan_round_trip(a->f) / RECONNECTIONS;
    for (uint32_t i = 0; i < RECONNECTIONS; i++) {
        const struct plan_period away = {start + i * turn, draw_length(a->r, turn / 16, turn / 3)};
        const bool resets = (round + i) % 2 == 1;
        const struct dependency own = {d.client, d.client};
        const struct muster_plan_entry *cause = disturb(
            a, round % 2 == 1 && !resets ? own : d,
            resets ? MUSTER_FAULT_RESET : MUSTER_FAULT_CRASH, away);
        if (!cause)
            cause = take_away(a, d, round, away);
        if (!cause)
            continue;
        struct muster_plan_entry *e = disturb(a, d, seconds[round % sizeof seconds], away);
        if (!e)
            continue;
        const muster_dur offset = i * part + muster_random_below(a->r, part);
        e->when = (struct muster_entry_trigger){
            .at = cause->when.at + cause->lasts,
            .event = MUSTER_EVENT_NET_OPENED,
            .of = (uint16_t)(d.client + 1),
            .port = d.port,
            .then = offset / MUSTER_MICROSECOND * MUSTER_MICROSECOND};
    }
}

/* ---- a node misses the last writes ---- */

static struct muster_member_set find_servers(const struct aim *a)
{
    struct muster_member_set nodes = plan_members(a->f);
    for (uint32_t node = 0; node < a->f->members; node++)
        if (plan_sends_load(a->f, node))
            muster_member_set_remove(&nodes, node);
    return nodes;
}

static bool suits_missed_writes(const struct aim *a)
{
    const struct muster_scenario *s = a->f->scenario;
    return s->final_count > 0 && s->workload && a->p->stretch.by == 0 &&
           (s->workload->write || s->workload->command_count > 0) &&
           muster_member_set_count(find_servers(a)) > 1;
}

/* The node is away when the load ends, so only its own catching up can repair it. */
static void miss_writes(const struct aim *a, uint32_t node)
{
    const muster_time start = plan_stretch_start(a);
    const struct plan_period away = {start, plan_end_of_load(a->p) - start};
    const uint32_t fault =
        draw_bit(a->r, plan_outages(a->p, a->f, node) & (FAULT(CRASH) | FAULT(PARTITION)));
    const struct muster_plan_entry *e = plan_add_outage(a->p, a->f, fault, node, away, a->r);
    if (e && start > a->f->scenario->workload->from)
        a->p->load_until = start + muster_time_min(e->lasts, away.length) / 2;
}

static void add_missed_writes(const struct aim *a, struct dependency, uint64_t round)
{
    const struct muster_member_set nodes = find_servers(a);
    miss_writes(a, muster_member_set_at(nodes, (uint32_t)(round % muster_member_set_count(nodes))));
}

/* ---- columns ---- */

bool column_can_cut(const struct aim *a, const struct muster_matrix_row *row)
{
    return can_cut(a, dependency_of(row));
}

struct muster_plan_entry *column_cut_link(const struct aim *a, const struct muster_matrix_row *row,
                                          uint32_t fault, struct plan_period period)
{
    return disturb(a, dependency_of(row), fault, period);
}

static const char *check_stretch(const struct aim *a, bool suits)
{
    if (suits && plan_sets(a->f, "length"))
        return "remove `fuzz.length`";
    if (suits && plan_excludes_long_outages(a->f))
        return "remove long_outage from `fuzz.without`";
    if (suits && a->f->scenario->recovery == MUSTER_RECOVERY_WAIVED)
        return "remove `recovery: false`";
    return column_if(suits && plan_is_worth_stretching(a->f, a->f->baseline->stretch_max));
}

const char *check_reconnection(const struct aim *a, const struct muster_matrix_row *row)
{
    const char *obstacle = check_stretch(
        a, !row->is_load && row->has_connection && may_hit_link(a, dependency_of(row)));
    return obstacle ? obstacle : column_if(plan_cheap_stretch(a->f) > 0);
}

void add_reconnection(const struct cell_turn *c)
{
    add_reconnections(c->a, dependency_of(c->row), 0);
}

const char *check_burst(const struct aim *a, const struct muster_matrix_row *row)
{
    struct burst unused;
    const struct muster_doc *load = muster_doc_get(a->f->scenario->root, "workload");
    if (row->is_secondary)
        return COLUMN_UNSUITED;
    if (muster_doc_get(load, "concurrency") && !muster_doc_get(load, "model"))
        return "remove `workload.concurrency`";
    return column_if(draw_burst(a, &unused));
}

void add_burst_cell(const struct cell_turn *c)
{
    add_bursts(c->a, dependency_of(c->row), 0);
}

static const char *check_long_absence(const struct aim *a, const struct muster_matrix_row *row)
{
    return check_stretch(a, !(row->is_load && row->is_secondary));
}

const char *check_long_outage(const struct aim *a, const struct muster_matrix_row *row)
{
    const char *obstacle = check_long_absence(a, row);
    return obstacle || may_hit(a, row->peer) ? obstacle : "add the server to `fuzz.nodes`";
}

const char *check_long_partition(const struct aim *a, const struct muster_matrix_row *row)
{
    return column_can_cut(a, row) ? check_long_absence(a, row) : COLUMN_UNSUITED;
}

/* Programs without any link may still share a lease, in a file. */
const char *check_long_pause(const struct aim *a, const struct muster_matrix_row *row)
{
    const struct muster_matrix *m = a->f->matrix;
    bool has_links = false, calls = false;
    if (row->is_load || row->node == STORE)
        return COLUMN_UNSUITED;
    for (const struct muster_matrix_row *link = m->row; link < m->row + m->row_count; link++) {
        has_links |= link->kind == MUSTER_ROW_LINK;
        calls |= link->kind == MUSTER_ROW_LINK && !link->is_load &&
                 muster_member_set_has(plan_kind_of(a->f, row->node), link->node);
    }
    return check_stretch(a, has_links ? calls : a->f->members > 1);
}

void add_long_outage_cell(const struct cell_turn *c)
{
    add_long_outage(c->a, dependency_of(c->row), c->column->fault == MUSTER_FAULT_PARTITION);
}

void add_long_pause(const struct cell_turn *c)
{
    add_long_outage(c->a, (struct dependency){c->row->node, c->row->node}, LONGEST_ROUNDS - 1);
}

const char *check_missed_writes(const struct aim *a, const struct muster_matrix_row *row)
{
    return column_if(row->node != STORE && suits_missed_writes(a) &&
                     muster_member_set_has(find_servers(a), row->node));
}

void add_missed_writes_cell(const struct cell_turn *c)
{
    miss_writes(c->a, draw_among(plan_replicas(c->a->f, c->row->node), c->a->r));
}

/* ---- patterns ---- */

static bool suits(const struct muster_strategy_turn *t, bool (*test)(const struct aim *a))
{
    struct muster_random r = {0};
    const struct aim a = aim_of(t->frame->base, t->frame, t->guide, &r);
    return test(&a);
}

static bool generate(const struct muster_strategy_turn *t, uint64_t round,
                     void (*add)(const struct aim *a, struct dependency d, uint64_t round))
{
    struct muster_random r = plan_begin(t->plan, t->frame, t->seed);
    const struct aim a = aim_of(t->plan, t->frame, t->guide, &r);
    add(&a, draw_dependency(&a), round);
    return t->plan->count > 0;
}

/* The matrix has the first round, but not in the search around a finding. */
static uint64_t round_of(const struct muster_strategy_turn *t, uint64_t of_matrix)
{
    return t->step + (t->frame->finding ? 0 : of_matrix);
}

bool plan_suits_long_outage(const struct muster_strategy_turn *t)
{
    return suits(t, suits_outage);
}

bool plan_suits_bursts(const struct muster_strategy_turn *t)
{
    return suits(t, suits_bursts);
}

bool plan_suits_reconnections(const struct muster_strategy_turn *t)
{
    return suits(t, suits_reconnections);
}

bool plan_suits_missed_writes(const struct muster_strategy_turn *t)
{
    return suits(t, suits_missed_writes);
}

bool pattern_long_outage(const struct muster_strategy_turn *t)
{
    return generate(t, round_of(t, LONGEST_ROUNDS), add_long_outage);
}

bool pattern_burst(const struct muster_strategy_turn *t)
{
    return generate(t, round_of(t, 1), add_bursts);
}

bool pattern_reconnection(const struct muster_strategy_turn *t)
{
    return generate(t, round_of(t, 1), add_reconnections);
}

bool pattern_missed_writes(const struct muster_strategy_turn *t)
{
    return generate(t, t->step, add_missed_writes);
}
