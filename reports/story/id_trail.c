/* SPDX-License-Identifier: Apache-2.0 */
/* See id_trail.h. */
#include "reports/story/id_trail.h"

#include "reports/logs/log_lines.h"
#include "reports/printable.h"
#include "reports/story/clue_time.h"
#include "reports/story/impossible_read.h"
#include "reports/story/named_id.h"
#include "reports/story/teller.h"
#include "reports/traffic/broker_traffic.h"
#include "reports/traffic/deliveries.h"
#include "sim/document/document_parts.h"
#include "sim/history/workload.h"

#include <string.h>

#define TEXT_SIZE     36000 /* holds the data of any record */
#define HEAD          60    /* bytes of a long line that are shown: its beginning … */
#define BEFORE        20    /* … and those around the id */
#define AFTER         30
#define LINES_MAX     (MUSTER_TRAIL_LINES - 2)
#define RECENT        4  /* steps, whose connections a fault may have hit */
#define LATER_FAULTS  3  /* after the last step */
#define ALIKE_MAX     2  /* steps of one wording between two faults; more are polling or retries */
#define WORDINGS_MAX  64
#define HEAD_DISTANCE 32 /* messages of the run from the head of a request to its body */
#define IDS_MAX       8  /* that are tried */

/* A trail that is too long loses its lowest ranks, and of those the earliest lines. */
enum rank {
    ASIDE,    /* a reply, or a fault at another call */
    ORDINARY, /* a request or a log line */
    BROKERED, /* a publication, a delivery or an acknowledgment */
    CRUCIAL,  /* the first step, a fault, and each call like one at which a fault came */
};

struct line {
    const char *text;
    enum rank rank;
    uint64_t record;  /* its number */
    const char *call; /* may be null */
};

struct trail {
    const struct muster_trace *trace;
    struct muster_story *story; /* null until a record has the id */
    struct muster_memory *memory;
    struct muster_named_id id;
    char *text; /* TEXT_SIZE bytes to work in */
    struct line line[LINES_MAX + 1];
    size_t lines, left_out, steps, next_fault;
    size_t earlier_faults; /* before the first step */
    struct muster_record last; /* step, without its data */
    const char *last_text;
    uint64_t connection[RECENT];
    uint32_t checker; /* the node whose final checks have begun, or MUSTER_ANY */
    uint64_t wording[WORDINGS_MAX];
    size_t wordings;
    struct broker_traffic brokers;
};

static void add_line(struct trail *x, const struct muster_record *r, enum rank rank,
                     const char *text)
{
    struct line *new = &x->line[x->lines++], *least = x->line;
    *new = (struct line){
        muster_tool_format(x->memory, "%10s  %s", muster_clue_time(r->time, x->memory), text), rank,
        r->number};
    if (r->kind == MUSTER_EVENT_NET_SENT && r->call)
        new->call = muster_tool_format(x->memory, "%u %s", r->process, r->call);
    for (struct line *l = x->line; l < new; l++)
        if (l > x->line && l->rank == CRUCIAL && l->call && new->call &&
            strcmp(l->call, new->call) == 0)
            new->rank = CRUCIAL;
    for (struct line *l = x->line; l <= new; l++)
        least = l->rank < least->rank ? l : least;
    if (x->lines <= LINES_MAX)
        return;
    least += least == x->line; /* the first step stays */
    memmove(least, least + 1, (size_t)(new - least) * sizeof *least);
    x->lines--;
    x->left_out++;
}

/* ---- faults ---- */

static bool has_struck(const struct fault *f)
{
    static const char *const harmless[] = {"name", "work", "exec", "resume", "heal", NULL};
    static const char *const of_nodes[] = {"crash", "stop", "restart", "pause", NULL};
    return !muster_word_is_one_of(f->verb, harmless) &&
           (muster_member_set_count(f->struck) > 0 || !muster_word_is_one_of(f->verb, of_nodes));
}

/* Mark the message at which a fault came, or add it: a COMMIT has no id, but it matters. Returns
 * false if it was on another connection. */
