/* SPDX-License-Identifier: Apache-2.0 */
/* The Raft state machine: one door, no clock, no memory, nothing but what comes in. */
#include "examples/raft/raft.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define APPLY_MAX 16 /* entries applied at a time */
#define SAVE_MAX  64 /* entries written at a time */
#define UNSAVED   UINT32_MAX

/* ---- small things ---- */

static uint32_t quorum(const struct raft *m)
{
    return m->place.count / 2 + 1;
}

static void note(struct muster_effects *out, uint16_t number, uint64_t a, uint64_t b, uint64_t c,
                 const char *text)
{
    muster_effects_note(out, number, (uint64_t[4]){a, b, c}, text);
}

static void send(const struct raft *m, uint32_t to, enum raft_type type, struct raft_message what,
                 struct muster_effects *out)
{
    struct muster_effect *e = muster_effects_add(out, MUSTER_OUT_SEND);
    e->send.to = to;
    e->send.type = type;
    what.term = m->term;
    muster_effects_data(out, e, &what, sizeof what);
}

static void wait_for_leader(struct raft *m, muster_time now)
{
    m->due = now + muster_random_between(&m->random, m->config->election, 2 * m->config->election);
}

/* ---- the disk: a journal of what has changed ---- */

/* A whole number of them is read at a time. */
struct record {
    uint32_t checksum; /* of what follows: a crash tears records */
    uint32_t term, vote;
    uint32_t index; /* of the entry, which cuts off whatever stood behind it; 0: none */
    struct raft_entry entry;
};

static uint32_t checksum(const struct record *r)
{
    struct muster_digest d = {0};
    muster_digest_bytes(&d, (const uint8_t *)r + sizeof r->checksum,
                        sizeof *r - sizeof r->checksum);
    return (uint32_t)d.hash;
}

static struct muster_effect *disk(struct muster_effects *out, enum muster_disk_operation operation,
                                  uint32_t record)
{
    struct muster_effect *e = muster_effects_add(out, MUSTER_OUT_DISK);
    e->disk.operation = operation;
    e->disk.offset = record * sizeof(struct record);
    return e;
}

static bool vote_is_durable(const struct raft *m)
{
    return m->record[0] <= m->synced;
}

/* Up to where the log is on disk. */
static uint32_t durable(const struct raft *m)
{
    uint32_t index = m->length;
    while (index > 0 && m->record[index] > m->synced)
        index--;
    return index;
}

/* Writes what has changed, one sync at a time: the next one takes along what comes meanwhile. */
static void save(struct raft *m, struct muster_effects *out)
{
    struct record r[SAVE_MAX];
    uint32_t from = durable(m) + 1, count = m->length + 1 - from;
    if (m->synced < m->written || (count == 0 && m->record[0] != UNSAVED))
        return;
    if (count == 0)
        from = 0, count = 1; /* no entry: term and vote alone */
    if (count > SAVE_MAX)
        count = SAVE_MAX;
    for (uint32_t i = 0; i < count; i++) {
        r[i] = (struct record){0, m->term, m->vote, from + i, m->log[from + i]};
        r[i].checksum = checksum(&r[i]);
        m->record[from + i] = ++m->written;
    }
    if (m->record[0] == UNSAVED)
        m->record[0] = m->written;
    muster_effects_data(out, disk(out, MUSTER_DISK_WRITE, m->synced), r, count * sizeof r[0]);
    disk(out, MUSTER_DISK_SYNC, 0)->tag = m->written;
}

/* Records as far as they are whole. What is behind them will be written over. */
static void load(struct raft *m, const struct muster_input *in, struct muster_effects *out)
{
    struct record r;
    size_t at = 0;
    for (; at < in->data.size; at += sizeof r) {
        size_t left = in->data.size - at;
        memset(&r, 0, sizeof r);
        memcpy(&r, in->data.at + at, left < sizeof r ? left : sizeof r);
        if (r.checksum != checksum(&r))
            break;
        m->term = r.term;
        m->vote = r.vote;
        m->log[r.index] = r.entry;
        m->length = r.index > 0 ? r.index : m->length;
        m->synced = ++m->written;
    }
    if (in->disk.operation == MUSTER_DISK_READ) { /* after the last: what a crash left unsynced */
        disk(out, at == MUSTER_DISK_READ_MAX ? MUSTER_DISK_READ : MUSTER_DISK_SYNC, m->written);
        return;
    }
    m->role = RAFT_FOLLOWER;
    note(out, RAFT_LOADED, m->length, m->term, m->vote, NULL);
    wait_for_leader(m, in->now);
}

