/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the command line of `muster explore`. */
#include "tools/muster/explore_options.h"

#include "reports/report.h"
#include "sim/runner/jobs.h"
#include "tools/muster/code_coverage.h"
#include "tools/muster/paths.h"

#include <string.h>
#include <unistd.h>

#define MEMORY_DEFAULT_MIB 1024
#define MEMORY_MAX_MIB     (SIZE_MAX >> 21)
#define WORD_MAX           32 /* of a list */

enum {
    OPT_FROM,
    OPT_UNTIL,
    OPT_FAULTS,
    OPT_KINDS,
    OPT_FOR,
    OPT_LATE,
    OPT_SEED,
    OPT_TIME,
    OPT_STATES,
    OPT_PROGRESS,
    OPT_MEMORY,
    OPT_ALL_ORDERS,
    OPT_NO_MERGE,
    OPT_KEEP_NAMES,
    OPT_DRAW,
    OPT_NODE,
    OPT_JOBS,
    OPT_OUTPUT,
    OPT_STRICT,
    OPT_JSON,
    OPT_JUNIT,
    OPT_CODE_COVERAGE,
};

const struct muster_option muster_explore_option_list[] = {
    [OPT_FROM] = {"--from", "T", "start exploring at this time; the seed decides until then [0s]"},
    [OPT_UNTIL] = {"--until", "T",
                   "stop exploring at this time [the end of the scenario]"},
    [OPT_FAULTS] = {"--faults", "N", "models: inject at most N faults per run [0]"},
    [OPT_KINDS] = {"--kinds", "LIST",
                   "choose faults from crash, cut, loss and pause [crash,cut,loss]"},
    [OPT_FOR] = {"--for", "LIST",
                 "try these fault durations besides permanent, such as 10ms,1s, or none [a tenth "
                 "of the window]; programs: one downtime [100ms]"},
    [OPT_LATE] = {"--late", "N",
                  "set at most N latencies per run to their maximum, the rest to their minimum "
                  "[any number]"},
    [OPT_SEED] = {"--seed", "N", "use this seed [the scenario's first]"},
    [OPT_TIME] = {"--time", "T", "stop after this time, with exit code 2"},
    [OPT_STATES] = {"--states", "N", "stop after about N states, with exit code 2"},
    [OPT_PROGRESS] = {"--progress", "FILE",
                      "save progress to this file, and resume from it if it exists"},
    [OPT_MEMORY] = {"--memory", "MIB", "limit the state table, at 16 bytes per state [1024]"},
    [OPT_ALL_ORDERS] = {"--all-orders", NULL,
                        "try redundant event orders and partitions too"},
    [OPT_NO_MERGE] = {"--no-merge", NULL, "explore a state again each time that it is reached"},
    [OPT_KEEP_NAMES] = {"--keep-names", NULL, "disable symmetry reduction over members"},
    [OPT_DRAW] = {"--runs", "N",
                  "sample N runs within the bound, with one worker; exit code 2 if none fails",
                  .former = "--draw"},
    [OPT_NODE] = {"--node", "NAME", "programs: crash only this node or group [each in turn]"},
    [OPT_JOBS] = {"--jobs", "N", "use N worker processes [CPUs, up to 16]", "-j"},
    [OPT_OUTPUT] = {"--output", "FILE",
                    "write a counterexample here [NAME-counterexample.yaml]", "-o"},
    [OPT_STRICT] = {"--strict", NULL, "treat warnings as failures"},
    [OPT_JSON] = {"--json", "FILE", "write the findings and warnings as JSON"},
    [OPT_JUNIT] = {"--junit", "FILE", "write them as JUnit XML"},
    [OPT_CODE_COVERAGE] = MUSTER_CODE_COVERAGE_OPTION,
    {NULL, NULL, NULL},
};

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

static bool read_count(const char *value, uint32_t least, uint32_t most, uint32_t *ret)
{
    uint64_t number;
    if (!muster_options_number(value, least, most, &number))
        return false;
    *ret = (uint32_t)number;
    return true;
}

static const char **file_of(int option, struct muster_explore_options *x)
{
    return option == OPT_PROGRESS ? &x->progress
           : option == OPT_JSON   ? &x->json
           : option == OPT_JUNIT  ? &x->junit
                                  : &x->output;
}

static int check_reports(const struct muster_options *o, const struct muster_explore_options *x)
{
    const char *const files[] = {x->json, x->junit, x->input, x->output, x->progress};
    for (size_t i = 0; i < 2; i++)
        for (size_t k = i + 1; files[i] && k < sizeof files / sizeof *files; k++)
            if (files[k] &&
                (strcmp(files[i], files[k]) == 0 || muster_is_same_file(files[i], files[k])))
                return muster_options_usage(o, "a report would replace '%s'", files[k]);
    return 0;
}