static bool add_trigger(struct trail *x, uint64_t cause)
{
    struct muster_told told;
    bool is_on_way = false;
    if (cause == 0 || muster_trace_at(x->trace, cause - 1)->kind != MUSTER_EVENT_NET_SENT)
        return true;
    muster_story_told(x->story, cause - 1, &told);
    const struct muster_record *r = muster_trace_at(x->trace, cause - 1);
    for (size_t i = 0; i < RECENT; i++)
        is_on_way |= r->connection > 0 && r->connection == x->connection[i];
    if (is_on_way && x->line[x->lines - 1].record == cause)
        x->line[x->lines - 1].rank = CRUCIAL;
    else if (is_on_way && r->connection == x->last.connection && cause > x->last.number &&
             strlen(told.words) <= 2 * HEAD)
        add_line(x, r, CRUCIAL, told.words);
    return is_on_way;
}

/* Add up to `most` of the faults before a record. Those that were over before the first step, at
 * `now`, cannot have met the id. */
static void add_faults(struct trail *x, size_t record, muster_time now, size_t most)
{
    const struct teller *t = x->story->teller;
    for (; most > 0 && x->next_fault < t->fault_count; x->next_fault++) {
        const struct fault *f = &t->fault[x->next_fault];
        const bool ends = f->to > f->from && !f->is_active;
        if (f->record >= record)
            return;
        if (!has_struck(f) || (x->steps == 0 && !f->is_active && f->to < now))
            continue;
        const struct muster_record fired = *muster_trace_at(x->trace, f->record);
        const bool is_on_way = add_trigger(x, fired.cause);
        add_line(x, &fired, is_on_way || strcmp(f->verb, "reset") != 0 ? CRUCIAL : ASIDE,
                 muster_tool_format(x->memory, "-- %s%s%s", f->words, ends ? ", until " : "",
                                    ends ? muster_clue_time(f->to, x->memory) : ""));
        x->wordings = 0;
        most--;
    }
}

/* ---- steps ---- */

static int whole_characters(const char *text, size_t size)
{
    size = strnlen(text, size);
    while (size > 0 && (text[size] & 0xc0) == 0x80)
        size--;
    return (int)size;
}

/* The beginning says who sent or printed what, so it stays. */
static const char *shorten(const struct trail *x, const char *who, const char *text)
{
    const char *id = muster_id_find(&x->id, text);
    const size_t at = id ? (size_t)(id - text) : 0;
    const bool has_gap = at > HEAD + 2 * BEFORE;
    const int from = has_gap ? whole_characters(text, at - BEFORE) : 0;
    const int end =
        whole_characters(text, muster_time_max(at + strlen(x->id.text) + AFTER, 2 * HEAD));
    return muster_tool_format(x->memory, "%s%.*s%s%.*s%s", who,
                              has_gap ? whole_characters(text, HEAD) : 0, text, has_gap ? "…" : "",
                              end - from, text + from, text[end] ? "…" : "");
}

static const char *name_link(const struct trail *x, const struct muster_record *r)
{
    return muster_tool_format(x->memory, "%s → %s: ", x->trace->names[r->process],
                              muster_peer_name(x->trace, r->net_sent.peer));
}

/* A broker's framing says less than the name of the call. */
static const char *describe_at_broker(const struct trail *x, const struct muster_record *r,
                                      const char *what)
{
    const char *id = muster_id_find(&x->id, x->text), *from = id;
    while (from > x->text && id - from < BEFORE && from[-1] != ' ')
        from--;
    from = x->text + whole_characters(x->text, (size_t)(from - x->text));
    const char *end = id + strlen(x->id.text);
    end += muster_time_min(strcspn(end, " "), AFTER);
    return muster_tool_format(x->memory, "%s%s …%.*s…", name_link(x, r), what,
                              whole_characters(from, (size_t)(end - from)), from);
}

