/* SPDX-License-Identifier: Apache-2.0 */
/* Debian's libraft 0.15 in the simulator, as it is installed: this file is its `struct raft_io`.
 * The members are fixed, and take no snapshots. docs/how-to/c-libraries.md walks through it. */
#include "examples/libraft/replicated_register.h"
#include "wrap/raft_properties.h"

#include <limits.h>
#include <raft.h>
#include <string.h>

struct member {
    struct raft raft; /* first, for register_serve */
    struct raft_io io;
    struct raft_fsm fsm;
    raft_io_recv_cb receive;
    raft_io_tick_cb tick;
    raft_term term;  /* the last one written */
    raft_index last; /* the last entry written */
    size_t end;      /* of the journal */
    struct replicated_register state;
    struct muster_raft_observer observer;
};

/* ---- memory ---- */

/* clang-format off */
static void *heap_malloc(void *h, size_t n) { return muster_wrap_malloc(n); }
static void *heap_calloc(void *h, size_t k, size_t n) { return muster_wrap_calloc(k, n); }
static void *heap_realloc(void *h, void *p, size_t n) { return muster_wrap_realloc(p, n); }
static void heap_free(void *h, void *p) { muster_wrap_free(p); }
/* clang-format on */

/* Every command is a number. Entry 1 is the list of members, which each member makes itself. */
static uint64_t command_of(const struct raft_entry *e)
{
    return e->type == RAFT_COMMAND ? *(const uint64_t *)e->buf.base : 0;
}

/* Entries that the library gets at once share one allocation, their batch. */
static struct raft_entry entry_of(uint64_t term, uint64_t *command, void *batch)
{
    return (struct raft_entry){term, RAFT_COMMAND, {command, sizeof *command}, batch};
}

/* ---- the disk: a journal in file 0 ---- */

/* Index 0: a term and a vote. Else an entry, which replaces all from its index on. */
struct record {
    uint64_t index, term, value;
    uint64_t whole; /* UINT64_MAX; a power cut may leave only the beginning of a record */
};

static void write_record(struct member *m, uint64_t index, uint64_t term, uint64_t value)
{
    const struct record record = {index, term, value, UINT64_MAX};
    muster_wrap_write(0, m->end, &record, sizeof record);
    m->end += sizeof record;
}

static struct raft_entry first_entry(void)
{
    struct raft_entry entry = {.term = 1, .type = RAFT_CHANGE};
    struct raft_configuration members = {0};
    for (uint32_t i = 0; i < muster_wrap_place()->count; i++)
        raft_configuration_add(&members, i + 1, muster_wrap_place()->names[i], RAFT_VOTER);
    raft_configuration_encode(&members, &entry.buf);
    raft_configuration_close(&members);
    return entry;
}

static int io_load(struct raft_io *io, raft_term *term, raft_id *vote,
                   struct raft_snapshot **snapshot, raft_index *start, struct raft_entry **entries,
                   size_t *count)
{
    struct member *m = io->impl;
    const struct record *r = (const void *)muster_wrap_file(0).at;
    const size_t records = muster_wrap_file(0).size / sizeof *r;
    *entries = raft_calloc(records + 1, sizeof **entries);
    (*entries)[0] = first_entry();
    *snapshot = NULL, *vote = 0, *start = m->term = m->last = 1;
    for (size_t i = 0; i < records && r[i].whole == UINT64_MAX; i++, m->end += sizeof *r) {
        if (r[i].index == 0) {
            m->term = r[i].term, *vote = r[i].value;
            continue;
        }
        uint64_t *command = memcpy(raft_malloc(sizeof *command), &r[i].value, sizeof *command);
        while (m->last >= r[i].index)
            raft_free((*entries)[--m->last].buf.base);
        (*entries)[m->last++] = entry_of(r[i].term, command, NULL);
    }
    *term = m->term, *count = m->last;
    muster_wrap_sync(0); /* what was read may be in the page cache only */
    return 0;
}

/* The library demands that this is durable when it returns. */
static int io_set_vote(struct raft_io *io, raft_id vote)
{
    write_record(io->impl, 0, ((struct member *)io->impl)->term, vote);
    if (muster_wrap_setting("sync_votes"))
        muster_wrap_sync(0);
    return 0;
}

static int io_set_term(struct raft_io *io, raft_term term)
{
    ((struct member *)io->impl)->term = term;
    return io_set_vote(io, 0);
}

