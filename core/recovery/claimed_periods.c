/* SPDX-License-Identifier: Apache-2.0 */
/* The periods that have been given to a claim: see claimed_periods.h. */
#include "core/recovery/claimed_periods.h"

#include "core/lease/voter_state.h"
#include "core/random.h"
#include "core/recovery/recent_runs.h"

enum { JOB_DIGITS = 8, PERIOD_DIGITS = 6, HOLDER_DIGITS = 8, TIME_DIGITS = 4, FLAG_DIGITS = 1 };

#define ENTRY_DIGITS (JOB_DIGITS + PERIOD_DIGITS + HOLDER_DIGITS + TIME_DIGITS + FLAG_DIGITS)
#define MOST(digits) ((UINT64_C(1) << 6 * (digits)) - 1)
#define LIFETIME_MAX (MOST(TIME_DIGITS) * MUSTER_SECOND) /* 194 days */
#define NEXT_VERSION UINT64_MAX                          /* until the next one has its number */

static const char alphabet[] = "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ+/";

static uint64_t job_of(const char *id, size_t size)
{
    struct muster_random mixed = {muster_voter_state_hash(MUSTER_VOTER_STATE_HASH_START, id, size)};
    return muster_random_next(&mixed) & MOST(JOB_DIGITS);
}

struct muster_claimed_period muster_period_of(const char *id, uint64_t intent, uint64_t seconds,
                                              muster_time now)
{
    struct muster_bytes rest = muster_text_bytes(id), name, digits;
    size_t job_size = rest.size, name_size = rest.size;
    uint64_t length = 0, number, period = 0;
    if (muster_text_split(&rest, ':', &name) && muster_text_split(&rest, ':', &digits) &&
        muster_text_parse_hex(digits, &length) == 0 && muster_text_parse_hex(rest, &number) == 0 &&
        number < MOST(PERIOD_DIGITS)) {
        job_size -= rest.size;
        name_size = name.size;
        period = 1 + number;
        seconds = length > seconds ? length : seconds;
    }
    const muster_dur needed = muster_time_min(seconds, MOST(TIME_DIGITS)) * MUSTER_SECOND;
    const muster_dur lifetime = needed + needed / 100 /* for drift */ + MUSTER_PERIODS_MARGIN;
    struct muster_claimed_period claim = {
        .job = job_of(id, job_size),
        .period = period,
        .holder = (intent & MOST(HOLDER_DIGITS)) | 1,
        .until = muster_time_add(now, muster_time_min(lifetime, LIFETIME_MAX)),
        .version = NEXT_VERSION,
        .length = period > 0 ? muster_time_min(length, MOST(TIME_DIGITS)) : 0};
    memcpy(claim.name, id, (size_t)muster_time_min(name_size, MUSTER_NAME_MAX));
    return claim;
}

/* ---- the table ---- */

/* Returns p->count if the period has no entry. */
static uint32_t find_period(const struct muster_claimed_periods *p,
                            const struct muster_claimed_period *claim)
{
    uint32_t i = 0;
    while (i < p->count && (p->at[i].job != claim->job || p->at[i].period != claim->period))
        i++;
    return i;
}

/* The entry of the job's next later period; null: there is none. */
static struct muster_claimed_period *find_successor(struct muster_claimed_periods *p,
                                                    const struct muster_claimed_period *e)
{
    struct muster_claimed_period *next = NULL;
    for (struct muster_claimed_period *x = p->at; x < p->at + p->count; x++)
        if (x->job == e->job && x->period > e->period && (!next || x->period < next->period))
            next = x;
    return next;
}

/* An entry of an earlier period of the job; p->count if there is none. */
static uint32_t find_predecessor(const struct muster_claimed_periods *p,
                                 const struct muster_claimed_period *claim)
{
    uint32_t i = 0;
    while (i < p->count && (p->at[i].job != claim->job || p->at[i].period > claim->period))
        i++;
    return i;
}

static void drop(struct muster_claimed_periods *p, struct muster_claimed_period *e)
{
    *e = p->at[--p->count];
    p->at[p->count] = (struct muster_claimed_period){0};
}

static void forget(struct muster_claimed_periods *p, struct muster_claimed_period *e)
{
    struct muster_claimed_period *next = find_successor(p, e);
    if (next) {
        next->closes = true;
        next->until = muster_time_max(next->until, e->until);
    }
    drop(p, e);
}

static void forget_needless(struct muster_claimed_periods *p, muster_time now)
{
    for (uint32_t i = p->count; i-- > 0;) {
        struct muster_claimed_period *e = &p->at[i];
        if (e->until <= now && (e->period == 0 || muster_period_merged_jobs(e) > 0 ||
                                find_successor(p, e)))
            forget(p, e);
    }
}