/* ---- the log ---- */

static void put_entry(struct raft *m, uint32_t index, const struct raft_entry *entry,
                      struct muster_effects *out)
{
    if (index <= m->length)
        note(out, RAFT_CUT, index - 1, 0, 0, NULL);
    m->length = index;
    m->log[index] = *entry;
    m->record[index] = UNSAVED;
    note(out, RAFT_LOGGED, index, entry->term, 0, NULL);
}

static void apply(struct raft *m, struct muster_effects *out)
{
    for (int i = 0; i < APPLY_MAX && m->applied < m->commit; i++) {
        const struct raft_entry *e = &m->log[++m->applied];
        note(out, RAFT_APPLIED, m->applied, e->term, 0, e->text);
    }
}

/* ---- the leader ---- */

static void send_append(struct raft *m, uint32_t to, struct muster_effects *out)
{
    uint32_t before = m->next[to] - 1, left = m->length - before;
    struct raft_message append = {.index = before,
                                  .index_term = m->log[before].term,
                                  .commit = m->commit,
                                  .count = left < RAFT_BATCH ? left : RAFT_BATCH};
    memcpy(append.entry, &m->log[before + 1], append.count * sizeof append.entry[0]);
    send(m, to, RAFT_APPEND, append, out);
}

static void send_appends(struct raft *m, muster_time now, struct muster_effects *out)
{
    for (uint32_t i = 0; i < m->place.count; i++)
        if (i != m->place.index)
            send_append(m, i, out);
    m->due = now + m->config->heartbeat;
}

/* A command, or nothing, for a new leader's first entry. */
static void append(struct raft *m, struct muster_bytes text, muster_time now,
                   struct muster_effects *out)
{
    struct raft_entry entry = {.term = m->term};
    bool full = m->length >= RAFT_LOG_MAX - (text.size > 0 ? RAFT_LOG_KEPT : 0);
    if (m->role != RAFT_LEADER || full) {
        note(out, RAFT_REFUSED, m->term, 0, 0, full ? "the log is full" : "not the leader");
        return;
    }
    if (text.size > 0)
        memcpy(entry.text, text.at,
               text.size < sizeof entry.text ? text.size : sizeof entry.text - 1);
    put_entry(m, m->length + 1, &entry, out);
    send_appends(m, now, out);
}

static void lead(struct raft *m, muster_time now, struct muster_effects *out)
{
    m->role = RAFT_LEADER;
    m->leader = m->place.index + 1;
    for (uint32_t i = 0; i < m->place.count; i++) {
        m->next[i] = m->length + 1;
        m->match[i] = 0;
    }
    m->load_at = m->config->load > 0 ? now + m->config->load : MUSTER_NEVER;
    note(out, RAFT_ELECTED, m->term, 0, 0, NULL);
    note(out, MUSTER_NOTE_LEADER_ELECTED, m->term, 0, now, NULL);
    append(m, (struct muster_bytes){0}, now, out); /* commits what earlier terms left behind */
}

/* An entry of an older term is not committed by counting: a later leader could still replace it
 * (figure 8 of the paper). */
static void advance_commit(struct raft *m)
{
    m->match[m->place.index] = durable(m);
    for (uint32_t n = m->length; n > m->commit && m->log[n].term == m->term; n--) {
        uint32_t count = 0;
        for (uint32_t i = 0; i < m->place.count; i++)
            count += m->match[i] >= n;
        if (count >= quorum(m))
            m->commit = n;
    }
}

static void on_appended(struct raft *m, uint32_t from, uint32_t index, struct muster_effects *out)
{
    if (m->role != RAFT_LEADER || index <= m->match[from] || index > m->length)
        return;
    m->match[from] = index;
    m->next[from] = index + 1;
    advance_commit(m);
    if (index < m->length)
        send_append(m, from, out);
}

