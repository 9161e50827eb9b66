/* SPDX-License-Identifier: Apache-2.0 */
/* What a health source reports: see health_state.h. */
#include "sim/world/machines/health_state.h"

#include "core/base/text.h"

#include <string.h>

const char *const muster_system_words[] = {"HEALTHY", "DEGRADED", "FAILED", "UNKNOWN", NULL};
const char *const muster_circuit_words[] = {"CLOSED", "OPEN", "HALF_OPEN", "UNKNOWN", NULL};
const char *const muster_retry_words[] = {"STABLE", "ELEVATED", "CRITICAL", "UNKNOWN", NULL};
const char *const muster_fallback_words[] = {"PRIMARY", "HEURISTIC", "SAFE", NULL};

const struct muster_health_state muster_healthy_state = {
    .value = {[HEALTH_FAILED] = HEALTH_ABSENT,
              [HEALTH_DEGRADED] = HEALTH_ABSENT,
              [HEALTH_TOTAL] = 3,
              [HEALTH_OPEN] = HEALTH_ABSENT,
              [HEALTH_ACCURACY] = HEALTH_ABSENT},
    .resets = true,
};

bool health_state_put(struct muster_health_state *s, const char *name, uint64_t status)
{
    uint32_t i = 0;
    while (i < s->components && strcmp(s->component[i].name, name) != 0)
        i++;
    if (status == HEALTH_ABSENT) {
        if (i < s->components)
            s->component[i] = s->component[--s->components];
        return true;
    }
    if (i == HEALTH_COMPONENTS_MAX)
        return false;
    s->component[i].name = name;
    s->component[i].status = status;
    s->components += i == s->components;
    return true;
}

bool health_state_put_number(struct muster_health_state *s, const char *name, uint64_t value)
{
    uint32_t i = 0;
    while (i < s->numbers && strcmp(s->number[i].name, name) != 0)
        i++;
    if (i == HEALTH_NUMBERS_MAX)
        return false;
    if (i == s->numbers)
        s->numbers++;
    s->number[i].name = name;
    s->number[i].value = value;
    return true;
}

static uint64_t count_components(const struct muster_health_state *s, uint64_t given,
                                 uint64_t status)
{
    uint64_t n = 0;
    for (uint32_t i = 0; i < s->components; i++)
        n += s->component[i].status == status;
    return given == HEALTH_ABSENT ? n : given;
}

static void add_word(struct muster_text *t, const char *key, const char *word)
{
    muster_text_add(t, key);
    muster_text_add(t, word);
}

bool health_state_write(const struct muster_health_state *s, char text[MUSTER_HEALTH_TEXT_MAX])
{
    const uint64_t *v = s->value;
    struct muster_text t = muster_text_in(text, MUSTER_HEALTH_TEXT_MAX);
    add_word(&t, "system=", muster_system_words[v[HEALTH_SYSTEM]]);
    muster_text_add_number(&t, " failed=", count_components(s, v[HEALTH_FAILED], HEALTH_IS_FAILED));
    muster_text_add_number(&t, " degraded=",
                           count_components(s, v[HEALTH_DEGRADED], HEALTH_IS_DEGRADED));
    muster_text_add_number(&t, " total=",
                           v[HEALTH_TOTAL] > s->components ? v[HEALTH_TOTAL] : s->components);
    add_word(&t, " circuit=", muster_circuit_words[v[HEALTH_CIRCUIT]]);
    if (v[HEALTH_OPEN] != HEALTH_ABSENT)
        muster_text_add_number(&t, " open_s=", v[HEALTH_OPEN] / MUSTER_SECOND);
    add_word(&t, " retry=", muster_retry_words[v[HEALTH_RETRY]]);
    muster_text_add_number(&t, " failures_1h=", v[HEALTH_FAILURES]);
    add_word(&t, " fallback=", muster_fallback_words[v[HEALTH_FALLBACK]]);
    if (v[HEALTH_ACCURACY] != HEALTH_ABSENT)
        muster_text_add_number(&t, " accuracy_ppm=", v[HEALTH_ACCURACY]);
    for (uint32_t i = 0; i < s->components; i++) {
        add_word(&t, " component.", s->component[i].name);
        add_word(&t, "=", muster_system_words[s->component[i].status]);
    }
    for (uint32_t i = 0; i < s->numbers; i++) {
        if (s->number[i].value == HEALTH_ABSENT)
            continue;
        add_word(&t, " number.", s->number[i].name);
        muster_text_add_number(&t, "=", s->number[i].value);
    }
    return !muster_text_is_cut(&t);
}