static void on_appended(void *request)
{
    ((struct raft_io_append *)request)->cb(request, 0);
}

static int io_append(struct raft_io *io, struct raft_io_append *request,
                     const struct raft_entry entries[], unsigned count, raft_io_append_cb done)
{
    struct member *m = io->impl;
    for (unsigned i = 0; i < count; i++)
        write_record(m, ++m->last, entries[i].term, command_of(&entries[i]));
    request->cb = done;
    if (muster_wrap_setting("sync_log"))
        muster_wrap_sync_then(0, on_appended, request);
    else
        muster_wrap_after(0, on_appended, request);
    return 0;
}

/* An append at this index always follows, and its record does the rest. */
static int io_truncate(struct raft_io *io, raft_index index)
{
    ((struct member *)io->impl)->last = index - 1;
    return 0;
}

/* ---- the network: a message is its fields, then term and command of each entry ---- */

#define FIELDS 5

static void on_sent(void *request)
{
    ((struct raft_io_send *)request)->cb(request, 0);
}

/* Field by field: the padding of a struct would make two runs differ. */
static int io_send(struct raft_io *io, struct raft_io_send *request, const struct raft_message *out,
                   raft_io_send_cb done)
{
    const struct raft_append_entries *a = &out->append_entries;
    const struct raft_append_entries_result *ar = &out->append_entries_result;
    const struct raft_request_vote *v = &out->request_vote;
    const struct raft_request_vote_result *vr = &out->request_vote_result;
    if (out->server_id == 0) /* it answers an append after it has forgotten the leader */
        return RAFT_NOCONNECTION;
    const size_t count = out->type == RAFT_IO_APPEND_ENTRIES ? a->n_entries : 0;
    uint64_t *word = raft_calloc(FIELDS + 2 * count, sizeof *word);
#define PUT(...) memcpy(word, (uint64_t[FIELDS]){__VA_ARGS__}, FIELDS * sizeof *word)
    if (out->type == RAFT_IO_APPEND_ENTRIES)
        PUT(a->term, a->prev_log_index, a->prev_log_term, a->leader_commit, count);
    else if (out->type == RAFT_IO_APPEND_ENTRIES_RESULT)
        PUT(ar->term, ar->rejected, ar->last_log_index);
    else if (out->type == RAFT_IO_REQUEST_VOTE)
        PUT(v->term, v->last_log_index, v->last_log_term, v->disrupt_leader, v->pre_vote);
    else
        PUT(vr->term, vr->vote_granted, vr->pre_vote);
    for (size_t i = 0; i < count; i++) {
        word[FIELDS + 2 * i] = a->entries[i].term;
        word[FIELDS + 2 * i + 1] = command_of(&a->entries[i]);
    }
    muster_wrap_send(out->server_id - 1, out->type, word, (FIELDS + 2 * count) * sizeof *word);
    raft_free(word);
    request->cb = done;
    muster_wrap_after(0, on_sent, request);
    return 0;
}

static void on_message(void *state, uint32_t from, uint64_t type, struct muster_bytes data)
{
    struct member *m = state;
    struct raft_message in = {type, from + 1, muster_wrap_place()->names[from]};
    uint64_t *w = memcpy(raft_malloc(data.size), data.at, data.size);
    const size_t count = type == RAFT_IO_APPEND_ENTRIES ? w[4] : 0;
    struct raft_entry *entries = count > 0 ? raft_calloc(count, sizeof *entries) : NULL;
    for (size_t i = 0; i < count; i++)
        entries[i] = entry_of(w[FIELDS + 2 * i], &w[FIELDS + 2 * i + 1], w);
    if (type == RAFT_IO_APPEND_ENTRIES)
        in.append_entries = (struct raft_append_entries){w[0], w[1], w[2], w[3], entries, count};
    else if (type == RAFT_IO_APPEND_ENTRIES_RESULT)
        in.append_entries_result = (struct raft_append_entries_result){w[0], w[1], w[2]};
    else if (type == RAFT_IO_REQUEST_VOTE)
        in.request_vote = (struct raft_request_vote){w[0], from + 1, w[1], w[2], w[3], w[4]};
    else
        in.request_vote_result = (struct raft_request_vote_result){w[0], w[1], w[2]};
    if (count == 0)
        raft_free(w); /* else it is the batch, which the library frees */
    m->receive(&m->io, &in);
}

/* ---- time and randomness ---- */

