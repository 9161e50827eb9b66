/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a process counts how often an anomaly has come as its detector does. */
#include "core/base/text.h"
#include "sim/musterd/check/orders.h"

/* A report that made the anomaly come. */
struct coming {
    muster_time at; /* true time */
    bool is_sure;   /* false: it was said to stand, and may have been over */
};

/* The reports of one type, since its process started. */
struct anomaly {
    char type[MUSTER_NAME_MAX + 1]; /* empty: a free place */
    RING(struct coming, MUSTER_RECURRENCE_TIMES_MAX) comings;
    muster_time told; /* true time; of the newest report */
    bool counted;     /* the detector has given a number itself */
};

struct process {
    bool crowded; /* it may have forgotten some of them */
    struct anomaly anomaly[MUSTER_ANOMALIES_MAX];
};

static struct anomaly *place_of(struct process *p, struct muster_bytes type)
{
    for (uint32_t i = 0; i < MUSTER_ANOMALIES_MAX; i++) {
        struct anomaly *one = &p->anomaly[i];
        if (one->type[0] == 0)
            memcpy(one->type, type.at, type.size);
        if (muster_text_equal(type, one->type))
            return one;
    }
    return NULL;
}

HANDLER(on_command, struct process, p)
{
    if (r->in_command.verb == MUSTER_VERB_ANOMALY_OVER) {
        struct anomaly *over = place_of(p, muster_check_read_report(r->data).type);
        if (over)
            over->told = 0;
    }
    if (r->in_command.verb != MUSTER_VERB_ANOMALY)
        return;
    const struct muster_check_report report = muster_check_read_report(r->data);
    const muster_dur active = config_of(w, r)->enhanced->active_for;
    struct anomaly *one = place_of(p, report.type);
    p->crowded |= one == NULL;
    if (!one)
        return;
    muster_dur shortest =
        active - (muster_check_with_drift(muster_check_config(w), active) - active);
    bool over = one->told == 0 || muster_time_since(r->time, one->told) >= shortest;
    if (!report.stands || over)
        *RING_ADD(&one->comings) = (struct coming){r->time, !report.stands};
    one->counted |= report.counted;
    one->told = r->time;
}

/* A note on an anomaly begins with its type. */
static bool is_of(struct muster_bytes text, const char *type)
{
    size_t n = strlen(type);
    return text.size >= n && memcmp(text.at, type, n) == 0 &&
           (text.size == n || text.at[n] == ':' || text.at[n] == ',');
}

/* The comings that are at most `window` older than `until`. */
static uint64_t count_comings(const struct anomaly *one, muster_time until, muster_dur window,
                              bool only_sure)
{
    uint64_t n = 0;
    for (uint64_t i = 0; i < RING_KEPT(&one->comings); i++) {
        const struct coming *c = RING_NEWEST(&one->comings, i);
        n += muster_time_since(until, c->at) <= window && (c->is_sure || !only_sure);
    }
    return n;
}

/* A note may repeat the number of the last report, or count anew. */
HANDLER(on_anomaly, const struct process, p)
{
    uint64_t counted = r->anomaly.recurrence;
    const muster_dur window = config_of(w, r)->enhanced->phases.recurrence_window;
    const muster_dur drift = muster_check_with_drift(muster_check_config(w), window) - window;
    if (p->crowded || counted >= MUSTER_RECURRENCE_TIMES_MAX)
        return;
    for (uint32_t i = 0; i < MUSTER_ANOMALIES_MAX && p->anomaly[i].type[0]; i++) {
        const struct anomaly *one = &p->anomaly[i];
        if (one->counted || !is_of(r->data, one->type) || one->comings.count == 0)
            continue;
        const muster_time last = RING_NEWEST(&one->comings, 0)->at;
        const uint64_t least = count_comings(one, r->time, window - drift, true);
        const uint64_t most = count_comings(one, last, window + drift, false);
        JUDGE(w, r, counted <= most && counted >= least,
              "counts that %s has come " U64 " times; its detector has said so " U64 " times",
              one->type, counted, counted > most ? most : least);
    }
}

static const struct muster_on on[] = {
    {INPUT(COMMAND), on_command},
    {NOTE(ANOMALY), on_anomaly},
    {EVENT(RESTART), muster_forget},
    {0},
};

const struct muster_property muster_check_recurrence_counted = {
    .name = "recurrence_counted",
    .rule = "an anomaly's recurrence count matches its detector's reports, and does not grow when "
            "it merely persists or worsens",
    .explain =
        "For a recurring fault, a policy abandons what has not helped and enters safe mode. "
        "Repeated reports of one persisting fault must not trigger that, and a recurring fault "
        "must not look new. Checked by comparing reports within recurrence_window_seconds with "
        "the count in the process's events; not if the detector supplies the count, or with more "
        "types than a process tracks. A violation means that reports are counted instead of "
        "faults, or that expired faults still count.",
    .assumes = MUSTER_ASSUME_DRIFT,
    .by_default = true,
    .applies = muster_to_enhanced,
    .per_process = sizeof(struct process),
    .on = on,
};