/* Null, or what was expected. */
static const char *read_value(int option, const char *value, struct muster_explore_options *x)
{
    static const char a_time[] = "expected a time, such as 5s";
    struct muster_bound *b = &x->bound;
    uint64_t mib = 0;
    switch (option) {
    case OPT_FROM:
        return muster_options_time(value, &b->from) ? NULL : a_time;
    case OPT_UNTIL:
        return muster_options_time(value, &b->until) ? NULL : a_time;
    case OPT_FAULTS:
        x->has_faults = true;
        return read_count(value, 0, MUSTER_BOUND_FAULTS_MAX, &x->faults) ? NULL
                                                                         : "expected 0 to 16";
    case OPT_KINDS:
        x->has_kinds = true;
        return read_kinds(value, b) ? NULL : "expected some of crash,cut,loss,pause";
    case OPT_FOR:
        x->has_lengths = true;
        return read_lengths(value, b) ? NULL : "expected up to 8 lengths such as 10ms,1s, or none";
    case OPT_LATE:
        return read_count(value, 0, MUSTER_LATE_ANY - 1, &b->late) ? NULL : "expected 0 to 254";
    case OPT_SEED:
        x->has_seed = muster_options_number(value, 0, MUSTER_INTEGER_MAX, &x->seed);
        return x->has_seed ? NULL : "expected a number, such as 7";
    case OPT_TIME:
        return muster_options_time(value, &x->time) && x->time > 0 ? NULL : a_time;
    case OPT_STATES:
        return muster_options_number(value, 1, MUSTER_INTEGER_MAX, &x->states)
                   ? NULL
                   : "expected a number, such as 1000000";
    case OPT_MEMORY:
        if (!muster_options_number(value, 1, MEMORY_MAX_MIB, &mib))
            return "expected a number of MiB, such as 4096";
        x->memory = (size_t)mib << 20;
        return NULL;
    case OPT_JOBS:
        return read_count(value, 1, MUSTER_JOBS_MAX, &x->jobs) ? NULL : "expected 1 to 256";
    case OPT_ALL_ORDERS:
        b->all_orders = true;
        return NULL;
    case OPT_KEEP_NAMES:
        b->keeps_names = true;
        return NULL;
    case OPT_DRAW:
        return muster_options_number(value, 1, MUSTER_INTEGER_MAX, &x->draws)
                   ? NULL
                   : "expected a number, such as 1000";
    case OPT_NODE:
        x->node = value;
        return NULL;
    case OPT_NO_MERGE:
        x->merges = false;
        return NULL;
    case OPT_STRICT:
        x->is_strict = true;
        return NULL;
    default:
        *file_of(option, x) = value;
        return *value && strcmp(value, "-") != 0 ? NULL : "expected the name of a file";
    }
}

int muster_explore_options_read(struct muster_options *o, struct muster_explore_options *ret)
{
    const char *value, *expected, *coverage = NULL;
    *ret = (struct muster_explore_options){.bound = {.until = MUSTER_NEVER,
                                                     .kinds = MUSTER_BOUND_CRASH |
                                                              MUSTER_BOUND_CUT | MUSTER_BOUND_LOSS,
                                                     .late = MUSTER_LATE_ANY},
                                           .jobs = muster_jobs_default(),
                                           .merges = true,
                                           .time = MUSTER_NEVER,
                                           .states = UINT64_MAX,
                                           .memory = (size_t)MEMORY_DEFAULT_MIB << 20};
    for (int i; (i = muster_options_next(o, &value)) != MUSTER_OPTION_END;) {
        if (i == MUSTER_OPTION_WRONG)
            return MUSTER_EXIT_USAGE;
        if (i == MUSTER_OPTION_OPERAND && ret->input)
            return muster_options_usage(o, "one operand too many: '%s'", value);
        if (i == MUSTER_OPTION_OPERAND)
            ret->input = value;
        else if (i == OPT_CODE_COVERAGE)
            coverage = value;
        else if ((expected = read_value(i, value, ret)))
            return muster_options_invalid(o, i, value, expected);
        else if (i == OPT_FAULTS || i == OPT_KINDS || i == OPT_LATE ||
                 (i >= OPT_STATES && i <= OPT_DRAW))
            ret->for_models = muster_explore_option_list[i].name;
    }
    if (ret->draws > 0 && ret->progress)
        return muster_options_usage(o, "random runs cannot be resumed; leave out '--progress'");
    if (ret->draws > 0) {
        ret->jobs = 1;
        ret->merges = false;
    }
    if (!ret->input)
        return muster_options_usage(o, "no scenario given");
    if (ret->progress && access(ret->progress, F_OK) == 0)
        muster_code_coverage_accumulate();
    const int code = check_reports(o, ret);
    return code == 0 && coverage ? muster_code_coverage_start(coverage) : code;
}

int muster_explore_options_fit(const struct muster_options *o, const struct muster_scenario *s,
                               struct muster_explore_options *x)
{
    struct muster_bound *b = &x->bound;
    char time[32];
    b->until = b->until == MUSTER_NEVER ? s->duration : b->until;
    x->seed = x->has_seed ? x->seed : s->seed_first;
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