/* The label of a message may have lost the id. x->text has the record's data. */
static const char *describe(struct trail *x, size_t index, const struct muster_record *r)
{
    struct muster_told told;
    if (r->kind == MUSTER_LOG_LINE)
        return shorten(x, muster_tool_format(x->memory, "%s | ", x->trace->names[r->process]),
                       x->text);
    muster_story_told(x->story, index, &told);
    if (muster_id_find(&x->id, told.words) && r->call && !muster_trace_at(x->trace, index)->call)
        return muster_tool_format(x->memory, "%s  [of %s]", shorten(x, "", told.words), r->call);
    if (muster_id_find(&x->id, told.words))
        return shorten(x, "", told.words);
    const size_t at = (size_t)(muster_id_find(&x->id, x->text) - x->text);
    return shorten(
        x, muster_tool_format(x->memory, "%.*s…", whole_characters(told.words, HEAD), told.words),
        x->text + whole_characters(x->text, muster_time_since(at, BEFORE)));
}

static bool is_reply(const struct muster_record *r)
{
    return r->kind == MUSTER_EVENT_NET_SENT ? !r->call : r->kind == MUSTER_IN_REPLY;
}

/* What a final check asks and gets would mention the id, too. Others may still work on it. */
static bool is_of_check(const struct trail *x, const struct muster_record *r)
{
    return x->checker != MUSTER_ANY && (r->process == x->checker || is_reply(r));
}

/* A client prints the reply that it has got, and a check its complaint. */
static bool is_echo(const struct trail *x, const struct muster_record *r)
{
    return r->kind == MUSTER_LOG_LINE &&
           (strstr(x->trace->evidence.quote, x->text) ||
            (x->last.kind == MUSTER_EVENT_NET_SENT && x->last.net_sent.peer == r->process &&
             strstr(x->last_text, x->text)));
}

static bool is_repeat(struct trail *x, const struct muster_record *r)
{
    const uint64_t wording =
        muster_line_wording(muster_text_bytes(x->text), NULL, 0) + r->process + r->kind;
    size_t alike = 0;
    for (size_t i = 0; i < x->wordings && i < WORDINGS_MAX; i++)
        alike += x->wording[i] == wording;
    if (alike < ALIKE_MAX)
        x->wording[x->wordings++ % WORDINGS_MAX] = wording;
    return alike >= ALIKE_MAX;
}

static bool has(const struct muster_record *r, const char *text)
{
    return r->data.size > 0 && memmem(r->data.at, r->data.size, text, strlen(text));
}

/* Put the data of a record into x->text. */
static void read_data(struct trail *x, const struct muster_record *r)
{
    struct muster_text text = muster_text_in(x->text, TEXT_SIZE);
    muster_printable_add(&text, r->data, ' ');
}

/* The body of a request may follow its head in a message without a call. Null for a reply. */
static const char *find_call(struct trail *x, size_t i)
{
    const struct muster_kinds sent = muster_kinds_of(MUSTER_EVENT_NET_SENT);
    const struct muster_record own = *muster_trace_at(x->trace, i);
    for (size_t left = HEAD_DISTANCE; left > 0 && i != MUSTER_NO_RECORD; left--) {
        const struct muster_record *r = muster_trace_at(x->trace, i);
        if (r->connection == own.connection && r->process != own.process)
            break;
        if (r->connection == own.connection && r->call)
            return muster_memory_copy(x->memory, r->call, strlen(r->call));
        i = muster_trace_find_back(x->trace, &sent, i);
    }
    return NULL;
}

/* A reset that waits for a reply also takes what is sent on its connection in the meantime. */
static void add_pending_resets(struct trail *x, uint64_t connection)
{
    const struct teller *t = x->story->teller;
    for (size_t i = 0; i < RECENT; i++)
        if (x->connection[i] == connection)
            return;
    for (const struct fault *f = t->fault; f < t->fault + x->earlier_faults; f++) {
        const struct muster_record fired = *muster_trace_at(x->trace, f->record);
        const struct muster_record *r =
            fired.cause > 0 ? muster_trace_at(x->trace, fired.cause - 1) : NULL;
        if (r && r->kind == MUSTER_EVENT_NET_SENT && r->connection == connection &&
            strcmp(f->verb, "reset") == 0)
            add_line(x, &fired, CRUCIAL, muster_tool_format(x->memory, "-- %s", f->words));
    }
}