/* False: every entry is the newest of its job, and still needed. */
static bool forget_oldest(struct muster_claimed_periods *p, muster_time now)
{
    struct muster_claimed_period *oldest = NULL;
    for (struct muster_claimed_period *e = p->at; e < p->at + p->count; e++)
        if ((!oldest || e->until < oldest->until) && (e->until <= now || find_successor(p, e)))
            oldest = e;
    if (oldest)
        forget(p, oldest);
    return oldest != NULL;
}

static uint32_t count_length(const struct muster_claimed_periods *p, uint64_t length)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < p->count; i++)
        count += p->at[i].length == length;
    return count;
}

/* A merged entry comes first. Then low periods, since they close the least, and then old entries,
 * whose claims are over. */
static bool merges_earlier(const struct muster_claimed_period *a,
                           const struct muster_claimed_period *b)
{
    if (muster_period_merged_jobs(a) != muster_period_merged_jobs(b))
        return muster_period_merged_jobs(a) > 0;
    return a->period != b->period ? a->period < b->period : a->until < b->until;
}

static struct muster_claimed_period *first_to_merge(struct muster_claimed_periods *p,
                                                    uint64_t length,
                                                    const struct muster_claimed_period *except)
{
    struct muster_claimed_period *first = NULL;
    for (struct muster_claimed_period *e = p->at; e < p->at + p->count; e++)
        if (e->length == length && e != except && (!first || merges_earlier(e, first)))
            first = e;
    return first;
}

/* Free a place by merging two entries of the most frequent length. False if that has no more than
 * `spared` entries, or only one. Each job has only one entry. */
static bool merge_two(struct muster_claimed_periods *p, uint32_t spared)
{
    uint32_t most = 1;
    uint64_t length = 0;
    for (uint32_t i = 0; i < p->count; i++) {
        const uint32_t count = count_length(p, p->at[i].length);
        length = count > most ? p->at[i].length : length;
        most = count > most ? count : most;
    }
    if (most == 1 || most <= spared)
        return false;
    struct muster_claimed_period *into = first_to_merge(p, length, NULL);
    struct muster_claimed_period *from = first_to_merge(p, length, into);
    const uint64_t jobs = muster_time_max(muster_period_merged_jobs(into), 1) + 1;
    *into = (struct muster_claimed_period){.job = length,
                                           .period = muster_time_max(into->period, from->period),
                                           .holder = 2 * jobs,
                                           .until = muster_time_max(into->until, from->until),
                                           .length = length};
    drop(p, from);
    return true;
}

const struct muster_claimed_period *muster_periods_merged_into(
    const struct muster_claimed_periods *p, const struct muster_claimed_period *claim)
{
    for (const struct muster_claimed_period *e = p->at; e < p->at + p->count; e++)
        if (muster_period_merged_jobs(e) > 0 && (e->length == claim->length || e->length == 0) &&
            e->period >= claim->period)
            return find_predecessor(p, claim) == p->count ? e : NULL;
    return NULL;
}

static bool may_be_merged(const struct muster_claimed_periods *p,
                          const struct muster_claimed_period *claim)
{
    return muster_periods_merged_into(p, claim) != NULL;
}

static bool is_closed(const struct muster_claimed_periods *p, muster_time now,
                      const struct muster_claimed_period *claim)
{
    for (const struct muster_claimed_period *e = p->at; e < p->at + p->count; e++)
        if (e->job == claim->job && e->period > claim->period && e->closes && e->until > now)
            return true;
    return false;
}

/* Whether an entry of this period, made when entries were forgotten, would still be needed. */
static bool is_in_doubt(const struct muster_claimed_periods *p, muster_time now,
                        const struct muster_claimed_period *claim)
{
    return muster_time_since(p->doubt_until, now) > LIFETIME_MAX - (claim->until - now);
}

bool muster_periods_has(const struct muster_claimed_periods *p,
                        const struct muster_claimed_period *claim)
{
    const uint32_t i = find_period(p, claim);
    return i < p->count && p->at[i].holder == claim->holder;
}

enum muster_period_answer muster_periods_reserve(struct muster_claimed_periods *p, muster_time now,
                                                 const struct muster_claimed_period *claim)
{
    forget_needless(p, now);
    uint32_t i = find_period(p, claim);
    if (i < p->count && p->at[i].holder != 0)
        return p->at[i].holder == claim->holder ? MUSTER_PERIOD_RESERVED : MUSTER_PERIOD_TAKEN;
    if (is_in_doubt(p, now, claim))
        return MUSTER_PERIOD_FORGOTTEN;
    if (i == p->count) {
        if (is_closed(p, now, claim))
            return MUSTER_PERIOD_CLOSED;
        if (may_be_merged(p, claim))
            return MUSTER_PERIOD_NO_ROOM;
        if (p->count < MUSTER_PERIODS_MAX || forget_oldest(p, now))
            i = p->count++;
        else if ((i = find_predecessor(p, claim)) < p->count)
            p->at[i].closes = true;
        else if (merge_two(p, count_length(p, claim->length)) && !may_be_merged(p, claim))
            i = p->count++;
        else
            return MUSTER_PERIOD_NO_ROOM;
    }
    const bool closes = p->at[i].closes;
    p->at[i] = *claim;
    p->at[i].closes = closes;
    p->news = true;
    return MUSTER_PERIOD_RESERVED;
}

