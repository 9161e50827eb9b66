/* SPDX-License-Identifier: Apache-2.0 */
/* A node driven through its entry point: the scripted surroundings. */
#include "tests/lib/scripted_node.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const char *const names[] = {"n1", "n2", "n3", "n4", "n5", "n6", "n7", "n8"};

struct scripted_node *node_open(const struct node_options *options)
{
    struct scripted_node *n = calloc(1, sizeof *n);
    assert(n);
    muster_config_defaults(&n->config);
    muster_config_finish(&n->config);
    n->config.authority = MUSTER_AUTHORITY_VOTERS;
    n->config.hold_history = false; /* what a test of it switches on */
    n->place.index = options->index;
    n->place.count = options->members ? options->members : 3;
    n->place.voters = options->voters ? options->voters : n->place.count;
    assert(n->place.count <= sizeof names / sizeof names[0]);
    n->electorate = MUSTER_VOTER_STATE_HASH_START;
    for (uint32_t i = 0; i < n->place.count; i++) {
        n->names[i] = names[i];
        n->peer[i] = (struct node_peer){.up = true, .votes = options->peers_vote, .state = 'A'};
        n->peer[i].circuit = MUSTER_CIRCUIT_CLOSED;
        n->peer[i].mode = MUSTER_MODE_PRIMARY;
        if (i < n->place.voters)
            n->electorate = muster_voter_state_hash(n->electorate, names[i], strlen(names[i]) + 1);
    }
    n->place.names = n->names;
    n->now = NODE_START;
    n->seed = 42;
    n->scripts_known = true;
    n->health = "system=HEALTHY failed=0 circuit=CLOSED failures_1h=0";
    return n;
}

void node_close(struct scripted_node *n)
{
    free(n->memory);
    free(n);
}

void node_start(struct scripted_node *n, bool bootstrap)
{
    size_t size = (muster_node_size(&n->config, &n->place, &n->parts) + 15) / 16 * 16;
    free(n->memory);
    n->memory = aligned_alloc(16, size);
    assert(n->memory);
    memset(n->memory, 0, size);
    memset(n->pending, 0, sizeof n->pending);
    n->node = n->memory;
    muster_node_init(n->node, &n->config, &n->place, &n->parts);
    struct muster_input in = {.kind = MUSTER_IN_START};
    in.start.incarnation_high = NODE_HIGH;
    in.start.incarnation_low = NODE_LOW;
    in.start.seed = n->seed;
    in.start.flags = bootstrap ? MUSTER_START_BOOTSTRAP : 0;
    in.data = n->boot ? muster_text_bytes(n->boot) : (struct muster_bytes){NULL, 0};
    node_input(n, &in);
}

/* ---- what the store holds ---- */

static void make_peer_record(struct scripted_node *n, uint32_t i, char text[MUSTER_RECORD_MAX])
{
    struct node_peer *p = &n->peer[i];
    struct muster_leader_record leader;
    bool held = muster_leader_record_parse(&leader, muster_text_bytes(n->leader)) == 0;
    if (p->votes && held && !leader.released && leader.pair.epoch >= p->promise.epoch) {
        p->promise = leader.pair;
        p->echo = leader.counter;
    }
    struct muster_member_record member = {.ledger = {0, 0}};
    if (p->votes && !p->deaf &&
        muster_member_record_parse(&member, muster_text_bytes(n->own)) == 0 &&
        muster_pause_is_newer(member.pause, p->pause))
        p->pause = member.pause;
    if (p->votes && !p->deaf && n->own_ledger[0] &&
        muster_ledger_is_newer(member.ledger, p->ledger)) {
        p->ledger = member.ledger;
        snprintf(p->ledger_text, sizeof p->ledger_text, "%s", n->own_ledger);
    }
    if (p->known < p->promise.epoch)
        p->known = p->promise.epoch;
    struct muster_member_record r = {
        .state = (enum muster_member_state)p->state,
        .identity = p->identity,
        .incarnation = {100 + i, 1 + p->restarts},
        .sequence = (p->still ? 7 : n->now / n->config.heartbeat_every) |
                    (p->has_orders ? MUSTER_SEQUENCE_HAS_ORDERS : 0),
        .electorate = n->electorate + p->electorate_off,
        .promise = p->promise,
        .echo = p->echo,
        .known = p->known,
        .circuit = p->circuit,
        .mode = p->mode,
        .score = p->score,
        .failed = p->failed,
        .pause = p->pause,
        .ledger = p->ledger,
        .generation = muster_electorate_generation(&n->place),
        .settled = p->settled,
    };
    struct muster_text t = muster_text_in(text, MUSTER_RECORD_MAX);
    muster_member_record_write(&r, &t);
}

