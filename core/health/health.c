/* SPDX-License-Identifier: Apache-2.0 */
/* A health sample: see health.h. */
#include "core/health/health.h"
#include "core/base/name_list.h"

#include <assert.h>
#include <string.h>

/* Below these many failures in the last hour. */
#define RETRY_STABLE_BELOW   5
#define RETRY_ELEVATED_BELOW 20

#define SCORE_HEALTHY  UINT32_C(800000)
#define SCORE_DEGRADED UINT32_C(500000)
#define SCORE_UNKNOWN  UINT32_C(500000) /* of a sample in which everything is unknown */
#define SCORE_FAILED   UINT32_C(400000) /* at most, if the system has FAILED */

/* Texts of the enums, by value. UNKNOWN is 0 in all of them. */
static const char *const system_texts[] = {"UNKNOWN", "HEALTHY", "DEGRADED", "FAILED"};
static const char *const circuit_texts[] = {"UNKNOWN", "CLOSED", "HALF_OPEN", "OPEN"};
static const char *const retry_texts[] = {"UNKNOWN", "STABLE", "ELEVATED", "CRITICAL"};
static const char *const mode_texts[] = {"UNKNOWN", "PRIMARY", "HEURISTIC", "SAFE"};
#define TEXTS 4

enum key {
    KEY_SYSTEM,
    KEY_FAILED,
    KEY_DEGRADED,
    KEY_TOTAL,
    KEY_CIRCUIT,
    KEY_OPEN_S,
    KEY_RETRY,
    KEY_FAILURES_1H,
    KEY_FALLBACK,
    KEY_ACCURACY_PPM,
    KEY_ANOMALIES,
    KEY_COUNT,
};

static const char *const key_texts[KEY_COUNT] = {
    "system", "failed",      "degraded", "total",        "circuit",   "open_s",
    "retry",  "failures_1h", "fallback", "accuracy_ppm", "anomalies",
};

/* Counts of the `component.` tokens. */
struct component_counts {
    uint64_t failed, degraded, unknown, total;
};

void muster_health_unknown(struct muster_health *h)
{
    memset(h, 0, sizeof *h);
    h->failed_components = MUSTER_COUNT_UNKNOWN;
    h->degraded_components = MUSTER_COUNT_UNKNOWN;
    h->total_components = MUSTER_COUNT_UNKNOWN;
    h->open_duration = MUSTER_NEVER;
    h->failures_1h = MUSTER_COUNT_UNKNOWN;
    h->accuracy_ppm = MUSTER_COUNT_UNKNOWN;
}

/* The functions that read a value return false if they do not understand it; it is then unknown. */

static bool read_word(const char *const texts[TEXTS], struct muster_bytes value, uint32_t *ret_word)
{
    uint32_t i = muster_names_find(&(struct muster_names){texts, TEXTS}, value);
    *ret_word = i == MUSTER_NAME_NONE ? 0 : i;
    return i != MUSTER_NAME_NONE;
}

static bool read_count(struct muster_bytes value, uint64_t max, uint64_t *ret_count)
{
    uint64_t number = 0;
    *ret_count = MUSTER_COUNT_UNKNOWN;
    if (muster_text_equal(value, "UNKNOWN"))
        return true;
    if (muster_text_parse_u64(value, &number) || number > max)
        return false;
    *ret_count = number;
    return true;
}

static bool read_seconds(struct muster_bytes value, muster_dur *ret_duration)
{
    uint64_t seconds;
    bool good = read_count(value, MUSTER_INTEGER_MAX / MUSTER_SECOND, &seconds);
    *ret_duration = seconds == MUSTER_COUNT_UNKNOWN ? MUSTER_NEVER : seconds * MUSTER_SECOND;
    return good;
}

static bool assign(struct muster_health *h, enum key key, struct muster_bytes value)
{
    uint32_t word = 0;
    bool good = true;
    switch (key) {
    case KEY_SYSTEM:
        good = read_word(system_texts, value, &word);
        h->system = (enum muster_system_status)word;
        return good && word != MUSTER_SYSTEM_UNKNOWN;
    case KEY_FAILED:
        return read_count(value, MUSTER_INTEGER_MAX, &h->failed_components);
    case KEY_DEGRADED:
        return read_count(value, MUSTER_INTEGER_MAX, &h->degraded_components);
    case KEY_TOTAL:
        return read_count(value, MUSTER_INTEGER_MAX, &h->total_components);
    case KEY_CIRCUIT:
        good = read_word(circuit_texts, value, &word);
        h->circuit = (enum muster_circuit_state)word;
        return good;
    case KEY_OPEN_S:
        return read_seconds(value, &h->open_duration);
    case KEY_RETRY:
        good = read_word(retry_texts, value, &word);
        h->retry = (enum muster_retry_state)word;
        return good;
    case KEY_FAILURES_1H:
        return read_count(value, MUSTER_INTEGER_MAX, &h->failures_1h);
    case KEY_FALLBACK:
        good = read_word(mode_texts, value, &word);
        h->fallback = (enum muster_fallback_mode)word;
        return good;
    case KEY_ACCURACY_PPM:
        return read_count(value, MUSTER_PPM, &h->accuracy_ppm);
    case KEY_ANOMALIES: /* it is there only if some of them are not understood */
        return false;
    case KEY_COUNT:
        break; /* an unknown key */
    }
    return good;
}

