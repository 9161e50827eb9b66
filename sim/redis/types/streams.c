/* SPDX-License-Identifier: Apache-2.0 */
/* Commands on the entries of a stream. */
#include "sim/redis/types/stream_entries.h"

#define NODE 100 /* entries that Redis keeps together, and trims together when it may be inexact */

/* --- MAXLEN and MINID --- */

struct trim {
    enum { KEEP, BY_LENGTH, BY_ID } by;
    bool inexact;
    bool limited;
    int64_t length;
    int64_t limit; /* entries that go at most, 0: all */
    struct muster_stream_id id;
};

/* MAXLEN|MINID [=|~] threshold; *i is then at the threshold. */
static bool read_threshold(struct muster_call *c, uint32_t *i, struct trim *t, bool by_length)
{
    if (t->by != KEEP)
        return muster_reply_error(
            c, "ERR syntax error, MAXLEN and MINID options at the same time are not "
               "compatible");
    bool about = *i + 2 < c->argc && muster_text_is(c->argv[*i + 1], "~");
    t->inexact = about;
    *i += about || (*i + 2 < c->argc && muster_text_is(c->argv[*i + 1], "=")) ? 2 : 1;
    t->by = by_length ? BY_LENGTH : BY_ID;
    if (!by_length)
        return muster_argument_id(c, *i, 0, false, &t->id);
    if (!muster_argument_integer(c, *i, &t->length))
        return false;
    if (t->length >= 0)
        return true;
    return muster_reply_error(c, "ERR The MAXLEN argument must be >= 0.");
}

/* One option of trimming at *i, which is then at its last word. 0: it is none, -1: it is wrong. */
static int read_trim_option(struct muster_call *c, uint32_t *i, struct trim *t)
{
    bool more = *i + 1 < c->argc;
    bool by_length = more && muster_text_is(c->argv[*i], "maxlen");
    if (by_length || (more && muster_text_is(c->argv[*i], "minid")))
        return read_threshold(c, i, t, by_length) ? 1 : -1;
    if (!more || !muster_text_is(c->argv[*i], "limit"))
        return 0;
    if (!muster_argument_integer(c, ++*i, &t->limit))
        return -1;
    t->limited = true;
    if (t->limit >= 0)
        return 1;
    muster_reply_error(c, "ERR The LIMIT argument must be >= 0.");
    return -1;
}

static bool check_trim(struct muster_call *c, struct trim *t, bool must)
{
    const char *error = NULL;
    if (t->limit && t->by == KEEP)
        error = "ERR syntax error, LIMIT cannot be used without specifying a trimming strategy";
    else if (must && t->by == KEEP)
        error = "ERR syntax error, XTRIM must be called with a trimming strategy";
    else if (t->limited && !t->inexact)
        error = "ERR syntax error, LIMIT cannot be used without the special ~ option";
    if (error)
        muster_reply_error(c, error);
    if (t->inexact && !t->limited)
        t->limit = 100 * NODE;
    return !error;
}

/* Whether the first `count` entries may go. */
static bool may_go(const struct muster_call *c, uint32_t n, const struct trim *t, uint32_t count)
{
    if (t->by == BY_LENGTH)
        return muster_count(c, n) - count >= t->length;
    uint32_t last = muster_tree_at(c->r->keys, n, count - 1);
    return muster_id_compare(muster_entry_id(c->r->keys, last), t->id) < 0;
}

/* Remove entries from the front; returns how many. Replicas are told the exact result. */
static int64_t trim(struct muster_call *c, uint32_t n, const struct trim *t)
{
    struct muster_keyspace *k = c->r->keys;
    int64_t removed = 0;
    char room[24];
    while (muster_count(c, n) > 0) {
        uint32_t step = t->inexact && muster_count(c, n) > NODE ? NODE
                        : t->inexact                            ? muster_count(c, n)
                                                                : 1;
        if (!may_go(c, n, t, step) || (t->limit && removed + step > t->limit))
            break;
        for (uint32_t i = 0; i < step; i++)
            muster_keyspace_remove(k, muster_tree_at(k, n, 0));
        removed += step;
    }
    if (removed) {
        struct muster_bytes argv[4] = {muster_text("XTRIM"), c->argv[1], muster_text("MAXLEN")};
        argv[3] = muster_integer_text(muster_count(c, n), room);
        muster_stream(c, 4, argv);
    }
    return removed;
}

void muster_run_xtrim(struct muster_call *c)
{
    uint32_t n;
    struct trim t = {.by = KEEP};
    for (uint32_t i = 2; i < c->argc; i++) {
        int option = read_trim_option(c, &i, &t);
        if (option == 0)
            muster_reply_error(c, MUSTER_SYNTAX);
        if (option != 1)
            return;
    }
    if (!check_trim(c, &t, true) || !muster_lookup_own(c, c->argv[1], &n))
        return;
    int64_t removed = n ? trim(c, n, &t) : 0;
    if (removed)
        muster_touch(c->r, c->argv[1]);
    muster_reply_integer(c, removed);
}

