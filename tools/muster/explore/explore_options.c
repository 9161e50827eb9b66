/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the command line of `muster explore`. */
#include "tools/muster/explore/explore_options.h"

#include "reports/report.h"
#include "sim/runner/jobs.h"
#include "tools/muster/results/code_coverage.h"

#include <string.h>
#include <unistd.h>

#define MEMORY_DEFAULT_MIB 1024
#define MEMORY_MAX_MIB     (SIZE_MAX >> 21)
#define WORD_MAX           32 /* of a list */

const char *const muster_explore_kinds[] = {"crash", "cut", "pause", "loss", NULL};

/* Take the next word off a list with commas; *list is null after the last. False: it is too long.
 */
static bool next_word(const char **list, char word[static WORD_MAX])
{
    const size_t size = strcspn(*list, ",");
    if (size >= WORD_MAX)
        return false;
    memcpy(word, *list, size);
    word[size] = 0;
    *list = (*list)[size] ? *list + size + 1 : NULL;
    return true;
}

static bool read_kinds(const char *list, struct muster_bound *b)
{
    char word[WORD_MAX];
    b->kinds = 0;
    while (list) {
        uint32_t i = 0;
        if (!next_word(&list, word))
            return false;
        while (muster_explore_kinds[i] && strcmp(muster_explore_kinds[i], word) != 0)
            i++;
        if (!muster_explore_kinds[i])
            return false;
        b->kinds |= UINT32_C(1) << i;
    }
    return true;
}

static bool read_lengths(const char *list, struct muster_bound *b)
{
    char word[WORD_MAX];
    b->length_count = 0;
    if (strcmp(list, "none") == 0)
        return true;
    while (list) {
        muster_dur length;
        if (b->length_count == MUSTER_BOUND_LENGTHS_MAX || !next_word(&list, word) ||
            !muster_options_time(word, &length) || length == 0)
            return false;
        b->length[b->length_count++] = length;
    }
    return true;
}

static const char *parse_kinds(void *options, const char *value)
{
    struct muster_explore_options *x = options;
    x->has_kinds = true;
    return read_kinds(value, &x->bound) ? NULL : "expected some of crash,cut,loss,pause";
}

static const char *parse_lengths(void *options, const char *value)
{
    struct muster_explore_options *x = options;
    x->has_lengths = true;
    return read_lengths(value, &x->bound) ? NULL
                                          : "expected up to 8 lengths such as 10ms,1s, or none";
}

#define OWN(kind, field) MUSTER_OPTION_INTO(kind, muster_explore_options, field)

const struct muster_option muster_explore_option_list[] = {
    {"--from", "T", "start exploring at this time; the seed decides until then [0s]",
     OWN(TIME, bound.from), .expected = "expected a time, such as 5s"},
    {"--until", "T", "stop exploring at this time [the end of the scenario]",
     OWN(TIME, bound.until), .expected = "expected a time, such as 5s"},
    {"--faults", "N", "models: inject at most N faults per run [0]", OWN(NUMBER, faults),
     .most = MUSTER_BOUND_FAULTS_MAX},
    {"--kinds", "LIST", "choose faults from crash, cut, loss and pause [crash,cut,loss]",
     .parse = parse_kinds},
    {"--for", "LIST",
     "try these fault durations besides permanent, such as 10ms,1s, or none [a tenth of the "
     "window]; programs: one downtime [100ms]", .parse = parse_lengths},
    {"--late", "N",
     "set at most N latencies per run to their maximum, the rest to their minimum [any number]",
     OWN(NUMBER, bound.late), .most = MUSTER_LATE_ANY - 1},
    MUSTER_SEED_OPTION("use this seed [the scenario's first]"),
    MUSTER_TIME_OPTIONS("stop after this time, with exit code 2"),
    {"--states", "N", "stop after about N states, with exit code 2", OWN(NUMBER, states),
     .least = 1},
    {"--progress", "FILE", "save progress to this file, and resume from it if it exists",
     OWN(TEXT, progress), .path = MUSTER_PATH_STATE},
    {"--memory", "MIB", "limit the state table, at 16 bytes per state [1024]",
     OWN(NUMBER, memory_mib), .least = 1, .most = MEMORY_MAX_MIB,
     .expected = "expected a number of MiB, such as 4096"},
    {"--all-orders", NULL, "try redundant event orders and partitions too",
     OWN(FLAG, bound.all_orders)},
    {"--no-merge", NULL, "explore a state again each time that it is reached"},
    {"--keep-names", NULL, "disable symmetry reduction over members", OWN(FLAG, bound.keeps_names)},
    {"--runs", "N", "sample N runs within the bound, with one worker; exit code 2 if none fails",
     OWN(NUMBER, draws), .least = 1},
    {"--node", "NAME", "programs: crash only this node or group [each in turn]", OWN(TEXT, node)},
    MUSTER_JOBS_OPTION("use N worker processes [CPUs, up to 16]"),
    {"--output", "FILE", "write a counterexample here [NAME-counterexample.yaml]", "-o",
     OWN(TEXT, output), .path = MUSTER_PATH_FINDING},
    MUSTER_STRICT_OPTION("treat warnings as failures"),
    MUSTER_REPORT_OPTIONS("write the findings and warnings as JSON; - is standard output"),
    MUSTER_CHANGE_OPTIONS(""),
    MUSTER_CLOCK_OPTION(MUSTER_VIRTUAL_CLOCK_HELP),
    MUSTER_CODE_COVERAGE_OPTION,
    {NULL, NULL, NULL},
};