void node_foreign_leader(struct scripted_node *n, uint64_t epoch, uint64_t attempt,
                         uint64_t counter)
{
    struct muster_leader_record r = {.pair = {epoch, attempt}, .counter = counter, .id = "n2"};
    r.incarnation = (struct muster_incarnation){101, 1};
    struct muster_text t = muster_text_in(n->leader, sizeof n->leader);
    muster_leader_record_write(&r, &t);
}

static void put(struct muster_flat_writer *w, const char *text)
{
    if (text[0])
        muster_flat_text(w, MUSTER_FLAT_BULK, text);
    else
        muster_flat_nil(w);
}

static void put_settings(const struct scripted_node *n, uint32_t i, struct muster_flat_writer *w)
{
    char room[MUSTER_SETTINGS_MAX];
    struct muster_text t = muster_text_in(room, sizeof room);
    const struct muster_member_settings s = {
        .incarnation = {100 + i, 1 + n->peer[i].restarts},
        .lease_ttl = n->config.lease_ttl,
        .longest = n->config.lease_ttl,
        .trusts_store = muster_config_trusts_store(&n->config),
        .hold_history = n->config.hold_history,
        .uses = MUSTER_USES_STATED | (n->config.duty.has_program ? MUSTER_USES_WHILE_LEADING : 0U)};
    if (n->settings_of)
        muster_text_add(&t, n->settings_of(n, i));
    else if (i != n->place.index && n->peer[i].up)
        muster_member_settings_write(&s, &n->place, &t);
    put(w, room);
}

static void read_all(struct scripted_node *n, struct muster_flat_writer *w)
{
    muster_flat_array(w, 3 + n->place.count);
    put(w, n->leader);
    put(w, n->epoch);
    put(w, n->decision);
    for (uint32_t i = 0; i < n->place.count; i++) {
        char text[MUSTER_RECORD_MAX] = "";
        if (i == n->place.index)
            snprintf(text, sizeof text, "%s", n->own);
        else if (n->peer[i].up)
            make_peer_record(n, i, text);
        put(w, text);
    }
}

/* ---- the origin's wire ---- */

static void read_votes(struct scripted_node *n, uint32_t votes, struct muster_flat_writer *w)
{
    muster_flat_array(w, 2 + votes);
    put(w, n->lock);
    put(w, n->attempt);
    for (uint32_t i = 0; i < votes; i++) {
        const struct node_peer *p = &n->peer[i];
        char text[NODE_TEXT_MAX] = "";
        struct muster_self self = {(enum muster_circuit_state)p->circuit,
                                   (enum muster_fallback_mode)p->mode, MUSTER_PPM, 0};
        struct muster_text t = muster_text_in(text, sizeof text);
        if (i == n->place.index)
            muster_text_add(&t, n->own_vote);
        else if (p->up && n->vote)
            muster_text_add(&t, n->vote);
        else if (p->up)
            muster_astra_vote_write(
                &self, n->vote_later + (p->still ? 7 : n->now / n->config.heartbeat_every), &t);
        put(w, text);
    }
}

static void tell_time(struct scripted_node *n, struct muster_flat_writer *w)
{
    char time[24];
    muster_flat_array(w, 2);
    snprintf(time, sizeof time, "%llu", (unsigned long long)(n->store_time / 1000000));
    put(w, time);
    snprintf(time, sizeof time, "%llu", (unsigned long long)(n->store_time % 1000000));
    put(w, time);
}

static void run_lock(struct scripted_node *n, char argv[10][NODE_TEXT_MAX],
                     struct muster_flat_writer *w)
{
    bool own = strcmp(n->lock, argv[5]) == 0 && strcmp(n->attempt, argv[6]) == 0 && !n->expires;
    if (strcmp(argv[1], muster_astra_script_text(MUSTER_ASTRA_TAKE)) == 0) {
        if (n->lock[0] && !own) {
            put(w, n->lock);
            return;
        }
        snprintf(n->lock, sizeof n->lock, "%.31s", argv[5]);
        snprintf(n->attempt, sizeof n->attempt, "%.55s", argv[8]);
        tell_time(n, w);
        return;
    }
    if (own && strcmp(argv[1], muster_astra_script_text(MUSTER_ASTRA_RELEASE)) == 0) {
        snprintf(n->lock, sizeof n->lock, "%.31s", argv[8]);
        snprintf(n->attempt, sizeof n->attempt, "%s", argv[8][0] ? MUSTER_ASTRA_HANDED : "");
    }
    muster_flat_integer(w, own);
}

