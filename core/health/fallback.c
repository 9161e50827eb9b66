/* SPDX-License-Identifier: Apache-2.0 */
/* The fallback manager: see fallback.h. */
#include "core/health/fallback.h"

#include "core/notes.h"

#include <assert.h>
#include <string.h>

/* muster_fallback_judge compares modes as numbers. */
static_assert(MUSTER_MODE_UNKNOWN < MUSTER_MODE_PRIMARY, "modes go from good to bad");
static_assert(MUSTER_MODE_PRIMARY < MUSTER_MODE_HEURISTIC, "modes go from good to bad");
static_assert(MUSTER_MODE_HEURISTIC < MUSTER_MODE_SAFE, "modes go from good to bad");

static const char *const cause_texts[] = {
#define X(name, text) text,
    MUSTER_FALLBACK_CAUSES(X)
#undef X
};

const char *muster_fallback_cause_text(uint64_t cause)
{
    return cause < MUSTER_FALLBACK_CAUSE_COUNT ? cause_texts[cause] : "?";
}

void muster_fallback_init(struct muster_fallback *f)
{
    memset(f, 0, sizeof *f);
    assert(f->mode == MUSTER_MODE_UNKNOWN);
}

/* Whether the number of failed components is exact, and not only a lower bound. */
static bool components_known(const struct muster_health *h)
{
    return h->failed_components != MUSTER_COUNT_UNKNOWN && h->unknown_components == 0;
}

static bool at_least(uint64_t count, uint64_t bound)
{
    return count != MUSTER_COUNT_UNKNOWN && count >= bound;
}

enum muster_fallback_mode muster_fallback_judge(const struct muster_recovery_config *cfg,
                                                const struct muster_health *health,
                                                enum muster_fallback_mode present,
                                                enum muster_fallback_cause *ret_cause)
{
    enum muster_fallback_mode called_for = MUSTER_MODE_UNKNOWN; /* by what is known */
    enum muster_fallback_cause cause = MUSTER_FALLBACK_RECOVERED;
    bool complete = components_known(health);
    if (at_least(health->failed_components, cfg->failed_components)) {
        called_for = MUSTER_MODE_SAFE;
        cause = MUSTER_FALLBACK_COMPONENTS;
    } else if (health->circuit == MUSTER_CIRCUIT_OPEN) {
        called_for = MUSTER_MODE_HEURISTIC;
        cause = MUSTER_FALLBACK_CIRCUIT;
    } else if (health->failures_1h != MUSTER_COUNT_UNKNOWN &&
               health->failures_1h > cfg->retry_failures_1h) {
        called_for = MUSTER_MODE_HEURISTIC;
        cause = MUSTER_FALLBACK_RETRIES;
    } else if (health->circuit == MUSTER_CIRCUIT_UNKNOWN ||
               health->failures_1h == MUSTER_COUNT_UNKNOWN) {
        complete = false;
    } else if (complete) {
        called_for = MUSTER_MODE_PRIMARY;
    }
    if (!complete && called_for <= present)
        return present;
    if (called_for != present)
        *ret_cause = cause;
    return called_for;
}

static void set_mode(struct muster_fallback *f, muster_time now, enum muster_fallback_mode mode,
                     enum muster_fallback_cause cause, struct muster_effects *out)
{
    assert(mode != MUSTER_MODE_UNKNOWN);
    f->interrupted = MUSTER_MODE_UNKNOWN;
    if (mode == f->mode)
        return;
    muster_put_note_text(out, MUSTER_NOTE_FALLBACK, muster_fallback_cause_text(cause), mode,
                         f->mode, cause);
    f->mode = mode;
    f->since = now;
    f->transitions++;
}

/* Whether the sample shows no reason for a safe_mode action. A missing one shows nothing. */
static bool is_recovered(const struct muster_fallback *f, const struct muster_recovery_config *cfg,
                         const struct muster_health *h)
{
    const bool has_accuracy = h->accuracy_ppm != MUSTER_COUNT_UNKNOWN;
    if (f->local == MUSTER_MODE_SAFE || h->system == MUSTER_SYSTEM_FAILED ||
        (has_accuracy && h->accuracy_ppm < cfg->min_anomaly_accuracy_ppm))
        return false;
    return has_accuracy || components_known(h) || h->system != MUSTER_SYSTEM_UNKNOWN ||
           h->circuit != MUSTER_CIRCUIT_UNKNOWN;
}

void muster_fallback_observe(struct muster_fallback *f, const struct muster_recovery_config *cfg,
                             muster_time now, const struct muster_health *health,
                             struct muster_effects *out)
{
    enum muster_fallback_cause cause = MUSTER_FALLBACK_RECOVERED;
    f->judged = muster_fallback_judge(cfg, health, f->judged, &cause);
    if (health->fallback > MUSTER_MODE_PRIMARY)
        f->reported = health->fallback;
    else if (f->reported > MUSTER_MODE_PRIMARY && !health->member_unknown &&
             (health->fallback == MUSTER_MODE_PRIMARY || health->system != MUSTER_SYSTEM_UNKNOWN))
        f->reported = MUSTER_MODE_PRIMARY; /* a missing sample does not withdraw the report */
    const enum muster_fallback_mode local = f->reported > f->judged ? f->reported : f->judged;
    if (local == f->local) {
        if (f->interrupted != MUSTER_MODE_UNKNOWN && is_recovered(f, cfg, health))
            set_mode(f, now, f->interrupted, MUSTER_FALLBACK_RECOVERED, out);
        return;
    }
    if (local > f->judged && local > MUSTER_MODE_PRIMARY)
        cause = MUSTER_FALLBACK_REPORTED;
    f->local = local;
    set_mode(f, now, local, cause, out);
}

bool muster_fallback_decide(struct muster_fallback *f, muster_time now, uint64_t mode,
                            struct muster_effects *out)
{
    if (mode < MUSTER_MODE_PRIMARY || mode > MUSTER_MODE_SAFE)
        return false;
    set_mode(f, now, (enum muster_fallback_mode)mode, MUSTER_FALLBACK_CONSENSUS, out);
    return true;
}

void muster_fallback_cascade(struct muster_fallback *f, muster_time now, struct muster_effects *out)
{
    const enum muster_fallback_mode before = f->mode;
    if (before == MUSTER_MODE_SAFE)
        return;
    set_mode(f, now, MUSTER_MODE_SAFE, MUSTER_FALLBACK_SAFE_MODE, out);
    f->interrupted = before == MUSTER_MODE_UNKNOWN ? MUSTER_MODE_PRIMARY : before;
}
