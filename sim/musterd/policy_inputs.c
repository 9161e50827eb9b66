/* SPDX-License-Identifier: Apache-2.0 */
/* Generates what informs and steers a policy: numbers, requests, messages and reloads. */
#include "sim/musterd/musterd.h"

static const struct muster_policy *policy_of(const struct muster_scenario *s)
{
    const struct muster_config *c = s ? own_config(s) : NULL;
    return c ? muster_deciding_policy(c) : NULL;
}

static uint32_t count_requests(const struct muster_policy *p)
{
    uint32_t count = 0;
    while (p->requests && p->requests[count])
        count++;
    return count;
}

static uint32_t count_messages(const struct muster_policy *p)
{
    uint32_t count = 0;
    while (p->messages && p->messages[count].name)
        count++;
    return count;
}

muster_fault_set musterd_policy_faults(const struct muster_scenario *s)
{
    const struct muster_policy *p = policy_of(s);
    muster_fault_set set = 0;
    if (p && count_requests(p) > 0)
        set |= FAULT(REQUEST);
    if (p && count_messages(p) > 0)
        set |= FAULT(TELL);
    if (p && musterd_can_reload(s, 0, 0))
        set |= FAULT(RELOAD);
    return set;
}

/* A limit, a value at or next to one of the policy's settings, or any. */
static uint64_t draw_value(const struct muster_config *c, uint64_t most, struct muster_random *r)
{
    const uint64_t any = muster_random_between(r, 0, most);
    uint64_t near = any, total = 0;
    for (const struct muster_field *f = c->policy->settings; f && f->key; f++) {
        const bool is_number = f->type == MUSTER_FIELD_NUMBER;
        const uint64_t setting = is_number ? muster_field_get(f, c->policy_settings) : 0;
        if (draw_replaces(r, setting > 0 && setting < most, &total))
            near = setting - 1 + below(r, 3);
    }
    const uint64_t values[] = {0, most, any, any, near};
    return values[below(r, sizeof values / sizeof *values)];
}

static bool write_number(struct muster_plan_entry *e, const struct muster_policy *p,
                         const struct muster_plan_frame *f, struct muster_random *r)
{
    const struct muster_policy_number *varied[MUSTER_HEALTH_NUMBERS_MAX];
    uint32_t count = 0;
    for (const struct muster_policy_number *n = p->numbers; n && n->name; n++)
        if (n->fuzz_max > 0)
            varied[count++] = n;
    if (count == 0 || one_in(r, 2))
        return false;
    const struct muster_policy_number *n = varied[below(r, count)];
    const uint64_t number = draw_value(own_config(f->scenario), n->fuzz_max, r);
    const struct plan_scalar value = plan_format("%llu", (unsigned long long)number);
    const char *text = one_in(r, 5) ? "UNKNOWN" : value.text;
    const char *who = draw_member(f, r);
    return ENTRY_SET(e, MAP("health", MAP(who, MAP("numbers", WORD(n->name, text)))));
}

static bool write_request(struct muster_plan_entry *e, const struct muster_policy *p,
                          const struct muster_plan_frame *f, struct muster_random *r)
{
    const char *action = p->requests[below(r, count_requests(p))];
    const char *member = draw_member(f, r);
    return ENTRY_SET(e, WORD("request", action), WORD("member", member));
}

static bool write_message(struct muster_plan_entry *e, const struct muster_policy *p,
                          const struct muster_plan_frame *f, struct muster_random *r)
{
    static const char *const texts[] = {NULL, "0", "1", "2", "30", "text"};
    const struct muster_policy_message *m = &p->messages[below(r, count_messages(p))];
    const char *member = m->has_member ? draw_member(f, r) : NULL;
    const char *text = m->has_text ? texts[below(r, sizeof texts / sizeof *texts)] : NULL;
    return ENTRY_SET(e, WORD("tell", m->name), WORD("member", member), WORD("text", text));
}

static bool write_reload(struct muster_plan_entry *e, const struct muster_plan_frame *f,
                         struct muster_random *r)
{
    const struct muster_scenario *s = f->scenario;
    const uint32_t other = below(r, s->config_count);
    const char *config = NULL; /* the one that the member has */
    if (other > 0 && musterd_can_reload(s, 0, other))
        config = one_in(r, 3) ? "first" : s->config_names[other];
    const char *who = draw_member(f, r);
    if (is_everybody(f) && !one_in(r, 3))
        who = one_in(r, 2) ? "leader" : "all";
    return ENTRY_SET(e, WORD("reload", who), WORD("config", config));
}

bool musterd_draw_policy_input(struct muster_plan_entry *e, const struct muster_plan_frame *f,
                               struct muster_random *r)
{
    const struct muster_policy *p = policy_of(f->scenario);
    if (!p)
        return false;
    if (e->fault == MUSTER_FAULT_HEALTH)
        return write_number(e, p, f, r);
    if (e->fault == MUSTER_FAULT_REQUEST)
        return count_requests(p) > 0 && write_request(e, p, f, r);
    if (e->fault == MUSTER_FAULT_TELL)
        return count_messages(p) > 0 && write_message(e, p, f, r);
    return e->fault == MUSTER_FAULT_RELOAD && write_reload(e, f, r);
}
