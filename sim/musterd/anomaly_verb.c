/* SPDX-License-Identifier: Apache-2.0 */
/* anomaly: a detector reports that something is wrong. */
#include "core/node/status_exchange.h"
#include "sim/musterd/musterd.h"
#include "sim/verbs/verb_helpers.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define ANOMALIES_MAX 1000 /* of one entry */
#define FACTS_MAX     255
#define STANDS        " stands=yes"

struct facts {
    uint32_t severity, confidence, recurrence; /* MUSTER_ANY: not said */
    bool stands, over, persists;
};

static const struct muster_field report_fields[] = {
    FIELD("type", TEXT, "anomaly type", .required = true, .example = "power_fault"),
    FIELD("severity", SHARE, "anomaly severity", INTO(facts, severity), .otherwise = "unknown"),
    FIELD("confidence", SHARE, "detector confidence", INTO(facts, confidence),
          .otherwise = "unknown"),
    FIELD("recurrence", NUMBER, "number of recent occurrences, if above the node's own count",
          INTO(facts, recurrence), .most = MUSTER_ANY - 1, .otherwise = "unknown"),
    FIELD("stands", BOOLEAN, "already reported and still active", INTO(facts, stands)),
    FIELD("persists", BOOLEAN,
          "with `every`: repeats this one anomaly, as a health file does. Later reports stand, "
          "except one every `anomaly_active_seconds`",
          INTO(facts, persists)),
    FIELD("over", BOOLEAN, "withdraws it, as when the health file goes stale", INTO(facts, over)),
    FIELD("metadata", ANY, "passed to the responding action", .form = MUSTER_FIELD_BY_NAME,
          .example = "{bus: 2}"),
    {0},
};

static const struct muster_field anomaly_fields[] = {
    FIELD("on", WHO, "who is told", .otherwise = "`leader`"),
    {0},
};

/* " <key>=N"; nothing when it was not said. */
static void put_fact(char *text, const char *key, uint32_t value)
{
    size_t used = strlen(text);
    if (value != MUSTER_ANY)
        snprintf(text + used, FACTS_MAX + 1 - used, " %s=%" PRIu32, key, value);
}

/* "metadata={…}", or null when there is none. */
static const char *take_metadata(struct loader *l, const struct muster_doc *node)
{
    static const char key[] = "metadata=";
    char text[sizeof key + MUSTER_METADATA_MAX] = "metadata=";
    if (!node)
        return NULL;
    (void)muster_doc_json(node, "metadata", text + sizeof key - 1, MUSTER_METADATA_MAX + 1, l->d);
    return muster_memory_copy(&l->memory, text, strlen(text));
}

static uint32_t read_anomaly(struct loader *l, const struct muster_doc *node,
                             const struct muster_doc *value, struct muster_entry *e)
{
    struct facts f = {MUSTER_ANY, MUSTER_ANY, MUSTER_ANY, false, false, false};
    char facts[FACTS_MAX + 1] = "", text[FACTS_MAX + sizeof " type=" + 1];
    take_subjects(l, node, "on", MUSTER_SELECT_LEADER, &e->who);
    if (!muster_fields_read(report_fields, value,
                            "a mapping such as {type: power_fault, severity: 0.92}", &f, l->d))
        return 1;
    const bool is_numbered = e->count > 1 && !f.persists;
    if (is_numbered && e->count > ANOMALIES_MAX)
        COMPLAIN(l, node->mark, "more than %d reports by one entry", ANOMALIES_MAX);
    if (f.persists && (e->every == 0 || f.over))
        COMPLAIN(l, muster_field_value(value, "persists")->key_mark,
                 "'persists' needs 'every' with 'until' or 'count', and no 'over'");
    e->order.verb = f.over ? MUSTER_VERB_ANOMALY_OVER : MUSTER_VERB_ANOMALY;
    e->order.type = take_line(l, muster_field_value(value, "type"), "");
    if (strpbrk(e->order.type, " \t"))
        COMPLAIN(l, muster_field_value(value, "type")->mark, "'%.40s' is no type of anomaly",
                 e->order.type);
    put_fact(facts, "severity_ppm", f.severity);
    put_fact(facts, "confidence_ppm", f.confidence);
    put_fact(facts, "recurrence", f.recurrence);
    if (f.stands)
        strncat(facts, STANDS, FACTS_MAX - strlen(facts));
    if (is_numbered) /* the type comes last: a number follows it */
        snprintf(text, sizeof text, "%s type=%s", facts, e->order.type);
    else
        snprintf(text, sizeof text, "type=%s%s", e->order.type, facts);
    e->order.text = muster_memory_copy(&l->memory, text, strnlen(text, FACTS_MAX));
    e->order.more = take_metadata(l, muster_field_part(report_fields, value, "metadata", l->d));
    return 1;
}