static void on_mismatch(struct raft *m, uint32_t from, uint32_t index, struct muster_effects *out)
{
    if (m->role != RAFT_LEADER || index < m->match[from] || index + 1 >= m->next[from])
        return; /* overtaken: what is missing goes out with the next heartbeat */
    m->next[from] = index + 1;
    send_append(m, from, out);
}

/* ---- elections ---- */

/* A later term: one's own candidacy, or somebody else's, with no vote yet. */
static void begin_term(struct raft *m, uint32_t term, uint32_t vote, muster_time now,
                       struct muster_effects *out)
{
    if (m->role == RAFT_LEADER)
        note(out, MUSTER_NOTE_LEADER_LOST, m->term, 0, 0, NULL);
    if (m->role == RAFT_LEADER || vote != 0)
        wait_for_leader(m, now);
    m->role = vote != 0 ? RAFT_CANDIDATE : RAFT_FOLLOWER;
    m->term = term;
    m->vote = vote;
    m->leader = m->matched = 0;
    m->votes = (struct muster_member_set){{0}};
    m->record[0] = UNSAVED;
}

static void on_vote(struct raft *m, uint32_t from, muster_time now, struct muster_effects *out)
{
    muster_member_set_add(&m->votes, from);
    if (m->role == RAFT_CANDIDATE && muster_member_set_count(m->votes) >= quorum(m))
        lead(m, now, out);
}

/* Term and vote are on disk: only now may anybody hear of them. */
static void tell_vote(struct raft *m, muster_time now, struct muster_effects *out)
{
    struct raft_message ask = {.index = m->length, .index_term = m->log[m->length].term};
    if (m->vote == 0)
        return;
    note(out, RAFT_VOTED, m->term, m->vote - 1, 0, NULL);
    if (m->vote != m->place.index + 1) {
        send(m, m->vote - 1, RAFT_VOTE, (struct raft_message){0}, out);
        return;
    }
    for (uint32_t i = 0; i < m->place.count; i++)
        if (i != m->place.index)
            send(m, i, RAFT_VOTE_ASK, ask, out);
    on_vote(m, m->place.index, now, out);
}

static void on_vote_ask(struct raft *m, uint32_t from, const struct raft_message *ask,
                        muster_time now)
{
    uint32_t last = m->log[m->length].term;
    bool complete = ask->index_term > last || (ask->index_term == last && ask->index >= m->length);
    if (m->vote != 0 || !complete)
        return;
    m->vote = from + 1;
    m->record[0] = UNSAVED;
    wait_for_leader(m, now);
}

/* ---- the follower ---- */

/* Says what is both the leader's and durable, in a term that is durable. */
static void answer(const struct raft *m, struct muster_effects *out)
{
    uint32_t saved = durable(m), index = saved < m->matched ? saved : m->matched;
    if (m->role == RAFT_FOLLOWER && m->leader > 0 && vote_is_durable(m))
        send(m, m->leader - 1, RAFT_APPENDED, (struct raft_message){.index = index}, out);
}

static void on_append(struct raft *m, uint32_t from, const struct raft_message *append,
                      muster_time now, struct muster_effects *out)
{
    uint32_t before = append->index, end = before + append->count;
    if (m->role == RAFT_LEADER)
        return; /* a second leader of a term: properties tell */
    m->role = RAFT_FOLLOWER;
    m->leader = from + 1;
    wait_for_leader(m, now);
    if (before > m->length || m->log[before].term != append->index_term) {
        uint32_t hint = before > m->length ? m->length : m->commit;
        send(m, from, RAFT_MISMATCH, (struct raft_message){.index = hint}, out);
        return;
    }
    /* Only what contradicts the leader's log is cut off: an append may be old and overtaken. */
    for (uint32_t i = before + 1; i <= end; i++)
        if (i > m->length || m->log[i].term != append->entry[i - before - 1].term)
            put_entry(m, i, &append->entry[i - before - 1], out);
    if (end > m->matched)
        m->matched = end;
    uint32_t commit = append->commit < m->matched ? append->commit : m->matched;
    if (commit > m->commit)
        m->commit = commit;
    if (durable(m) == m->length)
        answer(m, out); /* else the end of the sync does */
}