/* clang-format off */
static void on_tick(void *m) { ((struct member *)m)->tick(&((struct member *)m)->io); }
static raft_time io_time(struct raft_io *io) { return muster_wrap_now() / 1000000; }
static int io_random(struct raft_io *io, int min, int max) { return muster_wrap_random(min, max); }
static int io_init(struct raft_io *io, raft_id id, const char *address) { return 0; }
/* clang-format on */

static int io_start(struct raft_io *io, unsigned ms, raft_io_tick_cb tick, raft_io_recv_cb receive)
{
    struct member *m = io->impl;
    m->tick = tick, m->receive = receive;
    muster_wrap_every(ms * MUSTER_MILLISECOND, on_tick, m);
    return 0;
}

/* ---- the member ---- */

static void start(void *state)
{
    struct member *m = state;
    const struct muster_place *me = muster_wrap_place();
    /* clang-format off */
    m->io = (struct raft_io){.version = 1, .impl = m, .init = io_init, .load = io_load,
        .start = io_start, .set_term = io_set_term, .set_vote = io_set_vote, .send = io_send,
        .append = io_append, .truncate = io_truncate, .time = io_time, .random = io_random};
    /* clang-format on */
    m->fsm = (struct raft_fsm){.version = 1, .data = &m->state, .apply = register_apply};
    if (raft_init(&m->raft, &m->io, &m->fsm, me->index + 1, me->names[me->index]) != 0)
        muster_wrap_fail("raft_init: %s", raft_errmsg(&m->raft));
    raft_set_election_timeout(&m->raft, muster_wrap_setting("election") / MUSTER_MILLISECOND);
    raft_set_pre_vote(&m->raft, muster_wrap_setting("pre_vote"));
    raft_set_snapshot_threshold(&m->raft, UINT_MAX);
    if (raft_start(&m->raft) != 0)
        muster_wrap_fail("raft_start: %s", raft_errmsg(&m->raft));
    muster_wrap_every(muster_wrap_setting("load"), register_load, &m->raft);
}

static struct muster_raft_entry entry_at(void *state, uint64_t index)
{
    const struct raft_log *log = &((struct member *)state)->raft.log; /* a ring */
    const struct raft_entry *e = &log->entries[(log->front + index - 1) % log->size];
    return (struct muster_raft_entry){e->term, {e->buf.base, e->buf.len}};
}

static void observe(void *state)
{
    struct member *m = state;
    struct raft *r = &m->raft;
    /* clang-format off */
    muster_raft_observe(&m->observer, &(struct muster_raft_status){
        .term = r->current_term, .vote = r->voted_for, .leads = r->state == RAFT_LEADER,
        .last = raft_last_index(r), .stored = r->last_stored, .committed = r->commit_index,
        .applied = r->last_applied, .digest = m->state.hash, .entry = entry_at});
    /* clang-format on */
    if (r->state == RAFT_UNAVAILABLE)
        muster_wrap_fail("libraft has shut down");
}

int main(int argc, char **argv)
{
    static const struct muster_wrap_setting settings[] = {
        {"election", MUSTER_WRAP_DURATION, 500 * MUSTER_MILLISECOND, 150 * MUSTER_MILLISECOND},
        {"load", MUSTER_WRAP_DURATION, 200 * MUSTER_MILLISECOND, MUSTER_MILLISECOND},
        {"pre_vote", MUSTER_WRAP_BOOLEAN, false},
        {"sync_votes", MUSTER_WRAP_BOOLEAN, true}, /* false: a misuse of the library … */
        {"sync_log", MUSTER_WRAP_BOOLEAN, true},   /* … and another */
        {"log_reads", MUSTER_WRAP_BOOLEAN, true},  /* false: the leader reads its own state */
        {NULL},
    };
    static const char *const messages[] = {"", "append", "appended", "vote_ask", "vote", NULL};
    static const char *const notes[] = {MUSTER_RAFT_NOTE_NAMES, NULL};
    /* clang-format off */
    static const struct muster_wrapped libraft = {.name = "libraft", .settings = settings,
        .state_size = sizeof(struct member), .start = start, .message = on_message,
        .input = register_serve, .observe = observe,
        .message_names = messages, .note_names = notes};
    /* clang-format on */
    static struct raft_heap heap = {NULL, heap_malloc, heap_free, heap_calloc, heap_realloc};
    raft_heap_set(&heap);
    return muster_wrap_main(argc, argv, &libraft, muster_raft_properties);
}
