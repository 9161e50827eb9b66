/* SPDX-License-Identifier: Apache-2.0 */
/* Property: an acknowledged history record stays on the disk until it may go, and goes then; and
 * none tells of an action that never ended. */
#include "core/base/text.h"
#include "sim/musterd/check/orders.h"
#include "sim/scenario.h"
#include "sim/world.h"
#include "sim/world/machines/history_lines.h"

#define KEPT      16                     /* two batches, and more lines than a DURABLE shows */
#define TRIM_LATE (3600 * MUSTER_SECOND) /* of what is too old to stay: disks may be slow */

struct ended {
    uint64_t intent;
    uint64_t result;
    muster_time time;
};

/* A line that the disk has, or had. */
struct line {
    uint64_t end;      /* the byte behind it, counted from the first there ever was */
    muster_time ended; /* true time; MUSTER_NEVER: not known */
};

struct process {
    RING(struct ended, KEPT) ended;
    RING(uint64_t, KEPT) on_disk; /* intents whose line was seen durable */
    RING(struct line, 64) lines;  /* those whose going is judged */
    uint64_t known;               /* number of the first line behind which none was missed */
    uint64_t size, trimmed;       /* of the file when it was last seen: size counts both */
    bool blind;                   /* the last sync brought more than its record shows */
};

HANDLER_DOES(on_ended, struct process, p,
             *RING_ADD(&p->ended) = (struct ended){r->action_ended.intent, r->action_ended.result,
                                                   r->time})

/* ---- lines that come ---- */

static void judge_line(struct process *p, struct muster_world *w, const struct muster_record *r,
                       struct muster_bytes text, uint64_t end)
{
    struct muster_history_line line;
    if (!muster_history_line_read(text, &line))
        return;
    struct line *kept = RING_ADD(&p->lines);
    *kept = (struct line){end, MUSTER_NEVER};
    *RING_ADD(&p->on_disk) = line.intent;
    for (uint64_t i = 0; i < RING_KEPT(&p->ended); i++) {
        const struct ended *one = &p->ended.at[i];
        if (one->intent != line.intent ||
            !muster_text_equal(line.result, muster_result_text(one->result)))
            continue;
        kept->ended = one->time;
        return;
    }
    if (!RING_FORGETS(&p->ended)) /* else the end may have been forgotten here */
        muster_violated(w,
                        "the history on the disk of %s says that intent " U64
                        " ended as %.*s, which it never did",
                        name_of(w, r), line.intent, (int)line.result.size,
                        (const char *)line.result.at);
}

static void judge_lines(struct process *p, struct muster_world *w, const struct muster_record *r,
                        uint64_t total)
{
    uint64_t shown_from = total - r->data.size;
    struct muster_bytes rest = r->data, line;
    /* Else the first line lacks its beginning. */
    bool whole = shown_from <= r->durable.trimmed || shown_from == p->size;
    p->blind = shown_from > p->size;
    if (p->blind)
        p->known = p->lines.count;
    while (muster_text_split(&rest, '\n', &line)) {
        uint64_t end = total - rest.size;
        if (whole && end > p->size)
            judge_line(p, w, r, line, end);
        whole = true;
    }
    p->size = total;
}

/* ---- lines that go ---- */

static struct muster_history_bounds bounds_of(const struct muster_config *c)
{
    const struct muster_intents_options *o = muster_check_options(c);
    struct muster_intents_options basic;
    muster_intents_options_basic(&basic);
    return o ? o->history : basic.history;
}

/* A line with so many newer ones behind it went, or stays. */
static void judge_going(struct muster_world *w, const struct muster_record *r,
                        const struct line *line, uint64_t newer, bool went)
{
    const struct muster_config *c = config_of(w, r);
    const struct muster_history_bounds bounds = bounds_of(c);
    muster_dur age = muster_time_since(r->time, line->ended);
    bool clocks = (muster_world_scenario(w)->assumptions & MUSTER_ASSUME_DRIFT) != 0;
    bool dated = clocks && line->ended != MUSTER_NEVER;
    muster_judged(w);
    if (went && newer < bounds.entries_max && dated &&
        muster_check_with_drift(c, age) < bounds.retention)
        VIOLATED(w, r,
                 "gave up a history record that was " SECONDS " old and had " U64
                 " newer ones: it keeps %u, and each for " SECONDS,
                 SECONDS_OF(age), newer, bounds.entries_max, SECONDS_OF(bounds.retention));
    else if (!went && newer >= bounds.entries_max)
        muster_violated(w, "the history on the disk of %s has more than %u records", name_of(w, r),
                        bounds.entries_max);
    else if (!went && dated && age > muster_check_with_drift(c, bounds.retention) + TRIM_LATE)
        muster_violated(w,
                        "the history on the disk of %s has a record that is " SECONDS
                        " old: it keeps each for " SECONDS,
                        name_of(w, r), SECONDS_OF(age), SECONDS_OF(bounds.retention));
}

static void judge_trimmed(struct process *p, struct muster_world *w, const struct muster_record *r)
{
    uint64_t kept = RING_KEPT(&p->lines), known = p->lines.count - p->known;
    for (uint64_t i = kept < known ? kept : known; i-- > 0;) {
        const struct line *line = RING_NEWEST(&p->lines, i);
        if (line->end > p->trimmed)
            judge_going(w, r, line, i, line->end <= r->durable.trimmed);
    }
    p->trimmed = r->durable.trimmed;
}

/* ---- the disk ---- */

HANDLER(on_durable, struct process, p)
{
    uint64_t total = r->durable.size + r->durable.trimmed;
    if (r->durable.file != MUSTER_HISTORY_FILE)
        return;
    if (total < p->size) {
        muster_judged(w);
        muster_violated(w,
                        "the history on the disk of %s had " U64
                        " bytes acknowledged and has only " U64 " now",
                        name_of(w, r), p->size, total);
        return;
    }
    judge_lines(p, w, r, total);
    judge_trimmed(p, w, r);
}

HANDLER(on_acknowledged, const struct process, p)
{
    if (p->blind)
        return;
    muster_judged(w);
    for (uint64_t i = 0; i < RING_KEPT(&p->on_disk); i++)
        if (p->on_disk.at[i] == r->history_durable.intent)
            return;
    VIOLATED(w, r,
             "says that the record of intent " U64 " is durable, but its disk does not hold it",
             r->history_durable.intent);
}

HANDLER(on_crash, struct process, p)
{
    if (r->crash.disk != DISK_LOST)
        return;
    muster_forget(p, w, r);
    p->ended.count = KEPT + 1; /* nothing is known of what ended before */
}

static const struct muster_on on[] = {
    {NOTE(ACTION_ENDED), on_ended},
    {NOTE(HISTORY_DURABLE), on_acknowledged},
    {EVENT(DURABLE), on_durable},
    {EVENT(CRASH), on_crash},
    {0},
};

const struct muster_property muster_check_history_kept = {
    .name = "history_kept",
    .rule = "an acknowledged history record stays on disk for its retention, and none is invented",
    .explain =
        "Cooldowns, limits and audits depend on the history, and a record acknowledged before it "
        "is durable is lost in a crash (rule R16; a common bug, Pillai et al. 2014). Checked "
        "against synced bytes. Every valid line must match an actual outcome. A record expires "
        "after history_retention_days (checked hourly) or max_history_entries newer records, and "
        "is removed by the next sync. A violation means that HISTORY_DURABLE was emitted without "
        "a successful sync, a line was written for a running intent, or a TRIM removes too much "
        "or too little.",
    .assumes = MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = muster_to_members,
    .per_process = sizeof(struct process),
    .on = on,
};