static enum key key_of(struct muster_bytes name)
{
    uint32_t key = muster_names_find(&(struct muster_names){key_texts, KEY_COUNT}, name);
    return key == MUSTER_NAME_NONE ? KEY_COUNT : (enum key)key;
}

static bool is_component(struct muster_bytes name)
{
    static const char prefix[] = "component.";
    return name.size >= sizeof prefix && memcmp(name.at, prefix, sizeof prefix - 1) == 0;
}

/* False: the status is not understood. */
static bool count_component(struct component_counts *n, struct muster_bytes status)
{
    uint32_t known;
    bool good = read_word(system_texts, status, &known);
    n->total++;
    n->failed += known == MUSTER_SYSTEM_FAILED;
    n->degraded += known == MUSTER_SYSTEM_DEGRADED;
    n->unknown += known == MUSTER_SYSTEM_UNKNOWN;
    return good;
}

static enum muster_retry_state retry_of(uint64_t failures_1h)
{
    if (failures_1h == MUSTER_COUNT_UNKNOWN)
        return MUSTER_RETRY_UNKNOWN;
    if (failures_1h < RETRY_STABLE_BELOW)
        return MUSTER_RETRY_STABLE;
    return failures_1h < RETRY_ELEVATED_BELOW ? MUSTER_RETRY_ELEVATED : MUSTER_RETRY_CRITICAL;
}

/* Derive the parts that were not given. A part that was given and malformed stays unknown. */
static void complete(struct muster_health *h, const bool *given, const struct component_counts *n)
{
    if (!given[KEY_RETRY])
        h->retry = retry_of(h->failures_1h);
    if (n->total == 0)
        return;
    if (!given[KEY_FAILED]) {
        h->failed_components = n->failed;
        h->unknown_components = n->unknown;
    }
    if (!given[KEY_DEGRADED])
        h->degraded_components = n->degraded;
    if (!given[KEY_TOTAL])
        h->total_components = n->total;
}

void muster_health_parse(struct muster_health *h, struct muster_bytes text)
{
    bool given[KEY_COUNT + 1] = {false};
    struct component_counts components = {0};
    muster_health_unknown(h);
    for (;;) {
        struct muster_bytes value = muster_text_token(&text);
        struct muster_bytes name;
        if (value.size == 0)
            break;
        if (!muster_text_split(&value, '=', &name))
            continue;
        if (is_component(name)) {
            h->member_unknown = !count_component(&components, value) || h->member_unknown;
            continue;
        }
        enum key key = key_of(name);
        if (given[key])
            value.size = 0; /* two values contradict each other: neither is believed */
        given[key] = true;
        h->member_unknown = !assign(h, key, value) || h->member_unknown;
    }
    complete(h, given, &components);
}

/* 0.40 x (1, 0.6, 0, 0.5) + 0.35 x (1, 0.5, 0, 0.5) + 0.25 x (1, 0.5, 0, 0.5), multiplied out. */
uint32_t muster_health_score(const struct muster_health *h)
{
    static const uint32_t system_share[TEXTS] = {200000, 400000, 240000, 0};
    static const uint32_t circuit_share[TEXTS] = {175000, 350000, 175000, 0};
    static const uint32_t retry_share[TEXTS] = {125000, 250000, 125000, 0};
    assert((uint32_t)h->system < TEXTS);
    assert((uint32_t)h->circuit < TEXTS);
    assert((uint32_t)h->retry < TEXTS);
    uint32_t score = system_share[h->system] + circuit_share[h->circuit] + retry_share[h->retry];
    if (h->system == MUSTER_SYSTEM_FAILED)
        return score < SCORE_FAILED ? score : SCORE_FAILED;
    return h->member_unknown && score > SCORE_UNKNOWN ? SCORE_UNKNOWN : score;
}

uint64_t muster_health_failed(const struct muster_health *h)
{
    bool healthy = h->system != MUSTER_SYSTEM_FAILED && !h->member_unknown;
    if (h->failed_components == MUSTER_COUNT_UNKNOWN) /* left out: the system's status decides */
        return healthy && h->system != MUSTER_SYSTEM_UNKNOWN ? 0 : MUSTER_COUNT_UNKNOWN;
    return h->failed_components == 0 && !healthy ? MUSTER_COUNT_UNKNOWN : h->failed_components;
}

enum muster_health_class muster_health_classify(uint32_t score_ppm)
{
    if (score_ppm >= SCORE_HEALTHY)
        return MUSTER_HEALTH_HEALTHY;
    return score_ppm >= SCORE_DEGRADED ? MUSTER_HEALTH_DEGRADED : MUSTER_HEALTH_FAILED;
}

const char *muster_circuit_text(uint64_t state)
{
    return state < TEXTS ? circuit_texts[state] : "?";
}

const char *muster_mode_text(uint64_t mode)
{
    return mode < TEXTS ? mode_texts[mode] : "?";
}