static void acquire(struct scripted_node *n, char argv[10][NODE_TEXT_MAX])
{
    struct muster_leader_record r;
    bool stands = muster_leader_record_parse(&r, muster_text_bytes(n->leader)) == 0;
    if (stands && !r.released && strcmp(n->leader, argv[9]) != 0) /* unless known to be dead */
        return;
    stands = stands && r.released;
    uint64_t epoch = strtoull(n->epoch, NULL, 10), floor = strtoull(argv[5], NULL, 10);
    epoch = (epoch > floor ? epoch : floor) + 1;
    snprintf(n->epoch, sizeof n->epoch, "%llu", (unsigned long long)epoch);
    snprintf(n->leader, sizeof n->leader, "H %llu %.16s 0 %.64s %llu %llx",
             (unsigned long long)epoch, argv[6], argv[7],
             (unsigned long long)(stands ? r.pair.epoch : 0),
             (unsigned long long)(stands ? r.pair.attempt : 0));
}

/* MGET of voters' ledgers. */
static void read_ledgers(struct scripted_node *n, const struct node_pending *p,
                         struct muster_flat_writer *w)
{
    muster_flat_array(w, p->argc - 1);
    for (uint32_t k = 1; k < p->argc; k++)
        for (uint32_t i = 0; i < n->place.count; i++)
            if (strcmp(strrchr(p->argv[k], ':') + 1, names[i]) == 0)
                put(w, i == n->place.index ? n->own_ledger : n->peer[i].ledger_text);
}

/* MGET of the members' orders. A peer has stored those of the node, and answers its question. */
static void read_orders(struct scripted_node *n, struct muster_flat_writer *w)
{
    const char *own = n->place.index < 3 ? n->phase[n->place.index] : "";
    const char *question = strrchr(own, ' ');
    muster_flat_array(w, n->place.count);
    for (uint32_t i = 0; i < n->place.count; i++) {
        struct node_peer *p = &n->peer[i];
        if (p->up && p->votes && !p->deaf && question && strcmp(question, " 0") != 0)
            snprintf(p->orders, sizeof p->orders, "%.*s 1 0%s", (int)(question - own - 2), own,
                     question);
        put(w, i < 3 && (n->phase[i][0] || i == n->place.index) ? n->phase[i] : p->orders);
    }
}

/* Execute a command and write its reply. */
static void execute(struct scripted_node *n, struct node_pending *p, struct muster_flat_writer *w)
{
    char(*argv)[NODE_TEXT_MAX] = p->argv;
    if (strcmp(argv[0], "MGET") == 0 && strncmp(argv[1], "astra:", 6) == 0) {
        read_votes(n, p->argc - 3, w);
    } else if (strcmp(argv[0], "EVAL") == 0 && strncmp(argv[3], "astra:", 6) == 0) {
        run_lock(n, argv, w);
    } else if (strcmp(argv[0], "MGET") == 0 && strstr(argv[1], ":ledger:")) {
        read_ledgers(n, p, w);
    } else if (strcmp(argv[0], "MGET") == 0 && strstr(argv[1], ":settings:")) {
        muster_flat_array(w, p->argc - 1);
        for (uint32_t i = 0; i + 1 < p->argc; i++)
            put_settings(n, i, w);
    } else if (strcmp(argv[0], "MGET") == 0 && strstr(argv[1], ":phase:")) {
        read_orders(n, w);
    } else if (strcmp(argv[0], "TIME") == 0) {
        tell_time(n, w);
    } else if (strcmp(argv[0], "MGET") == 0) {
        read_all(n, w);
    } else if (strcmp(argv[0], "EVALSHA") == 0 && !n->scripts_known) {
        muster_flat_text(w, MUSTER_FLAT_ERROR, "NOSCRIPT No matching script.");
    } else if (strcmp(argv[0], "EVAL") == 0 && strstr(argv[3], ":ledger:")) {
        snprintf(n->own_ledger, sizeof n->own_ledger, "%s", argv[4]);
        muster_flat_text(w, MUSTER_FLAT_STATUS, "OK");
    } else if (strncmp(argv[0], "EVAL", 4) == 0) {
        n->scripts_known = true;
        if (p->argc == 9 && (!n->leader[0] || strcmp(n->leader, argv[5]) == 0)) /* RESTORE */
            snprintf(n->leader, sizeof n->leader, "%.200s", argv[6]);
        else if (p->argc > 9)
            acquire(n, argv);
        else if (strcmp(n->leader, argv[4]) == 0)
            snprintf(n->leader, sizeof n->leader, "%.200s", argv[5]);
        put(w, n->leader);
    } else if (strcmp(argv[0], "SET") == 0) {
        if (strstr(argv[1], ":vote:"))
            snprintf(n->own_vote, sizeof n->own_vote, "%s", argv[2]);
        else if (strstr(argv[1], ":node:"))
            snprintf(n->own, sizeof n->own, "%.200s", argv[2]);
        else if (strstr(argv[1], ":ledger:"))
            snprintf(n->own_ledger, sizeof n->own_ledger, "%s", argv[2]);
        else if (strstr(argv[1], ":phase:") && n->place.index < 3)
            snprintf(n->phase[n->place.index], NODE_TEXT_MAX, "%s", argv[2]);
        else if (strstr(argv[1], ":decision"))
            snprintf(n->decision, sizeof n->decision, "%.200s", argv[2]);
        muster_flat_text(w, MUSTER_FLAT_STATUS, "OK");
    } else if (strcmp(argv[0], "HGETALL") == 0) {
        muster_flat_array(w, 0);
    } else {
        muster_flat_integer(w, 1);
    }
}

