/* SPDX-License-Identifier: Apache-2.0 */
/* Defaults, derived values and checks of a member's config. */
#include "core/config.h"

#include "core/base/config_fields.h"
#include "core/base/configured.h"
#include "core/base/text.h"

#include <assert.h>
#include <string.h>

/* The part of R6's margin that covers the granularity of timers and clocks. */
#define MARGIN_SLACK       (2 * MUSTER_MILLISECOND)
#define USUAL_STOP_TIMEOUT (5 * MUSTER_SECOND)

static void default_action(struct muster_recovery_config *r, const char *name,
                           enum muster_scope scope, muster_dur timeout)
{
    struct muster_action_config *a = &r->action[r->action_count++];
    size_t size = strlen(name);
    assert(size <= MUSTER_NAME_MAX);
    memcpy(a->name, name, size);
    muster_fields_default(muster_action_fields, a);
    a->scope = scope;
    a->timeout = timeout;
}

void muster_config_defaults(struct muster_config *c)
{
    struct muster_recovery_config *r = &c->recovery;
    memset(c, 0, sizeof *c);
    memcpy(c->cluster, "muster", sizeof "muster");
    muster_fields_default(muster_config_fields, c);
    muster_fields_default(muster_duty_fields, c);
    default_action(r, "circuit_restart", MUSTER_SCOPE_LOCAL, 30 * MUSTER_SECOND);
    default_action(r, "cache_purge", MUSTER_SCOPE_LOCAL, 60 * MUSTER_SECOND);
    default_action(r, "safe_mode", MUSTER_SCOPE_CLUSTER, 10 * MUSTER_SECOND);
    assert(r->action_count == MUSTER_ACTION_SAFE_MODE + 1);
}

muster_dur muster_config_stop_reserve(const struct muster_config *c)
{
    if (!c->duty.has_program)
        return 0;
    if (c->duty.stop_timeout > 0)
        return c->duty.stop_timeout;
    const muster_dur third = c->lease_ttl / 3;
    return muster_time_min(USUAL_STOP_TIMEOUT, third - third % MUSTER_MILLISECOND);
}

void muster_config_finish(struct muster_config *c)
{
    bool astra = c->wire == MUSTER_WIRE_ASTRA && !c->local;
    if (astra) {
        c->lease_ttl = MUSTER_ASTRA_LOCK_TTL;
        c->renew_every = MUSTER_ASTRA_RENEW_EVERY;
        c->vote_ttl = MUSTER_ASTRA_VOTE_TTL;
        c->health_ttl = MUSTER_ASTRA_HEALTH_TTL;
    }
    if (c->jitter == 0)
        c->jitter = astra ? c->poll_every : c->renew_every / 4;
    if (c->confirm_timeout == 0)
        c->confirm_timeout = muster_time_add(c->renew_every, c->renew_every);
    if (c->margin == 0)
        c->margin = muster_config_margin_min(c->lease_ttl, c->max_clock_drift_ppm, c->stop_time);
    if (astra)
        c->renew_deadline = muster_time_since(c->lease_ttl, c->margin);
    c->duty.stop_timeout = muster_config_stop_reserve(c);
    if (c->health_start_period == 0 && c->health_failover == MUSTER_FAILOVER_PROGRAM)
        c->health_start_period = 30 * MUSTER_SECOND;
    if (c->health_recovery_time == 0 && muster_config_fails_over(c))
        c->health_recovery_time = 10 * MUSTER_SECOND;
}

/* With rho = d ppm, 2 rho / (1 + rho) = 2d / (10^6 + d). Divides first and multiplies quotient and
 * remainder separately, so that no product overflows. */
muster_dur muster_config_margin_min(muster_dur lease_ttl, uint32_t drift_ppm, muster_dur stop_time)
{
    /* A clock cannot be off by more than itself. The check refuses such a config, but only after
     * this. */
    uint64_t drift = drift_ppm < MUSTER_PPM ? drift_ppm : MUSTER_PPM;
    uint64_t divisor = MUSTER_PPM + drift;
    uint64_t whole = lease_ttl / divisor * (2 * drift);
    uint64_t rest = (lease_ttl % divisor * (2 * drift) + divisor - 1) / divisor;
    return muster_time_add(muster_time_add(whole + rest, MARGIN_SLACK), stop_time);
}