/* Whether a repeated report of a persistent anomaly counts as new (live/health). */
static bool comes_again(const struct muster_config *c, muster_dur every, uint64_t earlier)
{
    const muster_dur lifetime = c ? muster_config_anomaly_lifetime(c) : 0;
    return earlier == 0 || (lifetime > 0 && earlier % ((lifetime + every - 1) / every) == 0);
}

static uint32_t tell_anomaly(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    const uint32_t round = w->entry[e - w->scenario->timeline].rounds;
    char text[FACTS_MAX + 32];
    if (strncmp(e->order.text, "type=", strlen("type=")) != 0) /* it ends with the type */
        snprintf(text, sizeof text, "%s.%" PRIu32, e->order.text, round);
    else if (e->count > 1 && !comes_again(own_config(w->scenario), e->every, round - 1) &&
             !strstr(e->order.text, STANDS))
        snprintf(text, sizeof text, "%s" STANDS, e->order.text);
    else
        return tell_order(w, p, e);
    tell_process(w, p, e->order.verb, text, e->order.more);
    return p;
}

/* A recovery policy that lists no types may react to any. */
static bool policy_reacts(const struct muster_policy *policy, const char *type)
{
    return !policy->anomalies || muster_word_is_one_of(type, policy->anomalies);
}

/* A report that nobody answers, or that is likely misspelt. */
static void warn_of_anomaly(const struct muster_scenario *s, uint32_t entry,
                            struct muster_diagnostics *d)
{
    const struct muster_entry *e = &s->timeline[entry];
    const struct muster_policy *policy = own_config(s) ? own_config(s)->policy : NULL;
    if (policy && policy_reacts(policy, e->order.type))
        return;
    if (policy && !own_config(s)->enhanced) {
        muster_complain_of_word(d, MUSTER_SEVERITY_WARNING, e->mark, e->order.type,
                                policy->anomalies, "the policy does not list the anomaly '%.31s'",
                                e->order.type);
        return;
    }
    const struct muster_enhanced_config *c = warn_of_basic(s, entry, d);
    const char *known[MUSTER_POLICIES_MAX + 1];
    uint32_t n = 0;
    if (!c)
        return;
    bool others = c->phases_decide;
    for (; n < c->policy_count; n++) {
        known[n] = c->policy[n].type;
        others = others || strcmp(known[n], MUSTER_ANOMALY_UNKNOWN) == 0;
        if (strcmp(known[n], e->order.type) == 0)
            return;
    }
    known[n] = NULL;
    struct muster_bytes type = muster_text_bytes(e->order.type);
    if (muster_anomaly_type_find(&c->types, type) != MUSTER_NAME_NONE)
        return; /* conditions speak of it */
    const char *near = muster_suggest(e->order.type, known);
    if (near)
        WARN(d, e->mark, "no policy mentions '%.31s', did you mean '%s'?", e->order.type, near);
    else if (!others)
        WARN(d, e->mark, "no policy mentions '%.31s': nothing will be done", e->order.type);
}

const struct muster_timeline_verb muster_verb_anomaly = {
    .field = FIELD("anomaly", MAPPING,
                   "reports an anomaly; `every` makes distinct types with suffixes `.1`, `.2`, …, "
                   "unless it `persists`",
                   .fields = report_fields, .example = "{type: power_fault, severity: 0.92}"),
    .fields = anomaly_fields,
    .read = read_anomaly,
    .warn = warn_of_anomaly,
    .fault = MUSTER_FAULT_ANOMALY,
    .hits = MUSTER_HITS_RUNNING,
    .act = tell_anomaly,
};