/* --- XADD --- */

struct add {
    struct trim trim;
    bool only_if_there;
    bool has_ms, has_seq; /* of the ID; else they are made */
    struct muster_stream_id id;
    uint32_t fields; /* the argument after the ID */
};

/* *, 5-*, 5-1 */
static bool read_new_id(struct muster_call *c, uint32_t i, struct add *a)
{
    struct muster_bytes text = c->argv[i];
    a->fields = i + 1;
    if (muster_text_is(text, "*"))
        return true;
    a->has_ms = true;
    a->has_seq = !(text.size > 2 && memcmp(text.at + text.size - 2, "-*", 2) == 0);
    if (!a->has_seq)
        text.size -= 2;
    if (muster_text_id(text, 0, false, &a->id) && (a->has_seq || !memchr(text.at, '-', text.size)))
        return true;
    return muster_reply_error(c, "ERR Invalid stream ID specified as stream command argument");
}

static bool read_add(struct muster_call *c, struct add *a)
{
    for (uint32_t i = 2; i < c->argc && !a->fields; i++) {
        int option = muster_text_is(c->argv[i], "*") ? 0 : read_trim_option(c, &i, &a->trim);
        if (option < 0)
            return false;
        if (option > 0)
            continue;
        if (muster_text_is(c->argv[i], "nomkstream"))
            a->only_if_there = true;
        else if (!read_new_id(c, i, a))
            return false;
    }
    if (!check_trim(c, &a->trim, false))
        return false;
    uint32_t left = a->fields ? c->argc - a->fields : 0;
    if (left < 2 || left % 2)
        return muster_reply_error(c, "ERR wrong number of arguments for 'xadd' command");
    if (a->has_seq && muster_id_compare(a->id, MUSTER_ID_LEAST) == 0)
        return muster_reply_error(c, "ERR The ID specified in XADD must be greater than 0-0");
    return true;
}

/* Complete the ID; false when it would not be greater than the last one. */
static bool complete_id(const struct muster_call *c, struct add *a, struct muster_stream_id last)
{
    struct muster_stream_id next = last;
    bool more = muster_id_increase(&next);
    if (!a->has_ms)
        a->id = c->r->now_ms > last.ms ? (struct muster_stream_id){c->r->now_ms, 0} : next;
    else if (!a->has_seq)
        a->id.seq = a->id.ms == last.ms ? next.seq : 0;
    bool overflows = a->has_ms && !a->has_seq && a->id.ms == last.ms && next.ms != last.ms;
    return more && !overflows && muster_id_compare(a->id, last) > 0;
}

/* The fields as they are replied, in the room behind the commands of open MULTIs. */
static struct muster_bytes pack(const struct muster_call *c, uint32_t i)
{
    muster_queue_reserve(c);
    struct muster_flat_writer w = muster_flat_writer_in(c->r->queue + c->r->queue_used,
                                                        c->r->limits.queued - c->r->queue_used);
    muster_flat_array(&w, c->argc - i);
    for (; i < c->argc; i++)
        muster_flat_bytes(&w, MUSTER_FLAT_BULK, c->argv[i].at, c->argv[i].size);
    return muster_flat_written(&w);
}

static void stream_add(struct muster_call *c, const struct add *a)
{
    char room[48];
    struct muster_bytes *argv = c->r->argv[MUSTER_REDIS_LEVELS - 1];
    if (!c->stream)
        return;
    argv[0] = muster_text("XADD");
    argv[1] = c->argv[1];
    argv[2] = muster_id_text(a->id, room);
    uint32_t fields = c->argc - a->fields;
    memmove(argv + 3, c->argv + a->fields, fields * sizeof(argv[0]));
    muster_stream(c, 3 + fields, argv);
}

void muster_run_xadd(struct muster_call *c)
{
    uint32_t n;
    struct add a = {.fields = 0};
    struct muster_keyspace *k = c->r->keys;
    if (!read_add(c, &a) || !muster_lookup_own(c, c->argv[1], &n))
        return;
    if (!n && a.only_if_there) {
        muster_flat_nil(c->reply);
        return;
    }
    bool new = !n;
    if (muster_error_if(c, !n && !(n = muster_stream_make(c, c->argv[1])), MUSTER_OOM))
        return;
    struct muster_stream s = muster_stream_get(k, n);
    const char *error = NULL;
    if (muster_id_compare(s.last, MUSTER_ID_GREATEST) == 0)
        error = "ERR The stream has exhausted the last possible ID, unable to add more items";
    else if (!complete_id(c, &a, s.last))
        error = "ERR The ID specified in XADD is equal or smaller than the target stream top item";
    struct muster_bytes fields = pack(c, a.fields);
    if (!error && (!fields.size || !muster_entry_add(k, n, a.id, fields)))
        error = MUSTER_OOM;
    if (error) {
        if (new)
            muster_keyspace_remove(k, n);
        muster_reply_error(c, error);
        return;
    }
    s.last = a.id;
    s.added++;
    muster_stream_set(k, n, &s);
    muster_reply_id(c, a.id);
    stream_add(c, &a);
    if (a.trim.by != KEEP)
        (void)trim(c, n, &a.trim);
    muster_touch(c->r, c->argv[1]);
}