static void add_own_step(struct trail *x, const struct muster_record *r, enum rank rank,
                         const char *text, const char *data)
{
    if (x->steps == 0)
        x->earlier_faults = x->next_fault;
    if (r->kind == MUSTER_EVENT_NET_SENT)
        add_pending_resets(x, r->connection);
    add_line(x, r, x->steps == 0 ? CRUCIAL : rank, text);
    x->last = *r;
    x->connection[x->steps % RECENT] = r->kind == MUSTER_EVENT_NET_SENT ? r->connection : 0;
    x->last_text = muster_memory_copy(x->memory, data, strlen(data));
    x->steps++;
}

static void see_acknowledgment(struct trail *x, size_t index)
{
    struct muster_record r = *muster_trace_at(x->trace, index);
    char name[MUSTER_CALL_SIZE];
    if (r.kind != MUSTER_EVENT_NET_SENT || r.process >= x->trace->members ||
        !broker_traffic_see(&x->brokers, &r, name))
        return;
    r.call = name;
    add_faults(x, index, r.time, SIZE_MAX);
    const char *text =
        muster_tool_format(x->memory, "%s%s, after that delivery", name_link(x, &r), name);
    add_own_step(x, &r, BROKERED, text, "");
}

/* Whether a broker hands the item to a client, maybe among others. */
static bool is_delivery(struct trail *x, size_t index)
{
    const struct muster_record *r = muster_trace_at(x->trace, index);
    if (r->kind != MUSTER_EVENT_NET_SENT)
        return false;
    /* The text has as many occurrences before the id as the data. */
    const char *id = muster_id_find(&x->id, x->text);
    const uint8_t *found = r->data.at;
    for (const char *at = x->text; found && (at = strstr(at, x->id.text)) && at <= id; at++) {
        const size_t left = r->data.size - (size_t)(found - r->data.at);
        found = memmem(found, left, x->id.text, strlen(x->id.text));
        found += found != NULL;
    }
    return found && broker_traffic_note_item(&x->brokers, r, (size_t)(found - r->data.at));
}

static void see(struct trail *x, size_t index)
{
    see_acknowledgment(x, index);
    struct muster_record r = *muster_trace_at(x->trace, index);
    if (r.kind == MUSTER_EVENT_FINAL_STARTED ||
        (r.kind == MUSTER_EVENT_OP_INVOKE && is_final_operation(&r)))
        x->checker = r.process;
    if (r.process >= x->trace->members || !has(&r, x->id.text) ||
        (r.kind != MUSTER_LOG_LINE && !muster_log_is_traffic(x->trace, &r)))
        return;
    read_data(x, &r);
    r.call = r.kind == MUSTER_EVENT_NET_SENT ? find_call(x, index) : NULL;
    if (!muster_id_find(&x->id, x->text) || is_echo(x, &r))
        return;
    const bool is_for_check = r.kind == MUSTER_EVENT_NET_SENT && r.net_sent.peer == x->checker;
    const bool delivers = !is_for_check && is_delivery(x, index);
    if (!delivers && is_of_check(x, &r))
        return;
    x->story = x->story ? x->story : muster_story_tell(x->trace);
    add_faults(x, index, r.time, SIZE_MAX);
    if (is_repeat(x, &r) && !delivers)
        return;
    if (delivers || (r.call && broker_traffic_has(&x->brokers, r.connection)))
        add_own_step(x, &r, BROKERED, describe_at_broker(x, &r, delivers ? "delivers" : r.call),
                     x->text);
    else
        add_own_step(x, &r, is_reply(&r) ? ASIDE : ORDINARY, describe(x, index, &r), x->text);
}