uint32_t muster_config_votes_needed(uint32_t voters, uint32_t threshold_ppm)
{
    uint64_t needed = (uint64_t)voters * threshold_ppm / MUSTER_PPM + 1;
    return needed < voters ? (uint32_t)needed : voters;
}

/* A complaint about the config: the key and text of the `skip`-th broken rule. */
struct check {
    uint32_t skip;
    const char *key;
    struct muster_text text;
};

/* True if this rule is broken and its complaint is the one to write. The caller then writes the
 * text. */
static bool complains(struct check *k, bool broken, const char *key)
{
    if (!broken || k->key)
        return false;
    if (k->skip > 0) {
        k->skip--;
        return false;
    }
    k->key = key;
    return true;
}

/* Write "'key' must be <relation> <bound> (<why>), not <value>". */
static void tell_duration(struct check *k, const char *relation, muster_dur bound, const char *why,
                          muster_dur value)
{
    struct muster_text *t = &k->text;
    muster_text_add(t, "'");
    muster_text_add(t, k->key);
    muster_text_add(t, "' must be ");
    muster_text_add(t, relation);
    muster_text_add(t, " ");
    muster_text_add_duration(t, bound);
    if (why) {
        muster_text_add(t, " (");
        muster_text_add(t, why);
        muster_text_add(t, ")");
    }
    muster_text_add(t, ", not ");
    muster_text_add_duration(t, value);
}

/* A value in the unit in which people read it. */
static void add_value(struct muster_text *t, const struct muster_field *f, uint64_t value)
{
    if (f->type == MUSTER_FIELD_SHARE)
        muster_text_add_share(t, value);
    else if (f->type == MUSTER_FIELD_NUMBER)
        muster_text_add_u64(t, value);
    else
        muster_text_add_duration(t, value);
}

/* Every value within the limits of its field. No time is beyond what a trace can hold: then none of
 * the sums below wraps. mapping: the key under which the fields stand, or null; action: the one
 * that they are of, or null. */
static void check_limits(struct check *k, const struct muster_field *fields, const void *from,
                         const char *mapping, const char *action)
{
    struct muster_text *t = &k->text;
    for (const struct muster_field *f = fields; f->key; f++) {
        if (f->size == 0 || f->type == MUSTER_FIELD_BOOLEAN || f->type == MUSTER_FIELD_WORD)
            continue;
        if (f->type == MUSTER_FIELD_MAPPING) {
            check_limits(k, f->fields, (const uint8_t *)from + f->at, f->key, NULL);
            continue;
        }
        uint64_t value = muster_field_get(f, from), most = muster_field_most(f);
        if (value == 0 && f->usual == 0 && f->otherwise)
            continue; /* not set */
        if (!complains(k, value < f->least || value > most, mapping ? mapping : f->key))
            continue;
        muster_text_add(t, action ? "action '" : "'");
        muster_text_add(t, action ? action : mapping ? mapping : "");
        muster_text_add(t, action ? "': '" : mapping ? "." : "");
        muster_text_add(t, f->key);
        muster_text_add(t, "' must be between ");
        add_value(t, f, f->least);
        muster_text_add(t, " and ");
        add_value(t, f, most);
        muster_text_add(t, ", not ");
        add_value(t, f, value);
    }
}