/* ---- the door ---- */

static void on_disk(struct raft *m, const struct muster_input *in, struct muster_effects *out)
{
    bool told = vote_is_durable(m);
    if (in->status != MUSTER_STATUS_OK) {
        if (m->role == RAFT_LEADER)
            note(out, MUSTER_NOTE_LEADER_LOST, m->term, 0, 0, NULL);
        m->role = RAFT_HALTED;
        note(out, RAFT_STOPPED_BY_DISK, in->status, 0, 0, NULL);
    } else if (m->role == RAFT_LOADING) {
        load(m, in, out);
    } else if (in->disk.operation == MUSTER_DISK_SYNC) {
        m->synced = (uint32_t)in->tag;
        if (!told && vote_is_durable(m))
            tell_vote(m, in->now, out);
        if (m->role == RAFT_LEADER)
            advance_commit(m);
        answer(m, out);
    }
}

static void on_message(struct raft *m, const struct muster_input *in, struct muster_effects *out)
{
    struct raft_message what;
    uint32_t from = (uint32_t)in->message.from;
    if (from >= m->place.count || in->data.size != sizeof what)
        return;
    memcpy(&what, in->data.at, sizeof what);
    if (what.count > RAFT_BATCH || what.index > RAFT_LOG_MAX - what.count)
        return;
    if (what.term > m->term)
        begin_term(m, what.term, 0, in->now, out);
    if (what.term < m->term)
        send(m, from, RAFT_NEWS, (struct raft_message){0}, out);
    else if (in->message.type == RAFT_VOTE_ASK)
        on_vote_ask(m, from, &what, in->now);
    else if (in->message.type == RAFT_VOTE)
        on_vote(m, from, in->now, out);
    else if (in->message.type == RAFT_APPEND)
        on_append(m, from, &what, in->now, out);
    else if (in->message.type == RAFT_APPENDED)
        on_appended(m, from, what.index, out);
    else if (in->message.type == RAFT_MISMATCH)
        on_mismatch(m, from, what.index, out);
}

static void on_timer(struct raft *m, muster_time now, struct muster_effects *out)
{
    char text[32];
    if (m->role == RAFT_LEADER && now >= m->load_at) {
        int size =
            snprintf(text, sizeof text, "%" PRIu32 ".n%" PRIu32, m->length + 1, m->place.index + 1);
        m->load_at = now + m->config->load;
        append(m, (struct muster_bytes){(const uint8_t *)text, (size_t)size}, now, out);
    } else if (m->role == RAFT_LEADER && now >= m->due) {
        send_appends(m, now, out);
    } else if (now >= m->due) {
        begin_term(m, m->term + 1, m->place.index + 1, now, out);
    }
}

void raft_handle(void *self, const struct muster_input *in, struct muster_effects *out)
{
    struct raft *m = self;
    if (in->kind == MUSTER_IN_START) {
        m->random.state = in->start.seed;
        disk(out, MUSTER_DISK_READ, 0);
    } else if (in->kind == MUSTER_IN_DISK && m->role != RAFT_HALTED) {
        on_disk(m, in, out);
    } else if (m->role == RAFT_LOADING || m->role == RAFT_HALTED) {
        return;
    } else if (in->kind == MUSTER_IN_TIMER) {
        on_timer(m, in->now, out);
    } else if (in->kind == MUSTER_IN_MESSAGE) {
        on_message(m, in, out);
    } else if (in->kind == MUSTER_IN_COMMAND && in->command.verb == MUSTER_VERB_CUSTOM) {
        append(m, in->data, in->now, out);
    }
    apply(m, out);
    save(m, out);
}

muster_time raft_deadline(const void *self)
{
    const struct raft *m = self;
    if (m->role == RAFT_LOADING || m->role == RAFT_HALTED)
        return MUSTER_NEVER;
    if (m->applied < m->commit)
        return 0;
    return m->role == RAFT_LEADER ? muster_time_min(m->due, m->load_at) : m->due;
}
