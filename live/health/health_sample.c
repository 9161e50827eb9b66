/* SPDX-License-Identifier: Apache-2.0 */
/* The health that follows from probe results: see health_sample.h. */
#include "live/health/health_sample.h"

#include "core/health/health.h"
#include "core/recovery/policy_numbers.h"
#include "live/health/health_report.h"

#include <stdio.h>
#include <string.h>

#define HEALTHY  "system=HEALTHY"
#define DEGRADED "system=DEGRADED"

/* Keep only the numbers, each after a blank, or only the other tokens. */
static void filter_tokens(char *text, bool keeps_numbers)
{
    char *to = text;
    for (const char *at = text; *at;) {
        const char *token = at + (*at == ' ');
        const size_t size = (size_t)(token - at) + strcspn(token, " ");
        const bool is_number =
            strncmp(token, MUSTER_NUMBER_PREFIX, sizeof MUSTER_NUMBER_PREFIX - 1) == 0;
        if (is_number == keeps_numbers) {
            memmove(to, at, size);
            to += size;
        }
        at += size;
    }
    *to = 0;
}

void muster_health_sample_drop_numbers(struct muster_health_sample *s)
{
    filter_tokens(s->text, false);
}

/* A body without a status leaves that to the probe's result. Its numbers count all the same. */
static void keep_numbers(struct muster_health_sample *s)
{
    static const char passed[] = HEALTHY MUSTER_HEALTH_REST_GOOD " ";
    filter_tokens(s->text, true);
    const char *numbers = s->text + (s->text[0] == ' ');
    const size_t size = strlen(numbers) + 1;
    if (size == 1 || sizeof passed + size > sizeof s->text) { /* with room for degrade() */
        s->text[0] = 0;
        return;
    }
    memmove(s->text + sizeof passed - 1, numbers, size);
    memcpy(s->text, passed, sizeof passed - 1);
}

/* Returns the system's status; UNKNOWN if the body does not give one. An endpoint may have any
 * format, so values that are not understood leave the text empty instead of the member unknown. */
static enum muster_system_status read_body(struct muster_health_sample *s, struct muster_bytes body)
{
    struct muster_health h = {0};
    struct muster_text text = muster_text_in(s->text, sizeof s->text - 1); /* room for degrade() */
    if (body.size > 0 && muster_health_text(body, &text, &s->anomalies, s->why, sizeof s->why) == 0)
        muster_health_parse(&h, muster_text_written(&text));
    if (h.system == MUSTER_SYSTEM_UNKNOWN && !muster_health_is_report(body, (char[1]){0}, 1))
        s->why[0] = 0;
    if (h.member_unknown)
        s->text[0] = 0;
    else if (h.system == MUSTER_SYSTEM_UNKNOWN)
        keep_numbers(s);
    return h.system;
}

static void degrade(char *text)
{
    if (strncmp(text, HEALTHY, sizeof HEALTHY - 1) != 0)
        return;
    const char *rest = text + sizeof HEALTHY - 1;
    memmove(text + sizeof DEGRADED - 1, rest, strlen(rest) + 1);
    memcpy(text, DEGRADED, sizeof DEGRADED - 1);
}

/* The worse of `system` and the top-level `status` counts. Sets s->error if the body fails. */
static enum muster_system_status judge_body(struct muster_health_sample *s,
                                            struct muster_bytes body)
{
    char why[200];
    const char *status = muster_health_body_status(body, why, sizeof why);
    if (!status) {
        (void)snprintf(s->error, sizeof s->error, "the body cannot be read: %s", why);
        return MUSTER_SYSTEM_FAILED;
    }
    const enum muster_system_status system = read_body(s, body);
    enum muster_system_status worse = system;
    if (system == MUSTER_SYSTEM_FAILED || strcmp(status, "FAILED") == 0) {
        worse = MUSTER_SYSTEM_FAILED;
        (void)snprintf(s->error, sizeof s->error, "the body reports a failure");
    } else if (strcmp(status, "DEGRADED") == 0) {
        worse = MUSTER_SYSTEM_DEGRADED;
    }
    if (worse != system)
        s->text[0] = 0;
    if (!s->why[0])
        (void)snprintf(s->why, sizeof s->why, "%s", why);
    return worse;
}

void muster_health_sample_add(struct muster_health_sample *s, const char *error,
                              struct muster_bytes body, uint32_t threshold)
{
    struct muster_health_sample next = {0};
    const enum muster_system_status said = judge_body(&next, body);
    if (!error[0])
        error = next.error;
    const uint32_t failures = error[0] ? s->failures + (s->failures < UINT32_MAX) : 0;
    if (!next.text[0] || (error[0] && said != MUSTER_SYSTEM_FAILED))
        (void)snprintf(next.text, sizeof next.text, "%s",
                       error[0]                         ? "system=FAILED"
                       : said == MUSTER_SYSTEM_DEGRADED ? DEGRADED
                                                        : HEALTHY MUSTER_HEALTH_REST_GOOD);
    if (failures > 0 && failures < threshold) {
        degrade(s->text);
        muster_health_sample_drop_numbers(s);
    } else {
        *s = next;
    }
    s->failures = failures;
    (void)snprintf(s->error, sizeof s->error, "%s", error);
}
