/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the changes of each member's health that can change what it does. A count that moves on one
 * side of its threshold makes no entry. */
#include "sim/musterd/incident/findings.h"

#include "core/health/health.h"
#include "core/recovery/policy_numbers.h"

#define COMPONENTS_MAX 8 /* that a scenario can name for a member */
#define CHANGES_MAX    50 /* of one member's named numbers */

static const char *const systems[] = {[MUSTER_SYSTEM_UNKNOWN] = "UNKNOWN",
                                      [MUSTER_SYSTEM_HEALTHY] = "HEALTHY",
                                      [MUSTER_SYSTEM_DEGRADED] = "DEGRADED",
                                      [MUSTER_SYSTEM_FAILED] = "FAILED"};
static const char *const retries[] = {[MUSTER_RETRY_UNKNOWN] = "UNKNOWN",
                                      [MUSTER_RETRY_STABLE] = "STABLE",
                                      [MUSTER_RETRY_ELEVATED] = "ELEVATED",
                                      [MUSTER_RETRY_CRITICAL] = "CRITICAL"};

static uint64_t known_or_zero(uint64_t count)
{
    return count == MUSTER_COUNT_UNKNOWN ? 0 : count;
}

static bool is_component_name(struct muster_bytes name)
{
    static const char good[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-";
    for (size_t i = 0; i < name.size; i++)
        if (!memchr(good, name.at[i], sizeof good - 1))
            return false;
    return name.size > 0 && name.size <= MUSTER_NAME_MAX;
}

/* ", components: {radio: FAILED}" for those that are not healthy; empty if there are none. */
static const char *write_components(struct evidence *e, const char *sample)
{
    struct muster_bytes rest = muster_text_bytes(sample), word, head, name;
    const char *text = "";
    for (uint32_t count = 0;
         count < COMPONENTS_MAX && (word = muster_text_token(&rest)).size > 0;) {
        if (!muster_text_split(&word, '.', &head) || !muster_text_equal(head, "component") ||
            !muster_text_split(&word, '=', &name) || !is_component_name(name) ||
            !(muster_text_equal(word, "FAILED") || muster_text_equal(word, "DEGRADED")))
            continue;
        text = evidence_text(e, "%s%s%.*s: %.*s", text, count++ > 0 ? ", " : "", (int)name.size,
                             (const char *)name.at, (int)word.size, (const char *)word.at);
    }
    return *text ? evidence_text(e, ", components: {%s}", text) : "";
}

/* The keys in which a sample differs from a healthy member of a scenario. exact: also the numbers
 * that move all the time; else only on which side of their thresholds they are. */
static void write_keys(struct muster_text *t, const struct muster_health *h,
                       const struct muster_recovery_config *c, bool exact)
{
    const uint64_t failures = known_or_zero(h->failures_1h);
    const enum muster_system_status system = h->member_unknown ? MUSTER_SYSTEM_UNKNOWN : h->system;
    const bool is_open = h->circuit == MUSTER_CIRCUIT_OPEN && h->open_duration != MUSTER_NEVER;
    muster_text_add(t, system != MUSTER_SYSTEM_HEALTHY ? ", system: " : "");
    muster_text_add(t, system != MUSTER_SYSTEM_HEALTHY ? systems[system] : "");
    if (known_or_zero(h->failed_components) > 0)
        muster_text_add_number(t, ", failed_components: ", h->failed_components);
    if (known_or_zero(h->degraded_components) > 0)
        muster_text_add_number(t, ", degraded_components: ", h->degraded_components);
    if (exact && t->length > 0 && known_or_zero(h->total_components) > 0)
        muster_text_add_number(t, ", total_components: ", h->total_components);
    if (is_open && h->open_duration > c->circuit_open_duration) {
        muster_text_add_number(t, ", circuit_breaker: {state: OPEN, open_duration_seconds: ",
                               exact ? h->open_duration / MUSTER_SECOND : 0);
        muster_text_add(t, "}");
    } else if (h->circuit != MUSTER_CIRCUIT_CLOSED) {
        muster_text_add(t, ", circuit_breaker: ");
        muster_text_add(t, muster_circuit_text(h->circuit));
    }
    if (h->retry != MUSTER_RETRY_STABLE || failures > c->retry_failures_1h) {
        muster_text_add(t, ", retry: {state: ");
        muster_text_add(t, retries[h->retry]);
        muster_text_add_number(t, ", failures_1h: ",
                               exact ? failures : failures > c->retry_failures_1h);
        muster_text_add(t, "}");
    }
    if (h->fallback > MUSTER_MODE_PRIMARY) {
        muster_text_add(t, ", fallback: ");
        muster_text_add(t, muster_mode_text(h->fallback));
    }
    if (h->accuracy_ppm < c->min_anomaly_accuracy_ppm) {
        muster_text_add(t, ", accuracy: ");
        muster_text_add_share(t, exact ? h->accuracy_ppm : 0);
    }
}

static const char *write_health(struct findings *f, const struct sighting *s, bool exact)
{
    struct muster_health h;
    char room[512];
    struct muster_text t = muster_text_in(room, sizeof room);
    muster_health_parse(&h, muster_text_bytes(s->health.text));
    write_keys(&t, &h, &evidence_config(f->e, s->life)->recovery, exact);
    return evidence_text(f->e, "%s%s", room, write_components(f->e, s->health.text));
}

static void find_of_member(struct findings *f, uint16_t member)
{
    struct evidence *e = f->e;
    const char *present = "";
    size_t last = SIZE_MAX; /* the entry that says so */
    for (size_t i = 0; i < e->seen.count; i++) {
        const struct sighting *s = &e->seen.at[i];
        if (s->kind != SEEN_HEALTH || s->member != member)
            continue;
        const char *rough = write_health(f, s, false), *keys = write_health(f, s, true);
        if (strcmp(rough, present) == 0)
            continue;
        const bool is_first = s->since <= e->lives.at[s->life].begin;
        const muster_time at = is_first ? s->since : time_between(s->since, s->at);
        if (last != SIZE_MAX)
            f->timeline.at[last].until = at;
        last = f->timeline.count;
        findings_add(f, FOUND_STATE, (struct span){at, *rough ? MUSTER_NEVER : at},
                     evidence_text(e, "health: {%s: {%s%s}}", e->names[member],
                                   *present ? "healthy: true" : "", *present ? keys : keys + 2),
                     evidence_text(e, "The health source of %s %s at %s.", e->names[member],
                                   *s->health.text ? "says so" : "gives no answer",
                                   evidence_time(e, s->at, false)));
        present = rough;
    }
}

/* ---- named numbers ---- */

/* "lag: 5, load: UNKNOWN"; empty if the member's policy reads no numbers. */
static const char *write_numbers(struct evidence *e, const struct sighting *s)
{
    const struct muster_policy *p = evidence_config(e, s->life)->policy;
    struct muster_health_number numbers[MUSTER_HEALTH_NUMBERS_MAX];
    const char *text = "";
    if (!p || !p->numbers)
        return text;
    muster_policy_read_numbers(p, muster_text_bytes(s->health.text), numbers);
    for (uint32_t i = 0; p->numbers[i].name; i++) {
        const char *value = evidence_text(e, "%llu", (unsigned long long)numbers[i].value);
        text = evidence_text(e, "%s%s%s: %s", text, i > 0 ? ", " : "", p->numbers[i].name,
                             numbers[i].known ? value : "UNKNOWN");
    }
    return text;
}

static void add_numbers(struct findings *f, const struct sighting *s, const char **present)
{
    struct evidence *e = f->e;
    const char *name = e->names[s->member], *numbers = write_numbers(e, s);
    if (!*numbers || strcmp(numbers, *present) == 0)
        return;
    *present = numbers;
    findings_add_instant(f, muster_time_max(s->at, f->begin),
                         evidence_text(e, "health: {%s: {numbers: {%s}}}", name, numbers),
                         evidence_text(e, "The health source of %s says so at %s.", name,
                                       evidence_time(e, s->at, false)));
}

/* Numbers can move with every sample, so only the last values of each period get an entry. */
static void find_numbers(struct findings *f, uint16_t member)
{
    struct evidence *e = f->e;
    const muster_dur period = muster_time_since(f->end, f->begin) / CHANGES_MAX + 1;
    const struct sighting *last = NULL;
    const char *present = "";
    for (size_t i = 0; i < e->seen.count && e->seen.at[i].at < f->end; i++) {
        const struct sighting *s = &e->seen.at[i];
        if (s->kind != SEEN_HEALTH || s->member != member)
            continue;
        if (last && s->at > f->begin && last->at / period != s->at / period)
            add_numbers(f, last, &present);
        last = s;
    }
    if (last)
        add_numbers(f, last, &present);
}

void find_health(struct findings *f)
{
    for (uint32_t member = 0; member < f->e->members; member++) {
        find_of_member(f, (uint16_t)member);
        find_numbers(f, (uint16_t)member);
    }
}
