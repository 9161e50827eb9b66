/* SPDX-License-Identifier: Apache-2.0 */
/* Finds misnamed numbers in a health sample: see health_numbers.h. */
#include "live/health/health_numbers.h"

#include "core/recovery/policy_numbers.h"

#include <stdio.h>
#include <string.h>

/* The name of the first number that the policy does not read; empty if there is none. */
static struct muster_bytes find_unread(const struct muster_policy *p, const char *health)
{
    const size_t prefix = strlen(MUSTER_NUMBER_PREFIX);
    for (struct muster_bytes rest = muster_text_bytes(health); rest.size > 0;) {
        const struct muster_bytes token = muster_text_token(&rest);
        if (token.size <= prefix || memcmp(token.at, MUSTER_NUMBER_PREFIX, prefix) != 0)
            continue;
        const uint8_t *at = token.at + prefix;
        const struct muster_bytes name = {at, strcspn((const char *)at, "=")};
        const struct muster_policy_number *read = p->numbers;
        while (read->name && !muster_text_equal(name, read->name))
            read++;
        if (!read->name)
            return name;
    }
    return (struct muster_bytes){0};
}

void muster_health_check_numbers(const struct muster_policy *p, const char *health, char *why,
                                 size_t size)
{
    struct muster_health_number found[MUSTER_HEALTH_NUMBERS_MAX] = {0};
    if (!p || !p->numbers)
        return;
    muster_policy_read_numbers(p, muster_text_bytes(health), found);
    uint32_t missing = 0;
    while (p->numbers[missing].name && found[missing].known)
        missing++;
    const struct muster_bytes unread = find_unread(p, health);
    const size_t used = strlen(why);
    if (p->numbers[missing].name && unread.size > 0)
        (void)snprintf(why + used, size - used,
                       "%sthe policy reads numbers.%s, which is missing, and ignores numbers.%.*s",
                       used > 0 ? "; " : "", p->numbers[missing].name, (int)unread.size,
                       (const char *)unread.at);
}
