/* SPDX-License-Identifier: Apache-2.0 */
/* Turns what members were told (enum muster_verb) into entries. Their texts come from outside, so
 * each is quoted. */
#include "sim/musterd/incident/findings.h"

#include "core/base/text.h"

#include <inttypes.h>

/* The value of "key=value" among the words of a text; empty if it is not there. */
static struct muster_bytes value_of(const char *text, const char *key)
{
    struct muster_bytes rest = muster_text_bytes(text), word, head;
    while ((word = muster_text_token(&rest)).size > 0)
        if (muster_text_split(&word, '=', &head) && muster_text_equal(head, key))
            return word;
    return muster_text_bytes("");
}

/* ", name: 12unit" if the text has a number for the key; else empty. */
static const char *write_number(struct evidence *e, const char *text, const char *key,
                                const char *name, const char *unit)
{
    uint64_t value;
    if (muster_text_parse_u64(value_of(text, key), &value) != 0)
        return "";
    return evidence_text(e, ", %s: %" PRIu64 "%s", name, value, unit);
}

static const char *write_work(struct evidence *e, const char *text)
{
    return evidence_text(e, "work: {id: %s, action: %s%s}", evidence_quote(e, value_of(text, "id")),
                         evidence_quote(e, value_of(text, "action")),
                         muster_text_equal(value_of(text, "idempotent"), "yes")
                             ? ", idempotent: true"
                             : "");
}

/* rest: the words after the name of the action or message. */
static const char *write_policy_command(struct evidence *e, uint64_t verb, struct muster_bytes name,
                                        struct muster_bytes rest)
{
    const bool is_request = verb == MUSTER_VERB_REQUEST;
    const char *keys =
        evidence_text(e, "%s: %s", is_request ? "request" : "tell", evidence_quote(e, name));
    if (is_request)
        keys = evidence_text(e, "%s, member: %s", keys,
                             evidence_quote(e, muster_text_token(&rest)));
    if (rest.size == 0)
        return keys;
    return evidence_text(e, "%s, %s: %s", keys, is_request ? "reason" : "text",
                         evidence_quote(e, rest));
}

/* The verb of an entry that names who is told with `on`; null: the order has none of these. */
static const char *write_verb(struct evidence *e, uint64_t verb, const char *text)
{
    struct muster_bytes rest = muster_text_bytes(text);
    const struct muster_bytes first = muster_text_token(&rest);
    if (verb == MUSTER_VERB_TRIGGER || verb == MUSTER_VERB_PHASE)
        return evidence_text(e, "%s: %s", verb == MUSTER_VERB_PHASE ? "phase" : "trigger",
                             evidence_quote(e, first));
    if (verb == MUSTER_VERB_SWITCHOVER && evidence_member(e, text) != MUSTER_NOBODY)
        return evidence_text(e, "switchover: %s", text);
    if (verb == MUSTER_VERB_DRY_RUN && (strcmp(text, "on") == 0 || strcmp(text, "off") == 0))
        return strcmp(text, "on") == 0 ? "dry_run: true" : "dry_run: false";
    if (verb == MUSTER_VERB_PAUSE || verb == MUSTER_VERB_RESUME)
        return verb == MUSTER_VERB_PAUSE ? "pause_recovery: true" : "pause_recovery: false";
    if (verb == MUSTER_VERB_REQUEST || verb == MUSTER_VERB_TELL)
        return write_policy_command(e, verb, first, rest);
    if (verb == MUSTER_VERB_ANOMALY_OVER)
        return evidence_text(e, "anomaly: {type: %s, over: true}",
                             evidence_quote(e, value_of(text, "type")));
    return verb == MUSTER_VERB_WORK ? write_work(e, text) : NULL;
}

/* The keys of an order's entry; null: a scenario cannot say it. name: who is told. */
static const char *write_order(struct evidence *e, const struct sighting *s, const char *name)
{
    if (s->order.verb == MUSTER_VERB_STEP_DOWN)
        return evidence_text(e, "step_down: %s", name);
    if (s->order.verb == MUSTER_VERB_ACKNOWLEDGE)
        return evidence_text(e, "acknowledge: %s", name);
    if (s->order.verb == MUSTER_VERB_VOTER_INIT)
        return evidence_text(e, "voter_init: %s%s", name,
                             write_number(e, s->order.text, "floor", "floor", ""));
    const char *verb = write_verb(e, s->order.verb, s->order.text);
    return verb ? evidence_text(e, "%s, on: %s", verb, name) : NULL;
}

static bool is_for_policy(uint64_t verb)
{
    return verb == MUSTER_VERB_REQUEST || verb == MUSTER_VERB_TELL;
}

static bool is_for_leader(uint64_t verb)
{
    return is_for_policy(verb) || verb == MUSTER_VERB_TRIGGER || verb == MUSTER_VERB_STEP_DOWN ||
           verb == MUSTER_VERB_SWITCHOVER || verb == MUSTER_VERB_PAUSE ||
           verb == MUSTER_VERB_RESUME;
}

/* The last election before a time; null: there is none. */
static const struct election *election_before(const struct findings *f, muster_time t)
{
    size_t count = f->elections.count;
    while (count > 0 && f->elections.at[count - 1].at > t)
        count--;
    return count > 0 ? &f->elections.at[count - 1] : NULL;
}

/* With another seed the election can be late, and nobody would lead at the recorded time. */
static void follow_election(struct findings *f, struct finding *one, const struct election *last)
{
    if (!last->earlier && one->at - last->at < findings_election_spread(f))
        one->trigger = evidence_text(f->e, "when: leader_elected, nth: %zu, then: %s",
                                     (size_t)(last - f->elections.at) + 1,
                                     evidence_duration(f->e, one->at - last->at));
}

/* True if an order stays in force, so that one from before the incident counts. */
static bool is_standing(uint64_t verb)
{
    return verb == MUSTER_VERB_PHASE || verb == MUSTER_VERB_DRY_RUN || verb == MUSTER_VERB_PAUSE ||
           verb == MUSTER_VERB_RESUME;
}

void find_orders(struct findings *f)
{
    struct evidence *e = f->e;
    for (size_t i = 0; i < e->seen.count && e->seen.at[i].at < f->end; i++) {
        const struct sighting *s = &e->seen.at[i];
        if (s->kind != SEEN_ORDER || s->order.verb == MUSTER_VERB_ANOMALY ||
            (s->at < f->begin && !is_standing(s->order.verb)))
            continue;
        const muster_time at = muster_time_max(s->at, f->begin);
        const struct election *last = election_before(f, at);
        const bool to_leader = is_for_leader(s->order.verb) && last && last->member == s->member;
        const bool to_follower = is_for_policy(s->order.verb) && last && !to_leader;
        const char *what =
            write_order(e, s, to_leader ? "@" : to_follower ? "follower" : e->names[s->member]);
        const char *why = evidence_text(e, "%s is told so at %s.", e->names[s->member],
                                        evidence_time(e, s->at, false));
        struct finding *one = what ? findings_add_instant(f, at, what, why) : NULL;
        if (one && to_leader) {
            one->member = s->member;
            follow_election(f, one, last);
        }
        if (!one)
            evidence_remark(e, evidence_text(e, "A scenario cannot say what %s is told at %s: %s.",
                                             e->names[s->member], evidence_time(e, s->at, false),
                                             evidence_quote(e, muster_text_bytes(s->order.text))));
    }
}