/* Returns whether the programs have handled the id. */
static bool follow(struct trail *x, struct muster_named_id id)
{
    const muster_time until = muster_time_of_failure(x->trace);
    const size_t end = muster_trace_until(x->trace, until);
    x->id = id;
    x->checker = MUSTER_ANY;
    for (size_t i = 0; i < end; i++)
        see(x, i);
    broker_traffic_clear(&x->brokers);
    if (x->steps > 0)
        add_faults(x, end, 0, LATER_FAULTS);
    return x->steps > 0;
}

/* ---- which id ---- */

/* wanted: null, or the only one to try. */
static bool follow_any(struct trail *x, const char *words, const char *wanted)
{
    struct muster_named_id id;
    struct muster_id_cursor at = {0};
    for (size_t tried = 0; tried < IDS_MAX && muster_id_next(words, &at, &id, x->memory);) {
        bool is_skipped = wanted && strcmp(id.text, wanted) != 0;
        for (uint32_t node = 0; node < x->trace->members; node++)
            is_skipped |= strcmp(id.text, x->trace->names[node]) == 0;
        tried += !is_skipped;
        if (!is_skipped && follow(x, id))
            return true;
    }
    return false;
}

/* A job's name is certainly an id. If it is a number, the line that reported it has its noun. */
static bool follow_job(struct trail *x, uint64_t record)
{
    if (record == 0 || record > x->trace->count)
        return false;
    read_data(x, muster_trace_at(x->trace, record - 1));
    const char *job = muster_memory_copy(x->memory, x->text, strlen(x->text));
    if (job[strspn(job, "0123456789")])
        return follow(x, (struct muster_named_id){job});
    while (record > 1 && muster_trace_at(x->trace, record - 1)->kind != MUSTER_LOG_LINE)
        record--;
    read_data(x, muster_trace_at(x->trace, record - 1));
    return follow_any(x, muster_memory_copy(x->memory, x->text, strlen(x->text)), job);
}

const char *muster_words_with_id(const struct muster_trace *t, struct muster_memory *m)
{
    const struct muster_evidence *e = &t->evidence;
    if (e->reason == MUSTER_REASON_LOST_ITEMS || e->reason == MUSTER_REASON_DUPLICATE_ITEMS)
        return e->subject;
    if (e->reason == MUSTER_REASON_ANOMALY) {
        const char *missed = muster_missed_write(t, m);
        const char *item = missed ? strstr(missed, MUSTER_ITEM_PREFIX) : NULL;
        return item ? item : "";
    }
    const bool is_of_check =
        e->reason == MUSTER_REASON_COMMAND_FAILED || e->reason == MUSTER_REASON_VIOLATED ||
        e->reason == MUSTER_REASON_BROKEN_INVARIANT || e->reason == MUSTER_REASON_ASSERTION ||
        e->reason == MUSTER_REASON_FORBIDDEN_EVENT;
    return is_of_check ? e->quote : "";
}

static bool follow_named_id(struct trail *x)
{
    const struct muster_evidence *e = &x->trace->evidence;
    if (e->reason == MUSTER_REASON_JOB_REPEATED)
        return follow_job(x, e->record[0]);
    return follow_any(x, muster_words_with_id(x->trace, x->memory), NULL);
}

const char *const *muster_id_trail(const struct muster_trace *t, struct muster_memory *m)
{
    const char **all = muster_memory_take(m, (MUSTER_TRAIL_LINES + 1) * sizeof *all), **next = all;
    struct trail x = {t, .memory = m, .text = muster_memory_take(m, TEXT_SIZE)};
    if (!muster_trace_has_programs(t) || !follow_named_id(&x))
        return all;
    *next++ = muster_tool_format(m, "the way of %s%s%s:", x.id.noun ? x.id.noun : "",
                                 x.id.noun ? " " : "", x.id.text);
    for (size_t i = 0; i < x.lines; i++)
        *next++ = x.line[i].text;
    if (x.left_out > 0)
        *next = muster_tool_format(m, "  and %zu more in `muster logs --network`", x.left_out);
    muster_story_free(x.story);
    return all;
}