/* Check the order of the lease's times (R6). */
static void check_lease(struct check *k, const struct muster_config *c)
{
    muster_dur margin_min =
        muster_config_margin_min(c->lease_ttl, c->max_clock_drift_ppm, c->stop_time);
    muster_dur tries =
        muster_time_add(muster_time_add(c->renew_every, c->renew_every), c->request_timeout);
    muster_dur reserve = muster_config_stop_reserve(c);
    muster_dur usable = muster_time_since(c->lease_ttl, muster_time_add(c->margin, reserve));
    if (complains(k, c->confirm_timeout == 0, "confirm_timeout"))
        tell_duration(k, "above", 0, NULL, 0);
    if (complains(k, c->margin < margin_min, "margin"))
        tell_duration(k, "at least", margin_min,
                      "2 x drift x lease_ttl / (1 + drift) + 2ms + stop_time", c->margin);
    if (complains(k, c->poll_every > c->renew_every / 2, "poll_every"))
        tell_duration(k, "at most", c->renew_every / 2, "renew_every / 2", c->poll_every);
    if (complains(k, c->jitter > c->renew_every / 4, "jitter"))
        tell_duration(k, "at most", c->renew_every / 4, "renew_every / 4", c->jitter);
    if (c->wire == MUSTER_WIRE_ASTRA && !c->local)
        return; /* the times of the legacy wire leave room for one repeated renewal */
    if (complains(k, c->renew_deadline <= tries, "renew_deadline"))
        tell_duration(k, "above", tries, "2 x renew_every + request_timeout", c->renew_deadline);
    if (complains(k, c->renew_deadline >= usable, "renew_deadline"))
        tell_duration(k, "below", usable,
                      reserve > 0 ? "lease_ttl - margin - stop_timeout" : "lease_ttl - margin",
                      c->renew_deadline);
}

/* A member of the legacy wire takes a free lock at once, whatever still runs elsewhere. */
static void check_duty(struct check *k, const struct muster_config *c)
{
    const char *key = c->duty.has_program ? "while_leading" : "on_change";
    if (!c->duty.has_program && !c->duty.has_on_change)
        return;
    check_limits(k, muster_duty_fields, c, NULL, NULL);
    if (!complains(k, c->wire != MUSTER_WIRE_NATIVE && !c->local, key))
        return;
    muster_text_add(&k->text, "'");
    muster_text_add(&k->text, key);
    muster_text_add(&k->text, "' needs 'wire: native': finish the change from the legacy wire");
}

static bool name_is_taken(const struct muster_recovery_config *r, uint32_t action)
{
    for (uint32_t i = 0; i < action; i++) {
        if (muster_text_equal(muster_text_bytes(r->action[i].name), r->action[action].name))
            return true;
    }
    return false;
}

static void check_actions(struct check *k, const struct muster_recovery_config *r)
{
    assert(r->action_count > MUSTER_ACTION_SAFE_MODE);
    assert(r->action_count <= MUSTER_ACTIONS_MAX);
    for (uint32_t i = 0; i < r->action_count; i++) {
        const struct muster_action_config *a = &r->action[i];
        struct muster_text *t = &k->text;
        if (complains(k, a->name[0] == 0 || name_is_taken(r, i), "recovery_actions")) {
            muster_text_add(t, "'recovery_actions' must have names, each once, not '");
            muster_text_add(t, a->name);
            muster_text_add(t, "'");
        }
        check_limits(k, muster_action_fields, a, "recovery_actions", a->name);
    }
}

const char *muster_config_check(const struct muster_config *c, uint32_t skip, char *text,
                                size_t size)
{
    struct check k = {.skip = skip};
    k.text = muster_text_in(text, size);
    check_limits(&k, muster_config_fields, c, NULL, NULL);
    check_lease(&k, c);
    check_duty(&k, c);
#if !MUSTER_LEGACY_WIRE
    if (complains(&k, c->wire != MUSTER_WIRE_NATIVE && !c->local, "coordinator"))
        muster_text_add(&k.text, "'wire' must be native: this muster was built without the legacy "
                                 "wire (meson's option legacy_wire)");
#endif
    if (complains(&k, c->wire == MUSTER_WIRE_ASTRA && !c->local && c->work_items > 0, "work_items"))
        muster_text_add(&k.text, "'work_items' must be 0 with 'wire: astra', which has none");
    check_actions(&k, &c->recovery);
    return k.key;
}