/* ---- log ---- */

static void words_of(const struct muster_effect *e, struct node_pending *p, char *text)
{
    struct muster_flat_value v;
    size_t used = 0;
    text[0] = 0;
    struct muster_flat_reader r = muster_flat_reader_of(e->data);
    if (muster_flat_next(&r, &v) != 0)
        return;
    while (muster_flat_next(&r, &v) == 0) {
        int size = (int)v.bytes.size;
        const char *at = (const char *)v.bytes.at;
        if (p && p->argc < 10)
            snprintf(p->argv[p->argc++], NODE_TEXT_MAX, "%.*s", size, at);
        int length =
            snprintf(text + used, NODE_TEXT_MAX - used, "%s%.*s", used ? " " : "", size, at);
        used += (size_t)length;
        if (used >= NODE_TEXT_MAX)
            return;
    }
}

static bool is_awaited(const struct muster_effect *e)
{
    return e->kind == MUSTER_OUT_REQUEST || e->kind == MUSTER_OUT_DISK || node_is_seal(e);
}

static void write_file(uint8_t *file, size_t room, uint32_t *size, const struct muster_effect *e)
{
    const size_t end = e->disk.offset + e->data.size;
    assert(end <= room);
    memcpy(file + e->disk.offset, e->data.at, e->data.size);
    *size = end > *size ? (uint32_t)end : *size;
}

static void await(struct scripted_node *n, const struct muster_effect *e, char *text)
{
    struct node_pending *p = n->pending;
    while (p < n->pending + NODE_PENDING && p->used)
        p++;
    assert(p < n->pending + NODE_PENDING);
    memset(p, 0, sizeof *p);
    p->used = true;
    p->effect = *e;
    bool ledger = e->kind == MUSTER_OUT_DISK && e->disk.file == MUSTER_LEDGER_FILE;
    bool history = e->kind == MUSTER_OUT_DISK && e->disk.file != MUSTER_VOTER_STATE_FILE && !ledger;
    uint64_t kind = e->tag & 0xff;
    assert(history || node_is_seal(e) || (kind > 0 && kind < NODE_KINDS));
    p->answer = node_is_seal(e) ? n->seals : history ? NODE_NORMAL : n->answer[kind];
    if (history && e->disk.operation == MUSTER_DISK_SYNC)
        p->answer = n->history_sync;
    if (kind == MUSTER_TAG_LOCAL_LEDGER && e->kind == MUSTER_OUT_DISK)
        p->answer = n->local_ledger_read;
    if (kind == MUSTER_TAG_ORDERS && e->kind == MUSTER_OUT_DISK)
        p->answer = n->orders_read;
    if (kind == MUSTER_TAG_ORDERS + 2 && e->kind == MUSTER_OUT_DISK)
        p->answer = n->orders_sync;
    const bool writes = e->kind == MUSTER_OUT_DISK && e->disk.operation == MUSTER_DISK_WRITE;
    if (writes && e->disk.file == MUSTER_LOCAL_LEDGER_FILE)
        write_file(n->local_ledger, sizeof n->local_ledger, &n->local_ledger_size, e);
    if (writes && e->disk.file == MUSTER_ORDERS_FILE)
        write_file(n->orders, sizeof n->orders, &n->orders_size, e);
    if (node_is_seal(e) ||
        (e->kind == MUSTER_OUT_REQUEST && e->request.endpoint == MUSTER_ENDPOINT_STORE))
        words_of(e, p, text);
    p->due = n->now + NODE_ROUND_TRIP;
    bool lost = p->answer == NODE_LOSE || p->answer == NODE_LOSE_REPLY;
    if (lost && e->kind == MUSTER_OUT_REQUEST)
        p->due = n->now + n->config.request_timeout;
    if (p->answer == NODE_HANG ||
        (!history && !node_is_seal(e) && kind == MUSTER_ASK_SUBSCRIBE && !p->answer))
        p->due = MUSTER_NEVER;
    if (writes && !history && p->answer == NODE_NORMAL && ledger)
        write_file(n->ledger, sizeof n->ledger, &n->ledger_size, e);
    else if (writes && !history && p->answer == NODE_NORMAL)
        write_file(n->disk, sizeof n->disk, &n->disk_size, e);
}

