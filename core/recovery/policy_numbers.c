/* SPDX-License-Identifier: Apache-2.0 */
/* The named numbers that a policy reads: see policy_numbers.h. */
#include "core/recovery/policy_numbers.h"

#include "core/base/text.h"

#include <assert.h>

static struct muster_health_number find_number(struct muster_bytes health, const char *name)
{
    struct muster_bytes token, head;
    while ((token = muster_text_token(&health)).size > 0) {
        uint64_t value;
        if (!muster_text_split(&token, '.', &head) || !muster_text_equal(head, "number"))
            continue;
        if (!muster_text_split(&token, '=', &head) || !muster_text_equal(head, name))
            continue;
        if (muster_text_parse_u64(token, &value) == 0 && value <= MUSTER_INTEGER_MAX)
            return (struct muster_health_number){true, value};
    }
    return (struct muster_health_number){false, 0};
}

void muster_policy_read_numbers(const struct muster_policy *p, struct muster_bytes health,
                                struct muster_health_number *ret_numbers)
{
    for (uint32_t i = 0; p->numbers && p->numbers[i].name; i++) {
        assert(i < MUSTER_HEALTH_NUMBERS_MAX);
        ret_numbers[i] = find_number(health, p->numbers[i].name);
    }
}

void muster_policy_filter_numbers(const struct muster_policy *p, struct muster_bytes health,
                                  char ret_text[MUSTER_NUMBERS_TEXT_MAX])
{
    memset(ret_text, 0, MUSTER_NUMBERS_TEXT_MAX);
    struct muster_text t = muster_text_in(ret_text, MUSTER_NUMBERS_TEXT_MAX);
    for (const struct muster_policy_number *n = p->numbers; n && n->name; n++) {
        const struct muster_health_number found = find_number(health, n->name);
        if (!found.known)
            continue;
        muster_text_add(&t, " " MUSTER_NUMBER_PREFIX);
        muster_text_add(&t, n->name);
        muster_text_add_number(&t, "=", found.value);
    }
    assert(!muster_text_is_cut(&t));
}
