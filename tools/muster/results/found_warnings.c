/* SPDX-License-Identifier: Apache-2.0 */
/* Collects the warnings of scenarios: see found_warnings.h. */
#include "config/yaml/memory.h"
#include "config/yaml/path_beside.h"
#include "config/yaml/source_text.h"
#include "sim/hosts/lua/script.h"
#include "sim/judge/all_runs/merge_mistakes.h"
#include "sim/runner/outside_state.h"
#include "tools/muster/cli/options.h"
#include "tools/muster/cli/suite.h"
#include "tools/muster/results/found_warnings.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

/* ---- mistakes of members ---- */

struct muster_mistakes *muster_mistakes_keep(const struct muster_mistakes *made)
{
    struct muster_mistakes *kept = made->count > 0 ? muster_memory_need(sizeof *kept) : NULL;
    if (kept)
        *kept = *made;
    return kept;
}

struct made {
    struct muster_mistake mistake; /* of all runs together */
    uint64_t runs;
};
#define MADE_MAX  (MUSTER_JUDGED_MAX + 8) /* unexercised properties cannot crowd out the rest */
#define SHOWN_MAX 8

/* Add up the mistakes of all runs, in the order of the seeds. Returns how many there are. */
static uint32_t sum_mistakes(const struct muster_report_scenario *s, struct made made[MADE_MAX])
{
    uint32_t count = 0;
    for (uint64_t k = 0; s->runs && k <= s->seed_last - s->seed_first; k++) {
        const struct muster_mistakes *of = s->runs[k].mistakes;
        for (uint32_t j = 0; of && j < of->count; j++) {
            const struct muster_mistake *m = &of->at[j];
            uint32_t i = 0;
            while (i < count &&
                   (made[i].mistake.kind != m->kind || strcmp(made[i].mistake.text, m->text) != 0))
                i++;
            if (i == MADE_MAX)
                continue;
            if (i == count)
                made[count++] = (struct made){*m, 1};
            else {
                made[i].mistake.count += m->count;
                made[i].mistake.made_by =
                    muster_member_set_union(made[i].mistake.made_by, m->made_by);
                made[i].runs++;
            }
        }
    }
    return count;
}

/* "app1, app2 and 3 more" */
static void name_members(const struct muster_scenario *s, struct muster_member_set members,
                         char *text, size_t size)
{
    uint32_t left = muster_member_set_count(members), named = 0;
    size_t used = 0;
    for (uint32_t i = 0; i < s->members && left > 0 && used < size; i++) {
        if (!muster_member_set_has(members, i))
            continue;
        const char *before = named == 0 ? "" : left == 1 ? " and " : ", ";
        if (named == 3 && left > 1) {
            snprintf(text + used, size - used, " and %" PRIu32 " more", left);
            return;
        }
        used += (size_t)snprintf(text + used, size - used, "%s%s", before, s->names[i]);
        named++;
        left--;
    }
}

static void describe_mistake(const struct muster_scenario *s, const struct made *made, char *text,
                             size_t size)
{
    const struct muster_mistake *m = &made->mistake;
    char members[128] = "", runs[64], more[MUSTER_SUGGEST_TEXT_MAX];
    const char *actions[MUSTER_TARGETS_MAX + 1] = {NULL};
    name_members(s, m->made_by, members, sizeof members);
    snprintf(runs, sizeof runs, "in %" PRIu64 " %s", made->runs, made->runs == 1 ? "run" : "runs");
    for (uint32_t i = 0; i < s->target_count; i++)
        actions[i] = s->target[i].runs;
    if (m->kind >= MUSTER_MISTAKE_BARE_FALSE)
        (void)muster_mistake_describe(m, text, size);
    else if (m->kind == MUSTER_MISTAKE_COMMAND)
        snprintf(text, size, "Redis refused %" PRIu64 " %s of %s %s: %s", m->count,
                 m->count == 1 ? "command" : "commands", members, runs, m->text);
    else
        snprintf(text, size,
                 "no target runs '%.40s'%s; %s did it %" PRIu64 " %s %s, and it always succeeds "
                 "(`runs: default` is for every other action)",
                 m->text, muster_suggest_text(m->text, actions, more), members, m->count,
                 m->count == 1 ? "time" : "times", runs);
}

