/* SPDX-License-Identifier: Apache-2.0 */
/* See allowed.h. */
#include "sim/judge/allowed.h"

#include "core/base/text.h"
#include "sim/history/workload.h"
#include "sim/match/pattern.h"
#include "sim/secrets/redaction.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

constexpr size_t ABOUT_MAX = 160; /* bytes of a suggested pattern, after which it is cut */

const struct allow_word allow_words[] = {
    {"aborted", MUSTER_REASON_EXITED, "aborted", .numbers_vary = true},
    {"child_crash", MUSTER_REASON_EXITED, "child", .numbers_vary = true},
    {"requests_fail", MUSTER_REASON_REQUESTS_FAIL},
    {"mostly_fails", MUSTER_REASON_NEVER_WORKS, "mostly"},
    {"error_replies", MUSTER_REASON_NEVER_WORKS, "replies"},
    {"lost_items", MUSTER_REASON_LOST_ITEMS, .rule = "no_lost_items"},
    {"duplicate_items", MUSTER_REASON_DUPLICATE_ITEMS, .rule = "no_duplicate_items"},
    {"unexpected_items", MUSTER_REASON_ANOMALY, "unexpected", .rule = "no_unexpected_items"},
    {"uncaught_error", MUSTER_REASON_UNCAUGHT_ERROR, .numbers_vary = true},
    {"ignored_cancel", MUSTER_REASON_LATE_JOB, "ignored_cancel"},
    {"blocked_member", MUSTER_REASON_BLOCKED_MEMBER},
    {"stopped_work", MUSTER_REASON_LASTING_DAMAGE, "stopped_work"},
    {"throwing", MUSTER_REASON_LASTING_DAMAGE, "throwing", .numbers_vary = true},
    {"flooding", MUSTER_REASON_LASTING_DAMAGE, "flooding"},
    {"leaderless", MUSTER_REASON_LASTING_DAMAGE, "leaderless"},
    {"dead_thread", MUSTER_REASON_LASTING_DAMAGE, "dead_thread"},
    {},
};

static const struct allow_word *word_for(const struct muster_evidence *e)
{
    for (const struct allow_word *w = allow_words; w->name; w++)
        if (w->reason == e->reason && (!w->detail || strcmp(w->detail, e->detail) == 0))
            return w;
    return nullptr;
}

/* The member that has failed, or MUSTER_ANY. */
static uint32_t member_of(const struct muster_scenario *s, const struct muster_evidence *e)
{
    for (uint32_t p = 0; p < s->members; p++)
        if (s->names[p] && strcmp(s->names[p], e->node) == 0)
            return p;
    return MUSTER_ANY;
}

/* Users see evidence only without its secrets, so that is what their patterns describe. */
static struct muster_evidence as_shown(const struct muster_scenario *s, struct muster_evidence e)
{
    muster_redact_failure(s->redaction, e.subject);
    muster_redact_failure(s->redaction, e.quote);
    return e;
}

static bool is_about(const char *about, struct muster_evidence e)
{
    struct muster_pattern p;
    if (!muster_pattern_compile(&p, about))
        return false;
    const bool matches = (e.subject[0] && muster_pattern_first(&p, e.subject)) ||
                         (e.quote[0] && muster_pattern_first(&p, e.quote));
    muster_pattern_free(&p);
    return matches;
}

bool allow_may_cover(const struct muster_scenario *s, const struct muster_allowance *a,
                     const struct muster_evidence *e)
{
    return a->word == word_for(e) &&
           (a->of.count == 0 || member_of(s, e) - a->of.first < a->of.count);
}

bool allow_covers(const struct muster_scenario *s, const struct muster_evidence *e)
{
    for (const struct muster_allowance *a = s->allow; a && a < s->allow + s->allow_count; a++)
        if (allow_may_cover(s, a, e) && (!a->about || is_about(a->about, as_shown(s, *e))))
            return true;
    return false;
}

