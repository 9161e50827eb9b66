/* SPDX-License-Identifier: Apache-2.0 */
/* Turns reports of anomalies into entries. A health source repeats an anomaly with every sample,
 * and such a series becomes one entry that `persists`. */
#include "sim/musterd/incident/findings.h"

#include "core/node/status_exchange.h"

#include <inttypes.h>
#include <stdlib.h>

#define SERIES_WANTED 100   /* beyond that, small changes of severity and confidence are ignored */
#define REPEATS_MAX   90000 /* of one entry; a scenario allows a little more */

struct series {
    struct muster_anomaly_report report; /* the first one */
    uint16_t member;
    muster_time first, last;
    muster_time renewed; /* the last report that did not stand */
    uint64_t count;
    bool is_open;
};

struct all_series {
    LIST_OF(struct series) list;
    bool has_metadata;
};

static bool is_near(uint32_t a, uint32_t b, uint32_t tolerance_ppm)
{
    return (a > b ? a - b : b - a) <= tolerance_ppm;
}

/* A source also reports an anomaly as new once it has stood for its whole lifetime. */
static bool continues(const struct findings *f, const struct series *s, muster_time at,
                      const struct muster_anomaly_report *r, uint32_t tolerance_ppm)
{
    const struct muster_config *c = findings_config(f);
    const muster_dur gap = 2 * c->heartbeat_every + c->request_timeout;
    const bool is_renewal =
        s->count > 1 && at - s->renewed + gap >= muster_config_anomaly_lifetime(c);
    return (r->stands || is_renewal) && at - s->last <= gap &&
           r->recurrence == s->report.recurrence &&
           is_near(r->severity_ppm, s->report.severity_ppm, tolerance_ppm) &&
           is_near(r->confidence_ppm, s->report.confidence_ppm, tolerance_ppm);
}

static struct series *open_series(struct all_series *all, uint16_t member, struct muster_bytes type)
{
    for (size_t i = all->list.count; i-- > 0;) {
        struct series *s = &all->list.at[i];
        if (s->member == member && s->report.type.size == type.size &&
            memcmp(s->report.type.at, type.at, type.size) == 0)
            return s->is_open ? s : NULL;
    }
    return NULL;
}

static void collect(const struct findings *f, uint32_t tolerance_ppm, struct all_series *all)
{
    const struct evidence *e = f->e;
    all->list.count = 0;
    for (size_t i = 0; i < e->seen.count && e->seen.at[i].at < f->end; i++) {
        const struct sighting *x = &e->seen.at[i];
        if (x->kind != SEEN_ORDER || x->at < f->begin ||
            (x->order.verb != MUSTER_VERB_ANOMALY && x->order.verb != MUSTER_VERB_ANOMALY_OVER))
            continue;
        const struct muster_anomaly_report r =
            muster_anomaly_parse(muster_text_bytes(x->order.text));
        struct series *s = open_series(all, x->member, r.type);
        all->has_metadata |= r.metadata.size > 0;
        if (x->order.verb == MUSTER_VERB_ANOMALY_OVER) {
            if (s)
                s->is_open = false;
        } else if (s && continues(f, s, x->at, &r, tolerance_ppm)) {
            s->last = x->at;
            s->renewed = r.stands ? s->renewed : x->at;
            s->count++;
        } else {
            *LIST_ADD(&all->list) = (struct series){r, x->member, x->at, x->at, x->at, 1, true};
        }
    }
}

static const char *write_fact(struct evidence *e, const char *name, uint32_t value,
                              const char *unit)
{
    if (value == MUSTER_NOT_REPORTED)
        return "";
    return evidence_text(e, ", %s: %" PRIu32 "%s", name, value, unit);
}

static void add_series(struct findings *f, const struct series *s)
{
    struct evidence *e = f->e;
    const struct muster_anomaly_report *r = &s->report;
    const char *name = e->names[s->member], *first = evidence_time(e, s->first, false);
    const char *what = evidence_text(e, "anomaly: {type: %s%s%s%s%s%s}, on: %s",
                                     evidence_quote(e, r->type),
                                     write_fact(e, "severity", r->severity_ppm, "ppm"),
                                     write_fact(e, "confidence", r->confidence_ppm, "ppm"),
                                     write_fact(e, "recurrence", r->recurrence, ""),
                                     r->stands ? ", stands: true" : "",
                                     s->count > 1 ? ", persists: true" : "", name);
    if (s->count == 1) {
        (void)findings_add_instant(f, s->first, what,
                                   evidence_text(e, "%s is told so at %s.", name, first));
        return;
    }
    const char *why = evidence_text(e, "%s is told so %" PRIu64 " times, from %s to %s.", name,
                                    s->count, first, evidence_time(e, s->last, false));
    const muster_dur mean = (s->last - s->first) / muster_time_min(s->count - 1, REPEATS_MAX);
    findings_add(f, FOUND_STATE, (struct span){s->first, s->last}, what, why)->every =
        muster_time_max(mean + MUSTER_MILLISECOND / 2, MUSTER_MILLISECOND);
}

void find_anomalies(struct findings *f)
{
    struct all_series all = {0};
    uint32_t tolerance_ppm = 0;
    collect(f, tolerance_ppm, &all);
    const size_t exact = all.list.count;
    while (all.list.count > SERIES_WANTED && tolerance_ppm < MUSTER_PPM / 10) {
        tolerance_ppm = tolerance_ppm > 0 ? 2 * tolerance_ppm : MUSTER_PPM / 80;
        collect(f, tolerance_ppm, &all);
    }
    if (all.list.count < exact)
        evidence_remark(f->e, evidence_text(f->e,
                                            "Changes of up to %" PRIu32 "ppm in the severity and "
                                            "confidence of a standing anomaly are left out.",
                                            tolerance_ppm));
    if (all.has_metadata)
        evidence_remark(f->e,
                        "The metadata of anomalies are left out; no decision depends on them.");
    for (size_t i = 0; i < all.list.count; i++)
        add_series(f, &all.list.at[i]);
    free(all.list.at);
}
