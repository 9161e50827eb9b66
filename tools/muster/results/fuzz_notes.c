/* SPDX-License-Identifier: Apache-2.0 */
/* See fuzz_notes.h. */
#include "tools/muster/results/fuzz_notes.h"

#include "config/yaml/memory_format.h"
#include "sim/fuzz/plan/plan.h"
#include "sim/history/workload.h"
#include "sim/hosts/command/command_process.h"
#include "sim/scenario/fuzz_faults.h"
#include "sim/shared_machines.h"

/* A word under `fuzz` that stands for several kinds only asks for some of them. */
static void add_requested_kinds(struct muster_check_list *list, const struct muster_scenario *s)
{
    const struct muster_doc *fuzz = muster_doc_get(s->root, "fuzz");
    struct muster_left_out left[MUSTER_PLAN_REASONS];
    muster_plan_left_out(s, left);
    for (const struct muster_doc *word = muster_doc_child(muster_doc_get(fuzz, "often"), 0); word;
         word = word->next) {
        if (muster_fault_word_is_pattern(word->text))
            continue; /* its cells say what they lack */
        muster_fault_set kinds = muster_fault_list_find(word->text, false).kinds &
                                 ~muster_fault_list_of(fuzz, "without").kinds;
        for (uint32_t i = MUSTER_PLAN_EXCLUDED_MAX; kinds && i < MUSTER_PLAN_REASONS; i++) {
            if (kinds &= ~left[i].faults)
                continue;
            struct muster_check *c = muster_checks_add(
                list, s, MUSTER_CHECK_OFF, word->text,
                "`fuzz.often` lists %s, which is left out (%s)", word->text, left[i].reason);
            c->mark = word->mark;
            c->warns = true;
        }
    }
}

/* A group that was added after `fuzz.nodes` is easily forgotten. Idle nodes are spared by habit. */
static void add_spared_nodes(struct muster_check_list *list, const struct muster_scenario *s)
{
    const char *names = "";
    for (uint32_t p = 0; p < s->members; p++)
        if (!muster_member_set_has(s->fuzz.named, p) &&
            !muster_member_set_has(s->fuzz.named, muster_machine_of(s, p)) &&
            !(muster_service_is_virtual(s) &&
              muster_service_group_config(s, muster_group_of(s, p))->is_idle))
            names = muster_tool_format(&list->memory, "%s %s", names, s->names[p]);
    if (names[0])
        muster_checks_add(list, s, MUSTER_CHECK_NOTE, "nodes", "`fuzz.nodes` spares%s", names)
            ->is_fact = true;
}

static void add_spared_workload(struct muster_check_list *list, const struct muster_scenario *s)
{
    const muster_fault_set restarts =
        MUSTER_FAULT_SET(CRASH) | MUSTER_FAULT_SET(CRASH_TORN) | MUSTER_FAULT_SET(STORE_CRASH);
    if (s->workload && s->fuzz.until > 0 && s->fuzz.until <= s->workload->from)
        muster_checks_add(list, s, MUSTER_CHECK_NOTE, "until",
                          "`fuzz.until` ends all faults before `workload.from`");
    if (s->workload && s->workload->write && !(s->fuzz.kinds & restarts))
        muster_checks_add(list, s, MUSTER_CHECK_NOTE, "faults",
                          "`fuzz` allows no crash, so it tests no durability");
}

void muster_checks_add_fuzz_notes(struct muster_check_list *list, const struct muster_scenario *s)
{
    add_requested_kinds(list, s);
    add_spared_nodes(list, s);
    add_spared_workload(list, s);
}