void muster_periods_release(struct muster_claimed_periods *p,
                            const struct muster_claimed_period *claim)
{
    if (!muster_periods_has(p, claim))
        return;
    struct muster_claimed_period *e = &p->at[find_period(p, claim)];
    e->holder = 0;
    e->version = NEXT_VERSION;
    p->news = true;
}

bool muster_periods_settle(struct muster_claimed_periods *p,
                           const struct muster_claimed_period *claim, uint64_t stored)
{
    const uint32_t i = find_period(p, claim);
    if (i == p->count)
        return true;
    if (p->at[i].version == 0) { /* its leader may have ended before a majority had it */
        p->at[i].version = NEXT_VERSION;
        p->news = true;
    }
    return p->at[i].version <= stored;
}

uint32_t muster_periods_remove(struct muster_claimed_periods *p, uint64_t job)
{
    const uint32_t before = p->count;
    for (uint32_t i = p->count; i-- > 0;)
        if (p->at[i].job == job)
            drop(p, &p->at[i]);
    if (p->count < before) {
        p->removal = NEXT_VERSION;
        p->news = p->was_written = true;
    }
    return before - p->count;
}

bool muster_periods_takes_place(const struct muster_claimed_periods *p, uint32_t i,
                                muster_time now)
{
    for (const struct muster_claimed_period *e = p->at; e < p->at + p->count; e++)
        if (e->job == p->at[i].job && e->period > p->at[i].period)
            return false;
    return p->at[i].until > now;
}

void muster_periods_name(struct muster_claimed_periods *p, struct muster_bytes name)
{
    for (struct muster_claimed_period *e = p->at; e < p->at + p->count; e++) {
        char id[MUSTER_NAME_MAX + sizeof ":ffffff:"];
        struct muster_text t = muster_text_in(id, sizeof id);
        if (e->name[0] || name.size > MUSTER_NAME_MAX)
            continue;
        muster_text_add_bytes(&t, name);
        if (e->period > 0) {
            muster_text_add(&t, ":");
            muster_text_add_hex(&t, e->length, 1);
            muster_text_add(&t, ":");
        }
        if (job_of(id, strlen(id)) == e->job)
            memcpy(e->name, name.at, name.size);
    }
}

/* ---- the ledger ---- */

static void add_digits(struct muster_text *t, uint64_t value, uint32_t digits)
{
    while (digits-- > 0)
        muster_text_add(t, (const char[]){alphabet[value >> 6 * digits & 63], 0});
}

/* Whole seconds, rounded up. */
static void add_time_left(struct muster_text *t, muster_time until, muster_time now)
{
    const muster_dur left = muster_time_min(muster_time_since(until, now), LIFETIME_MAX);
    add_digits(t, (left + MUSTER_SECOND - 1) / MUSTER_SECOND, TIME_DIGITS);
}

static void add_period(struct muster_text *t, const struct muster_claimed_period *e,
                       muster_time now)
{
    add_digits(t, e->job, JOB_DIGITS);
    add_digits(t, e->period, PERIOD_DIGITS);
    add_digits(t, e->holder, HOLDER_DIGITS);
    add_time_left(t, e->until, now);
    add_digits(t, e->closes, FLAG_DIGITS);
}

bool muster_periods_are_kept(const struct muster_claimed_periods *p, muster_time now)
{
    return p->count > 0 || p->was_written || p->doubt_until > now;
}

/* Returns the bytes that it has used. */
static size_t add_names(const struct muster_claimed_periods *p, size_t room, struct muster_text *t)
{
    size_t used = 0;
    for (uint32_t i = 0; i < p->count && used + 1 + strlen(p->at[i].name) <= room; i++) {
        add_digits(t, strlen(p->at[i].name), 1);
        muster_text_add(t, p->at[i].name);
        used += 1 + strlen(p->at[i].name);
    }
    return used;
}

