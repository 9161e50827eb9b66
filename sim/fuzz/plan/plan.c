/* SPDX-License-Identifier: Apache-2.0 */
/* Makes frames, and reads plans from scenarios. */
#include "config/yaml/document_edit.h"
#include "sim/fuzz/plan/plan_inside.h"
#include "sim/history/workload.h"
#include "sim/hosts.h"
#include "sim/scenario/start_date.h"
#include "sim/scenario/time_option.h"

#include <assert.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#define GENERATED_MAX  65536 /* bytes that a plan adds to the sections of its scenario */
#define DRAWN_FILE_KIB 1024  /* for the history of actions that have no cooldown */

static void copy_text(char *to, const char *from)
{
    memcpy(to, from, strlen(from) + 1);
}

void muster_plan_copy(struct muster_plan *to, const struct muster_plan *from)
{
    memcpy(to, from, offsetof(struct muster_plan, head));
    copy_text(to->head, from->head);
    copy_text(to->network, from->network);
    copy_text(to->clocks, from->clocks);
    copy_text(to->disk, from->disk);
    to->count = from->count;
    memcpy(to->entry, from->entry, from->count * sizeof from->entry[0]);
}

/* ---- a frame without a scenario ---- */

void muster_plan_frame_empty(struct muster_plan_frame *f, uint32_t nodes)
{
    static const char *const names[] = {
#define N(n) "n" #n
#define TEN(t)                                                                                     \
    N(t##0), N(t##1), N(t##2), N(t##3), N(t##4), N(t##5), N(t##6), N(t##7), N(t##8), N(t##9)
        N(1),    N(2),    N(3),    N(4),    N(5),    N(6),    N(7),    N(8),    N(9),    TEN(1),
        TEN(2),  TEN(3),  TEN(4),  TEN(5),  TEN(6),  TEN(7),  TEN(8),  TEN(9),  TEN(10), TEN(11),
        TEN(12), TEN(13), TEN(14), TEN(15), TEN(16), TEN(17), TEN(18), TEN(19), TEN(20), TEN(21),
        TEN(22), TEN(23), TEN(24), N(250),  N(251),  N(252),  N(253),  N(254),  N(255),  N(256),
#undef TEN
#undef N
    };
    static_assert(sizeof names == sizeof f->names, "a name for each member");
    assert(nodes >= 1 && nodes <= MUSTER_MEMBERS_MAX);
    *f = (struct muster_plan_frame){.name = "fuzz", .members = nodes, .file_kib = DRAWN_FILE_KIB};
    f->system = muster_default_system;
    f->crash_variants = MUSTER_CRASH_VARIANTS;
    memcpy(f->names, names, sizeof f->names);
    f->bounds = (struct muster_fuzz_bounds){.kinds = MUSTER_FAULT_SET_ALL,
                                            .named = muster_member_set_first(MUSTER_MEMBERS_MAX),
                                            .low = 1,
                                            .high = 24,
                                            .shortest = MUSTER_MILLISECOND,
                                            .longest = 20 * MUSTER_SECOND};
}

/* ---- from a scenario ---- */

/* Leaves out the date: a plan always has that of its frame. */
static bool read_part(const struct muster_doc *root, const struct muster_doc *node, char *part)
{
    struct muster_memory memory = {0};
    const struct muster_doc_edit undated = {muster_date_of(root), NULL};
    struct muster_text t = muster_text_in(part, MUSTER_PLAN_PART_MAX);
    muster_document_write_line(&t, node->key,
                               undated.at ? muster_doc_copy(node, &undated, 1, &memory) : node);
    muster_memory_free(&memory);
    return !muster_text_is_cut(&t);
}

static bool read_head(struct muster_plan *p, const struct muster_scenario *s, bool parts)
{
    bool fits = true;
    struct muster_text t = muster_text_in(p->head, sizeof p->head);
    for (const struct muster_doc *node = s->root->first; node; node = node->next) {
        char *part = strcmp(node->key, "network") == 0  ? p->network
                     : strcmp(node->key, "clocks") == 0 ? p->clocks
                     : strcmp(node->key, "disk") == 0   ? p->disk
                                                        : NULL;
        if (!plan_keeps_section(s, node))
            continue;
        if (part && parts) {
            fits = fits && read_part(s->root, node, part);
            continue;
        }
        if (p->scenario)
            continue;
        muster_document_write_line(&t, node->key, node);
        muster_text_add(&t, "\n");
    }
    if (p->scenario && p->scenario->fuzz.choice_count > 0)
        plan_put_drawn(&t, p->scenario, muster_doc_get(s->root, "cluster"));
    return fits && !muster_text_is_cut(&t);
}

/* The assumptions that the scenario declares as true. */
static uint32_t read_upheld(const struct muster_scenario *s)
{
#define X(id, name, what)                                                                          \
    | (muster_doc_get(said, name) ? (uint32_t)MUSTER_ASSUME_##id & s->assumptions : 0)
    const struct muster_doc *said = muster_doc_get(s->root, "assumptions");
    return 0 MUSTER_ASSUMPTIONS(X);
#undef X
}

static void read_configs(struct muster_plan *p, const struct muster_scenario *s)
{
    for (uint32_t i = 1; i < s->config_count; i++)
        snprintf(p->config[p->configs++], sizeof p->config[0], "%s", s->config_names[i]);
}

static void read_shape(struct muster_plan *p, const struct muster_plan_frame *f,
                       const struct muster_scenario *s)
{
    const struct muster_fuzz_profile profile = plan_profile(s);
    static const char *const no_notes[] = {NULL};
    const muster_dur still = profile.quiet;
    p->seed = s->seed_first;
    p->date = f->scenario && f->bounds.surroundings ? muster_date_of(f->scenario->root) : NULL;
    p->duration = s->duration;
    p->stretch = muster_stretch_of(s->root);
    if (f->real_programs && s->workload && f->scenario && f->scenario->workload &&
        muster_stretch_undo(p->stretch, s->workload->until) <
            muster_stretch_undo(f->scenario->workload->stretch, f->scenario->workload->until))
        p->load_until = s->workload->until;
    p->scenario = f->adapts ? f->scenario : NULL;
    p->origin = f->scenario && f->scenario->redaction ? f->scenario : p->scenario;
    p->first = f->adapts || plan_sets(f, "from") ? f->bounds.from : PLAN_FIRST;
    p->calm = s->duration > 2 * still ? s->duration - still : s->duration / 2;
    if (p->stretch.by > 0) /* `until` cannot name a time inside it */
        p->calm = muster_stretch_apply(p->stretch, (s->duration - p->stretch.by) / 3 * 2);
    if (f->bounds.until > 0)
        p->calm = f->bounds.until;
    if (s->fuzz.until > 0)
        p->calm = s->fuzz.until;
    p->voters = s->voters;
    p->replicas = s->store.replicas;
    p->daemons = muster_runs_daemons(s);
    p->targets = s->target_count;
    p->assumptions = s->assumptions;
    p->upheld = read_upheld(s);
    p->dropped = profile.dropped;
    p->drift_ppm = f->system->max_drift_ppm ? f->system->max_drift_ppm(s->config) : 500;
    p->pace = profile.pace;
    p->deadline = profile.deadline;
    p->possible = f->base ? f->base->possible : f->bounds.kinds & profile.kinds;
    p->allowed = p->possible & ~plan_breaking(p->assumptions);
    if (!plan_has_own_surroundings(f))
        p->allowed = f->base->allowed;
    if (f->base && f->bounds.choice_count > 0)
        plan_limit_faults(p, f, &profile);
    p->notes = (f->adapts ? f->scenario : s)->process->note_names;
    if (f->adapts && !p->notes)
        p->notes = no_notes;
    p->trigger = muster_host_of(s)->fuzz_trigger;
    if (p->targets > 0)
        snprintf(p->target, sizeof p->target, "%s", s->target[0].name);
    for (uint32_t i = 0; i < MUSTER_PLAN_ANOMALIES_MAX && profile.anomalies[i]; i++)
        snprintf(p->anomaly[p->anomalies++], sizeof p->anomaly[0], "%s", profile.anomalies[i]);
    for (uint32_t i = 0; i < MUSTER_PLAN_PHASES_MAX && profile.phases[i]; i++)
        snprintf(p->phase[p->phases++], sizeof p->phase[0], "%s", profile.phases[i]);
    if (p->possible & FAULT(RESTART))
        read_configs(p, s);
    muster_fault_set nameless =
        (p->anomalies == 0 ? FAULT(ANOMALY) : 0) | (p->phases == 0 ? FAULT(PHASE) : 0);
    p->possible &= ~nameless;
    p->allowed &= ~nameless;
}

static bool read_changes(struct muster_plan *p, const struct muster_scenario *s)
{
    if (s->change_count == 0 || s->luck_count > 0)
        return true;
    if (s->change_count > MUSTER_PLAN_CHANGES_MAX)
        return false;
    p->change_count = s->change_count;
    memcpy(p->change, s->changes, s->change_count * sizeof *s->changes);
    p->first_seed = s->seed_first;
    if (!p->keeps_seed)
        p->seed = s->changes[s->change_count - 1].seed;
    return true;
}

bool muster_plan_read(struct muster_plan *p, const struct muster_plan_frame *f,
                      const struct muster_scenario *s)
{
    size_t length = strnlen(f->name, PLAN_NAME_KEPT);
    memset(p, 0, sizeof *p);
    p->name = f->name;
    if (strncmp(s->name, f->name, length) != 0 || s->name[length] != '-' ||
        strspn(s->name + length + 1, "0123456789") != strlen(s->name + length + 1) ||
        s->members != f->members || muster_system_of(s) != f->system)
        return false;
    for (uint32_t i = 0; i < f->members; i++)
        if (strcmp(s->names[i], f->names[i]) != 0)
            return false;
    read_shape(p, f, s);
    p->first_seed = s->seed_first;
    p->keeps_seed =
        f->adapts && muster_text_parse_u64(muster_text_bytes(s->name + length + 1), &p->seed) == 0;
    if (f->base) {
        p->given = f->base->given;
        p->has_set_up_commands = f->base->has_set_up_commands;
    }
    return read_changes(p, s) && read_head(p, s, plan_has_own_surroundings(f)) &&
           plan_read_entries(p, s);
}

/* Drop the assumptions that the scenario's own faults break, unless it declares them as true. Its
 * faults may do no harm alone, but they do with others around them. */
static void drop_broken_assumptions(struct muster_plan *p, const struct muster_scenario *s)
{
    p->assumptions &= ~(muster_scenario_breaks(s) | plan_profile(s).dropped) | p->upheld;
}

/* Complete the sections of a scenario's own plan. False if they are too long. */
static bool finish_sections(struct muster_plan *p, const struct muster_scenario *s)
{
    struct muster_text t = {p->head, sizeof p->head, strlen(p->head)};
    if (!p->scenario)
        plan_put_liveness(&t, s);
    return !muster_text_is_cut(&t) && plan_text_length(p) < MUSTER_PLAN_TEXT_MAX - GENERATED_MAX;
}

static bool read_frame(struct muster_plan_frame *f, struct muster_plan *base,
                       const struct muster_scenario *s, const char **problem)
{
    *f = (struct muster_plan_frame){.name = s->name, .members = s->members, .bounds = s->fuzz};
    f->system = muster_system_of(s);
    f->scenario = s;
    f->crash_variants = muster_crash_variants_allowed(muster_doc_get(s->root, "fuzz"));
    f->adapts = !plan_generators_of(f->system);
    f->real_programs = !(muster_host_of(s)->capabilities & MUSTER_HOST_SNAPSHOTS);
    memcpy(f->names, s->names, s->members * sizeof f->names[0]);
    f->spares_members = !is_everybody(f);
    for (uint32_t i = 0; i < s->entry_count; i++)
        f->items += s->timeline[i].verb == MUSTER_DO_WORK ? s->timeline[i].count : 0;
    f->cluster = muster_doc_get(s->root, "cluster");
    f->file_kib = muster_doc_get(muster_doc_get(s->root, "disk"), "file_kib") ? s->file_kib : 0;
    memset(base, 0, sizeof *base);
    base->name = f->name;
    read_shape(base, f, s);
    plan_read_given(base, f);
    *problem = "the fuzz_profile hook of its system gives no faults, or a pace above one day";
    if (f->system->fuzz_profile &&
        (plan_profile(s).kinds == 0 || base->pace > 86400 * MUSTER_SECOND))
        return false;
    *problem = "it is too large for the fuzzer, which takes 4 MiB in all, and 16 KiB of sampled "
               "config or musterd settings";
    if (!read_head(base, s, s->fuzz.surroundings) || !finish_sections(base, s))
        return false;
    drop_broken_assumptions(base, s);
    f->base = base;
    *problem =
        "none of the faults in its 'fuzz' can be used; '--left-out' gives the reason for each";
    if ((s->fuzz.surroundings ? base->possible : base->allowed) == 0)
        return false;
    *problem = "its faults would end before 2s; set an earlier 'from' in its 'fuzz'";
    if (base->calm <= PLAN_FIRST && base->first == PLAN_FIRST)
        return false;
    *problem = "its faults would end before the 'from' of its 'fuzz'";
    return base->calm > base->first + MUSTER_MILLISECOND;
}

bool muster_plan_frame_of(struct muster_plan_frame *f, struct muster_plan *base,
                          const struct muster_scenario *s, const char **problem)
{
    const bool is_usable = read_frame(f, base, s, problem);
    if (!is_usable)
        muster_plan_frame_free(f);
    return is_usable;
}

void muster_plan_frame_free(struct muster_plan_frame *f)
{
    muster_memory_free(&f->memory);
}