bool allow_drops_rule(const struct muster_scenario *s, const char *property)
{
    for (const struct muster_allowance *a = s->allow; a && a < s->allow + s->allow_count; a++)
        if (a->word->rule && strcmp(a->word->rule, property) == 0)
            return true;
    return false;
}

struct muster_evidence allow_command_evidence(enum allow_command_failure failure, const char *name,
                                              const char *text, const char *node)
{
    if (failure == ALLOW_REQUESTS_FAIL)
        return *EVIDENCE(REQUESTS_FAIL, .node = node, .subject = name, .quote = text);
    return *EVIDENCE(NEVER_WORKS, .detail = failure == ALLOW_MOSTLY_FAILS ? "mostly" : "replies",
                     .node = node, .subject = name, .quote = text);
}

bool allow_covers_command(const struct muster_scenario *s, enum allow_command_failure failure,
                          const struct muster_workload_command *c, uint32_t index)
{
    char name[32];
    (void)snprintf(name, sizeof name, "workload command %u", index + 1);
    for (uint32_t p = 0; p < s->members; p++) {
        if (!c->runs_on[p])
            continue;
        const struct muster_evidence e =
            allow_command_evidence(failure, name, c->entry.text, s->names[p]);
        if (!allow_covers(s, &e))
            return false;
    }
    return s->allow_count > 0;
}

/* ---- advice ---- */

/* Add a pattern for a text, as it stands between single quotes in YAML. */
static void add_pattern(struct muster_text *t, const char *text, bool numbers_vary)
{
    const size_t end = t->length + ABOUT_MAX;
    muster_text_add(t, "^");
    for (; *text && (t->length < end || (*text & 0xc0) == 0x80); text++) {
        if (numbers_vary && isdigit((unsigned char)*text)) {
            muster_text_add(t, "\\d+");
            text += strspn(text, "0123456789") - 1;
        } else if (iscntrl((unsigned char)*text) || *text == '`') {
            muster_text_add(t, *text == '\n' ? "\\s" : ".");
        } else {
            muster_text_add(t, strchr("\\^$.|?*+()[]{}", *text) ? "\\" : *text == '\'' ? "'" : "");
            muster_text_add(t, (const char[]){*text, 0});
        }
    }
    muster_text_add(t, *text ? "" : "$");
}

struct allow_advice allow_advice(const struct muster_scenario *s, const struct muster_evidence *e)
{
    struct allow_advice advice = {};
    const struct allow_word *word = word_for(e);
    if (!word || word->rule)
        return advice;
    struct muster_text t = muster_text_in(advice.text, sizeof advice.text);
    muster_text_add(&t, "; to allow it, add `allow: [{reason: ");
    muster_text_add(&t, word->name);
    const uint32_t member = member_of(s, e);
    if (member != MUSTER_ANY && s->group_count > 0) {
        const uint32_t group = muster_group_of(s, member);
        muster_text_add(&t, ", of: ");
        muster_text_add(&t, group < s->group_count ? s->groups[group].name : "nodes");
    }
    const struct muster_evidence shown = as_shown(s, *e);
    const char *about = shown.subject[0] ? shown.subject : shown.quote;
    if (about[0]) {
        muster_text_add(&t, ", about: '");
        add_pattern(&t, about, word->numbers_vary);
        muster_text_add(&t, "'");
    }
    muster_text_add(&t, "}]`");
    return advice;
}

struct allow_advice allow_pattern(const char *text)
{
    struct allow_advice pattern = {};
    struct muster_text t = muster_text_in(pattern.text, sizeof pattern.text);
    add_pattern(&t, text, false);
    return pattern;
}

struct allow_advice allow_advice_for_command(const struct muster_scenario *s,
                                             enum allow_command_failure failure, const char *name)
{
    const struct muster_evidence e = allow_command_evidence(failure, name, nullptr, nullptr);
    return allow_advice(s, &e);
}