size_t muster_periods_write(const struct muster_claimed_periods *p, muster_time now, size_t room,
                            size_t spared, struct muster_text *t)
{
    struct muster_claimed_periods kept = *p;
    const size_t most = room / (ENTRY_DIGITS + TIME_DIGITS);
    bool has_merged = false;
    while (kept.count > most) {
        if (!forget_oldest(&kept, now) && (most == 0 || !merge_two(&kept, 0))) {
            kept.count = (uint32_t)most;
            kept.doubt_until = muster_time_add(now, LIFETIME_MAX);
        }
    }
    for (uint32_t i = 0; i < kept.count; i++)
        has_merged |= muster_period_merged_jobs(&kept.at[i]) > 0 && kept.at[i].until > now;
    muster_text_add(t, " @once:");
    add_time_left(t, has_merged ? MUSTER_NEVER : kept.doubt_until, now);
    for (uint32_t i = 0; i < kept.count; i++)
        add_period(t, &kept.at[i], now);
    muster_text_add(t, " 0 @jobs:");
    add_time_left(t, kept.doubt_until, now);
    for (uint32_t i = 0; i < kept.count; i++)
        add_digits(t, kept.at[i].length, TIME_DIGITS);
    size_t used = (size_t)kept.count * (ENTRY_DIGITS + TIME_DIGITS);
    used += add_names(&kept, room > used + spared ? room - used - spared : 0, t);
    muster_text_add(t, " 0");
    return used;
}

void muster_periods_entrusted(struct muster_claimed_periods *p, uint64_t version)
{
    p->news = false;
    if (p->removal == NEXT_VERSION)
        p->removal = version;
    for (uint32_t i = 0; i < p->count; i++)
        if (p->at[i].version == NEXT_VERSION)
            p->at[i].version = version;
}

struct table_reader {
    struct muster_bytes rest;
    muster_time now;
    muster_dur passed;
    bool is_bad;
};

static uint64_t take_digits(struct table_reader *r, uint32_t digits)
{
    uint64_t value = 0;
    r->is_bad |= r->rest.size < digits;
    for (; digits > 0 && r->rest.size > 0; digits--, r->rest.size--) {
        const char *digit = memchr(alphabet, *r->rest.at++, sizeof alphabet - 1);
        r->is_bad |= !digit;
        value = value << 6 | (digit ? (uint64_t)(digit - alphabet) : 0);
    }
    return value;
}

static muster_time take_end(struct table_reader *r)
{
    const muster_dur left = take_digits(r, TIME_DIGITS) * MUSTER_SECOND;
    return muster_time_add(r->now, muster_time_since(left, r->passed));
}

/* False: the word is malformed. */
static bool read_periods(struct muster_claimed_periods *p, struct table_reader *r)
{
    *p = (struct muster_claimed_periods){.doubt_until = take_end(r), .was_written = true};
    while (r->rest.size > 0 && p->count < MUSTER_PERIODS_MAX) {
        struct muster_claimed_period *e = &p->at[p->count++];
        e->job = take_digits(r, JOB_DIGITS);
        e->period = take_digits(r, PERIOD_DIGITS);
        e->holder = take_digits(r, HOLDER_DIGITS);
        e->until = take_end(r);
        e->closes = take_digits(r, FLAG_DIGITS) != 0;
        e->length = muster_period_merged_jobs(e) > 0 ? e->job : 0;
    }
    return !r->is_bad && r->rest.size == 0;
}

static void read_name(struct table_reader *r, char name[MUSTER_NAME_MAX + 1])
{
    const uint64_t size = take_digits(r, 1);
    r->is_bad |= size > r->rest.size || size > MUSTER_NAME_MAX;
    if (r->is_bad)
        return;
    memcpy(name, r->rest.at, (size_t)size);
    r->rest = (struct muster_bytes){r->rest.at + size, r->rest.size - (size_t)size};
}

/* False: the word is malformed. */
static bool read_jobs(struct muster_claimed_periods *p, struct table_reader *r)
{
    p->doubt_until = take_end(r);
    for (uint32_t i = 0; i < p->count; i++)
        p->at[i].length = take_digits(r, TIME_DIGITS);
    for (uint32_t i = 0; i < p->count && r->rest.size > 0; i++)
        read_name(r, p->at[i].name);
    return !r->is_bad && r->rest.size == 0;
}

void muster_periods_inherit(struct muster_claimed_periods *p, muster_time now,
                            struct muster_bytes ledger, muster_dur passed, bool is_damaged)
{
    struct table_reader r = {.now = now, .passed = passed};
    uint64_t unused;
    if (muster_ledger_find_entry(ledger, "@once", &r.rest, &unused) &&
        (!read_periods(p, &r) ||
         (muster_ledger_find_entry(ledger, "@jobs", &r.rest, &unused) && !read_jobs(p, &r)))) {
        *p = (struct muster_claimed_periods){0};
        is_damaged = true;
    }
    for (uint32_t i = 0; i < p->count; i++)
        p->at[i].version = 0;
    p->removal = 0;
    if (is_damaged)
        p->doubt_until = muster_time_add(now, LIFETIME_MAX);
}