/* --- the others --- */

MUSTER_VALUE_COMMAND(xdel)
{
    int64_t removed = 0;
    struct muster_stream_id id;
    struct muster_keyspace *k = c->r->keys;
    for (uint32_t i = 2; n && i < c->argc; i++)
        if (!muster_argument_id(c, i, 0, false, &id))
            return;
    for (uint32_t i = 2; n && i < c->argc; i++) {
        (void)muster_text_id(c->argv[i], 0, false, &id);
        uint32_t m = muster_entry_find(k, n, id);
        if (!m)
            continue;
        muster_keyspace_remove(k, m);
        struct muster_stream s = muster_stream_get(k, n);
        if (muster_id_compare(id, s.deleted) > 0)
            s.deleted = id;
        muster_stream_set(k, n, &s);
        removed++;
    }
    if (removed) {
        muster_changed(c);
    }
    muster_reply_integer(c, removed);
}

static void run_range(struct muster_call *c, bool backwards)
{
    uint32_t n;
    int64_t most = -1;
    struct muster_stream_id from;
    struct muster_stream_id to;
    const struct muster_keyspace *k = c->r->keys;
    if (!muster_argument_id_range(c, backwards ? 3 : 2, backwards ? 2 : 3, &from, &to))
        return;
    for (uint32_t i = 4; i < c->argc; i += 2) {
        if (muster_error_if(c, i + 1 == c->argc || !muster_text_is(c->argv[i], "count"),
                            MUSTER_SYNTAX))
            return;
        if (!muster_argument_integer(c, i + 1, &most))
            return;
        most = most < 0 ? 0 : most;
    }
    if (!muster_lookup_own(c, c->argv[1], &n))
        return;
    if (n && most == 0) {
        muster_reply_no_array(c);
        return;
    }
    uint32_t count = 0;
    size_t mark = muster_reply_begin(c, MUSTER_FLAT_ARRAY);
    uint32_t m = n ? muster_entry_from(k, n, from) : 0;
    if (n && backwards) {
        bool last = !muster_id_increase(&to);
        uint32_t behind = last ? 0 : muster_entry_from(k, n, to);
        m = behind ? muster_tree_previous(k, behind) : muster_tree_at(k, n, muster_count(c, n) - 1);
    }
    for (; m && count != (uint64_t)most; count++) {
        struct muster_stream_id id = muster_entry_id(k, m);
        if (backwards ? muster_id_compare(id, from) < 0 : muster_id_compare(id, to) > 0)
            break;
        muster_reply_entry(c, m);
        m = backwards ? muster_tree_previous(k, m) : muster_tree_next(k, m);
    }
    muster_reply_end(c, mark, count);
}

MUSTER_COMMAND(xrange, run_range(c, false))
MUSTER_COMMAND(xrevrange, run_range(c, true))

void muster_run_xsetid(struct muster_call *c)
{
    uint32_t n;
    int64_t added = -1;
    struct muster_stream_id last;
    struct muster_stream_id deleted = MUSTER_ID_LEAST;
    const char *error = NULL;
    struct muster_keyspace *k = c->r->keys;
    if (!muster_argument_id(c, 2, 0, false, &last))
        return;
    for (uint32_t i = 3; i < c->argc && !error; i += 2) {
        bool more = i + 1 < c->argc;
        if (more && muster_text_is(c->argv[i], "entriesadded")) {
            if (!muster_argument_integer(c, i + 1, &added))
                return;
            error = added < 0 ? "ERR entries_added must be positive" : NULL;
        } else if (more && muster_text_is(c->argv[i], "maxdeletedid")) {
            if (!muster_argument_id(c, i + 1, 0, false, &deleted))
                return;
            if (muster_id_compare(last, deleted) < 0)
                error = "ERR The ID specified in XSETID is smaller than the provided "
                        "max_deleted_entry_id";
        } else {
            error = MUSTER_SYNTAX;
        }
    }
    if (!error && !muster_lookup_own(c, c->argv[1], &n))
        return;
    if (!error && !n)
        error = "ERR no such key";
    uint32_t top = error ? 0 : muster_tree_at(k, n, muster_count(c, n) - 1);
    if (top && muster_id_compare(last, muster_entry_id(k, top)) < 0)
        error = "ERR The ID specified in XSETID is smaller than the target stream top item";
    else if (top && added != -1 && muster_count(c, n) > added)
        error =
            "ERR The entries_added specified in XSETID is smaller than the target stream length";
    if (!muster_no_error(c, error))
        return;
    struct muster_stream s = muster_stream_get(k, n);
    s.last = last;
    if (added != -1)
        s.added = (uint64_t)added;
    if (muster_id_compare(deleted, MUSTER_ID_LEAST) != 0)
        s.deleted = deleted;
    muster_stream_set(k, n, &s);
    muster_stream_verbatim(c);
    muster_reply_ok(c);
}