int muster_explore_options_read(struct muster_options *o, struct muster_explore_options *ret)
{
    static const char *const for_models[] = {
        "--faults",     "--kinds",    "--late",       "--states", "--progress", "--memory",
        "--all-orders", "--no-merge", "--keep-names", "--runs",   NULL};
    *ret = (struct muster_explore_options){
        .shared = {.jobs = muster_jobs_default(), .time = MUSTER_NEVER, .cpu_time = MUSTER_NEVER},
        .bound = {.until = MUSTER_NEVER,
                  .kinds = MUSTER_BOUND_CRASH | MUSTER_BOUND_CUT | MUSTER_BOUND_LOSS,
                  .late = MUSTER_LATE_ANY},
        .states = UINT64_MAX,
        .memory_mib = MEMORY_DEFAULT_MIB};
    if (muster_search_options_read(o, ret, &ret->shared) != 0)
        return MUSTER_EXIT_USAGE;
    for (const char *const *name = for_models; *name; name++)
        ret->for_models = muster_options_has(o, *name) ? *name : ret->for_models;
    ret->input = o->operand;
    ret->memory = (size_t)ret->memory_mib << 20;
    ret->has_faults = muster_options_has(o, "--faults");
    ret->merges = ret->draws == 0 && !muster_options_has(o, "--no-merge");
    ret->shared.jobs = ret->draws > 0 ? 1 : ret->shared.jobs;
    if (ret->draws > 0 && ret->progress)
        return muster_options_usage(o, "random runs cannot be resumed; leave out '--progress'");
    if ((ret->output && !strcmp(ret->output, "-")) ||
        (ret->progress && !strcmp(ret->progress, "-")))
        return muster_options_usage(o, "'-o' and '--progress' need the name of a file");
    if (!ret->input)
        return muster_options_usage(o, "no scenario given");
    if (ret->progress && access(ret->progress, F_OK) == 0)
        muster_code_coverage_accumulate();
    return muster_shared_options_start(o, &ret->shared);
}

int muster_explore_options_fit(const struct muster_options *o, const struct muster_scenario *s,
                               struct muster_explore_options *x)
{
    struct muster_bound *b = &x->bound;
    char time[32];
    b->until = b->until == MUSTER_NEVER ? s->duration : b->until;
    x->seed = x->shared.seeded ? x->shared.seed_first : s->seed_first;
    muster_report_instant(s->duration, time, sizeof time);
    if (b->from > s->duration || b->until > s->duration)
        return muster_options_usage(o, "'%s' is after the end of the scenario, which is at %s",
                                    b->from > s->duration ? "--from" : "--until", time);
    if (b->until < b->from)
        return muster_options_usage(o, "'--until' is before '--from'");
    if (b->until - b->from > MUSTER_SEEN_SPAN_MAX)
        return muster_options_usage(o, "'--from' and '--until' are more than 72 hours apart");
    if (s->luck_count > 0 && b->from <= s->luck[s->luck_count - 1].until) {
        muster_report_instant(s->luck[s->luck_count - 1].until, time, sizeof time);
        return muster_options_usage(o,
                                    "`schedule` lasts until %s; give a later '--from'",
                                    time);
    }
    for (uint32_t i = 0; i < b->length_count; i++) {
        muster_report_instant(b->length[i], time, sizeof time);
        if (b->length[i] > b->until - b->from)
            return muster_options_usage(o, "a fault of %s ends after '--until'; widen the window",
                                        time);
    }
    if (!x->has_lengths && b->until - b->from >= 10)
        b->length[b->length_count++] = (b->until - b->from) / 10;
    return 0;
}

static void add_time(struct muster_text *t, const char *before, muster_dur time)
{
    muster_text_add(t, before);
    muster_text_add_duration(t, time);
}

void muster_explore_options_write(const struct muster_explore_options *x, struct muster_text *t)
{
    const struct muster_bound *b = &x->bound;
    const char *before = " --kinds ";
    muster_text_add_number(t, "--seed ", x->seed);
    add_time(t, " --from ", b->from);
    add_time(t, " --until ", b->until);
    if (b->late != MUSTER_LATE_ANY)
        muster_text_add_number(t, " --late ", b->late);
    for (uint32_t i = 0; muster_explore_kinds[i]; i++) {
        if (b->kinds >> i & 1) {
            muster_text_add(t, before);
            muster_text_add(t, muster_explore_kinds[i]);
            before = ",";
        }
    }
    muster_text_add(t, b->length_count == 0 ? " --for none" : "");
    for (uint32_t i = 0; i < b->length_count; i++)
        add_time(t, i == 0 ? " --for " : ",", b->length[i]);
    muster_text_add(t, b->all_orders ? " --all-orders" : "");
    muster_text_add(t, b->keeps_names ? " --keep-names" : "");
    muster_text_add(t, x->merges ? "" : " --no-merge");
}