static void take_effects(struct scripted_node *n)
{
    for (uint32_t i = 0; i < n->out.count; i++) {
        const struct muster_effect *e = &n->out.at[i];
        assert(n->logged < NODE_LOG_MAX);
        struct node_entry *entry = &n->log[n->logged++];
        entry->at = n->now;
        entry->effect = *e;
        entry->effect.data = (struct muster_bytes){NULL, 0};
        entry->text[0] = 0;
        if (is_awaited(e))
            await(n, e, entry->text);
        else if (e->kind == MUSTER_OUT_NOTE)
            snprintf(entry->text, NODE_TEXT_MAX, "%.*s", (int)e->data.size,
                     e->data.at ? (const char *)e->data.at : "");
        else if (e->kind == MUSTER_OUT_ACTION)
            words_of(e, NULL, entry->text);
    }
}

/* ---- inputs ---- */

void node_input(struct scripted_node *n, struct muster_input *in)
{
    in->now = n->now;
    n->out.count = n->out.used = 0;
    muster_node_handle(n->node, in, &n->out);
    take_effects(n);
}

void node_timer(struct scripted_node *n)
{
    struct muster_input in = {.kind = MUSTER_IN_TIMER};
    node_input(n, &in);
    n->spins += muster_node_deadline(n->node) <= n->now;
}

void node_command(struct scripted_node *n, uint64_t verb, const char *text)
{
    struct muster_input in = {.kind = MUSTER_IN_COMMAND, .data = muster_text_bytes(text)};
    in.command.verb = verb;
    node_input(n, &in);
}

void node_push(struct scripted_node *n, const char *payload)
{
    uint8_t room[256];
    struct muster_flat_writer w = muster_flat_writer_in(room, sizeof room);
    muster_flat_array(&w, 3);
    put(&w, "message");
    put(&w, "{muster:muster}:state");
    put(&w, payload);
    struct muster_input in = {.kind = MUSTER_IN_PUSH, .data = muster_flat_written(&w)};
    node_input(n, &in);
}

void node_end_action(struct scripted_node *n, uint64_t tag, uint64_t attempt, uint64_t result,
                     uint64_t epoch)
{
    struct muster_input in = {.kind = MUSTER_IN_ACTION, .tag = tag};
    in.action.result = result;
    in.action.attempt = attempt;
    in.action.epoch = epoch;
    node_input(n, &in);
}

static void answer_disk(struct scripted_node *n, const struct node_pending *p)
{
    struct muster_input in = {.kind = MUSTER_IN_DISK, .tag = p->effect.tag};
    in.disk.operation = p->effect.disk.operation;
    in.disk.file = p->effect.disk.file;
    if (p->answer == NODE_REFUSE)
        in.status = MUSTER_STATUS_NOSPACE;
    else if (p->answer != NODE_NORMAL)
        in.status = MUSTER_STATUS_IOERROR;
    else if (p->effect.disk.operation == MUSTER_DISK_READ &&
             in.disk.file == MUSTER_VOTER_STATE_FILE)
        in.data = (struct muster_bytes){n->disk, n->disk_size};
    else if (p->effect.disk.operation == MUSTER_DISK_READ && in.disk.file == MUSTER_LEDGER_FILE)
        in.data = (struct muster_bytes){n->ledger, n->ledger_size};
    else if (p->effect.disk.operation == MUSTER_DISK_READ &&
             in.disk.file == MUSTER_LOCAL_LEDGER_FILE)
        in.data = (struct muster_bytes){n->local_ledger, n->local_ledger_size};
    else if (p->effect.disk.operation == MUSTER_DISK_READ && in.disk.file == MUSTER_ORDERS_FILE)
        in.data = (struct muster_bytes){n->orders, n->orders_size};
    node_input(n, &in);
}