/* The file of a scenario's script; null: it has none, or that is in no file. */
static const struct muster_source *find_script(const struct muster_scenario *s)
{
    const struct muster_doc *text = muster_doc_get(muster_doc_get(s->root, "cluster"), "script");
    if (!muster_process_is_script(s->process)) /* real programs can have Lua properties */
        return text ? text->mark.source : NULL;
    const char *name = ((const struct muster_script_config *)s->config)->script->name;
    for (const struct muster_source *one = s->sources.first; one; one = one->next)
        if (strcmp(muster_path_name(one->path), name) == 0)
            return one;
    return NULL;
}

/* Copy a line of a text without the blanks before it. Returns its column, from 1. */
static uint32_t copy_line(const struct muster_source *file, uint32_t line, char *to, size_t size)
{
    const struct muster_bytes text = muster_mark_line((struct muster_mark){file, line, 1});
    const size_t blanks = strspn((const char *)text.at, " \t");
    snprintf(to, size, "%.*s", (int)(text.size - blanks), (const char *)text.at + blanks);
    return (uint32_t)blanks + 1;
}

static void add_mistakes(struct muster_suite_entry *e, const struct muster_report_scenario *s,
                         uint64_t runs)
{
    struct made made[MADE_MAX];
    const uint32_t count = sum_mistakes(s, made);
    const struct muster_source *script = count > 0 ? find_script(e->scenario) : NULL;
    const bool is_model = muster_process_is_script(e->scenario->process);
    for (uint32_t i = 0, added = 0; i < count && added < SHOWN_MAX; i++) {
        if (made[i].mistake.kind == MUSTER_MISTAKE_UNEXERCISED && made[i].runs < runs)
            continue;
        added++;
        char text[400], line[200];
        const uint32_t number = made[i].mistake.line;
        assert(e->scenario->sources.first);
        struct muster_source shown =
            script && (is_model || number > 0) ? *script : *e->scenario->sources.first;
        if (script && is_model && e->process)
            shown.path = (char *)(uintptr_t)e->process;
        struct muster_mark mark = {&shown, number, 0};
        snprintf(line, sizeof line, "process: %s", e->scenario->process->name);
        if (script && number > 0)
            mark.column = copy_line(script, number, line, sizeof line);
        if (made[i].mistake.kind >= MUSTER_MISTAKE_UNMATCHED &&
            made[i].mistake.kind != MUSTER_MISTAKE_OWN_COPY)
            mark = muster_doc_get(muster_doc_get(e->scenario->root, "cluster"), "process")->mark;
        describe_mistake(e->scenario, &made[i], text, sizeof text);
        muster_warnings_put(&e->warnings, mark, text, line);
    }
}

/* ---- state outside of the block ---- */

static void add_outside_state(struct muster_suite_entry *e)
{
    struct muster_outside_state found;
    const struct muster_mark whole = {e->scenario->sources.first, 0, 0};
    char line[80];
    snprintf(line, sizeof line, "process: %s", e->scenario->process->name);
    muster_outside_state_find(e->scenario, &found);
    if (found.statics[0])
        muster_warnings_put(&e->warnings, whole, found.statics, line);
    if (found.heap[0])
        muster_warnings_put(&e->warnings, whole, found.heap, line);
}

/* ---- a scenario that checks nothing ---- */

static void add_nothing_checked(struct muster_suite_entry *e,
                                const struct muster_report_scenario *s)
{
    const struct muster_scenario *scenario = e->scenario;
    if (scenario->expect_count > 0 || scenario->expect_failure || scenario->lenient)
        return;
    for (uint64_t k = 0; k <= s->seed_last - s->seed_first; k++)
        if (!s->runs[k].done || s->runs[k].failure || s->runs[k].exercised)
            return;
    muster_warnings_put(
        &e->warnings, scenario->root->mark,
        "nothing was checked: there is no `expect`, and no property was exercised",
        muster_process_is_script(scenario->process)
            ? "add `always: [one_leader]`, or `always: [script_runs]` if the script uses assert()"
            : "add `expect`, or name a property under `always`");
}

void muster_warnings_report(struct muster_suite_entry *e, struct muster_report_scenario *s,
                            bool measures)
{
    struct muster_report_total total;
    muster_report_sum(s, &total);
    if (e->scenario)
        add_mistakes(e, s, total.runs);
    if (e->scenario && total.runs > 0)
        add_outside_state(e);
    /* Another warning may already give the reason. */
    if (e->scenario && s->runs && !measures && total.runs > 0 && e->warnings.count == 0)
        add_nothing_checked(e, s);
    s->warnings = e->warnings.at;
    s->warning_count = e->warnings.count;
}