static void answer_seal(struct scripted_node *n, const struct node_pending *p)
{
    bool knows_higher = p->answer == NODE_RAW;
    uint64_t result = p->answer == NODE_NORMAL ? MUSTER_RESULT_SUCCESS
                      : knows_higher           ? MUSTER_RESULT_FENCED
                                               : MUSTER_RESULT_FAILED;
    node_end_action(n, p->effect.tag, 0, result, knows_higher ? n->seal_epoch : 0);
}

static void answer(struct scripted_node *n, struct node_pending *pending)
{
    static struct node_pending copy;
    static uint8_t room[8192];
    copy = *pending;
    pending->used = false;
    if (copy.effect.kind == MUSTER_OUT_DISK) {
        answer_disk(n, &copy);
        return;
    }
    if (copy.effect.kind == MUSTER_OUT_ACTION) {
        answer_seal(n, &copy);
        return;
    }
    struct muster_input in = {.kind = MUSTER_IN_REPLY, .tag = copy.effect.tag};
    in.reply.endpoint = copy.effect.request.endpoint;
    struct muster_flat_writer w = muster_flat_writer_in(room, sizeof room);
    if (copy.answer == NODE_ERROR)
        muster_flat_text(&w, MUSTER_FLAT_ERROR, n->error);
    else if (in.reply.endpoint == MUSTER_ENDPOINT_HEALTH)
        muster_flat_text(&w, MUSTER_FLAT_BULK, n->health);
    else if (copy.answer == NODE_NORMAL || copy.answer == NODE_LOSE_REPLY)
        execute(n, &copy, &w);
    in.data = copy.answer == NODE_RAW ? n->raw : muster_flat_written(&w);
    if (copy.answer == NODE_REFUSE)
        in.status = MUSTER_STATUS_REFUSED;
    else if (copy.answer == NODE_LOSE || copy.answer == NODE_LOSE_REPLY)
        in.status = MUSTER_STATUS_UNKNOWN;
    if (in.status != MUSTER_STATUS_OK)
        in.data = (struct muster_bytes){NULL, 0};
    node_input(n, &in);
}

void node_release(struct scripted_node *n, uint64_t kind, enum node_answer how)
{
    for (uint32_t i = 0; i < NODE_PENDING; i++) {
        struct node_pending *p = &n->pending[i];
        if (p->used && (p->effect.tag & 0xff) == kind) {
            p->answer = how;
            answer(n, p);
            return;
        }
    }
    assert(!"such a request is under way");
}

/* ---- time ---- */

static struct node_pending *next_due(struct scripted_node *n)
{
    struct node_pending *first = NULL;
    for (uint32_t i = 0; i < NODE_PENDING; i++) {
        struct node_pending *p = &n->pending[i];
        bool sooner = !first || p->due < first->due ||
                      (p->due == first->due && p->effect.tag < first->effect.tag);
        if (p->used && p->due != MUSTER_NEVER && sooner)
            first = p;
    }
    return first;
}

void node_run(struct scripted_node *n, muster_time until)
{
    for (uint32_t turns = 0; turns < 20000; turns++) {
        struct node_pending *p = next_due(n);
        muster_time due = p ? p->due : MUSTER_NEVER;
        muster_time deadline = muster_node_deadline(n->node);
        bool spun = deadline <= n->now && turns > 0 && n->spins > 0;
        if (spun && due != MUSTER_NEVER)
            deadline = due + 1; /* counted already; go on */
        muster_time next = muster_time_min(due, deadline);
        if (next > until || (spun && due == MUSTER_NEVER))
            break;
        n->now = muster_time_max(n->now, next);
        if (p && due <= deadline)
            answer(n, p);
        else
            node_timer(n);
    }
    n->now = muster_time_max(n->now, until);
}
