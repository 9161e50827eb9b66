/* SPDX-License-Identifier: Apache-2.0 */
/* Prints what changes of a config do to the numbers: see comparison.h. */
#include "reports/comparison.h"
#include "config/yaml/memory.h"
#include "reports/number_totals.h"
#include "reports/sign_test.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define LABEL_WIDTH 27

/* A table under way. The columns are as long as `seeds`. */
struct table {
    FILE *out;
    const struct muster_report_scenario *s;
    uint32_t count;
    uint64_t used;  /* number of seeds that are compared … */
    uint64_t *seed; /* … and their indices in `runs` */
    uint64_t *first, *value, *sorted;
};

/* Differences as unsigned numbers in the same order. */
#define ZERO (UINT64_C(1) << 63)

void muster_difference_take(const uint64_t *first, const uint64_t *second, uint64_t count,
                            struct muster_difference *ret_difference)
{
    struct muster_difference d = {0};
    uint64_t *apart = muster_memory_need((count + 1) * sizeof *apart), n = 0;
    for (uint64_t i = 0; i < count; i++) {
        d.more += second[i] > first[i];
        d.fewer += second[i] < first[i];
        if (second[i] != first[i])
            apart[n++] = ZERO + second[i] - first[i];
    }
    d.same = count - n;
    muster_values_sort(apart, n);
    if (n > 0) { /* of two in the middle the one on the side of the majority */
        uint64_t middle = apart[d.more > d.fewer ? n / 2 : (n - 1) / 2];
        d.typical = middle > ZERO ? middle - ZERO : ZERO - middle;
    }
    free(apart);
    d.chance = muster_sign_test(d.more, d.fewer);
    *ret_difference = d;
}

/* ---- cells ---- */

/* Whether less of it is better: of recoveries and of what others count nobody can say. */
static bool is_better_low(uint32_t number)
{
    return number <= MUSTER_NUMBER_STORE_COMMANDS && number != MUSTER_NUMBER_HANDOVERS;
}

static void print_chance(FILE *out, double chance)
{
    fprintf(out, "  perhaps chance (p = %.*f)", chance < 0.1 ? 3 : 2, chance);
}

static void print_difference(const struct table *t, uint32_t number,
                             const struct muster_number_type *type)
{
    struct muster_difference d;
    char amount[32];
    muster_difference_take(t->first, t->value, t->used, &d);
    const bool more = d.more > d.fewer;
    const char *word =
        is_better_low(number) ? (more ? "worse" : "better") : (more ? "more" : "fewer");
    muster_number_text(type, d.typical, amount, sizeof amount);
    if (d.same == t->used)
        fputs("  the same", t->out);
    else if (d.chance >= MUSTER_CHANCE)
        print_chance(t->out, d.chance);
    else
        fprintf(t->out, "  %s %s in %" PRIu64 " of %" PRIu64, amount, word, more ? d.more : d.fewer,
                t->used);
}

/* Print a text in the first column. Of a long one the middle is left out: changes often differ at
 * their end. */
static void print_label(FILE *out, const char *text)
{
    const int size = (int)strlen(text);
    int head = LABEL_WIDTH / 2, tail = LABEL_WIDTH - LABEL_WIDTH / 2 - 1;
    for (; size > LABEL_WIDTH && (text[head] & 0xc0) == 0x80; head--) /* whole characters */
        continue;
    for (; size > LABEL_WIDTH && (text[size - tail] & 0xc0) == 0x80; tail--)
        continue;
    if (size <= LABEL_WIDTH)
        fprintf(out, "    %-*s", LABEL_WIDTH, text);
    else
        fprintf(out, "    %.*s…%s", head, text, text + size - tail);
}

/* ---- numbers ---- */

static void fill_column(struct table *t, uint32_t change, uint32_t number)
{
    for (uint64_t i = 0; i < t->used; i++)
        t->value[i] = t->s[change].numbers[t->seed[i]].value[number];
}

static bool is_counted(struct table *t, uint32_t number)
{
    for (uint32_t c = 0; c < t->count; c++) {
        fill_column(t, c, number);
        for (uint64_t i = 0; i < t->used; i++)
            if (t->value[i] > 0)
                return true;
    }
    return false;
}

static void print_number(struct table *t, uint32_t number, const struct muster_number_type *type)
{
    char p50[32], p99[32];
    struct muster_number_total total;
    fprintf(t->out, "  %s\n", type->label);
    for (uint32_t c = 0; c < t->count; c++) {
        fill_column(t, c, number);
        if (c == 0)
            memcpy(t->first, t->value, t->used * sizeof *t->first);
        memcpy(t->sorted, t->value, t->used * sizeof *t->sorted);
        muster_number_percentiles(number, t->sorted, t->used, &total);
        muster_percentiles_text(type, &total, p50, p99);
        print_label(t->out, t->s[c].change);
        fprintf(t->out, "%8s %8s", p50, p99);
        if (c > 0)
            print_difference(t, number, type);
        fputc('\n', t->out);
    }
}

/* ---- failures ---- */

static bool fails(const struct muster_report_run *r)
{
    return r->code != MUSTER_REPORT_PASSED || r->expected_failure;
}

static void print_failures(const struct table *t, uint64_t seeds)
{
    uint64_t any = 0;
    for (uint32_t c = 0; c < t->count; c++)
        for (uint64_t i = 0; i < seeds; i++)
            any += fails(&t->s[c].runs[i]);
    if (any == 0)
        return;
    fputs("  runs that fail\n", t->out);
    for (uint32_t c = 0; c < t->count; c++) {
        uint64_t failed = 0, more = 0, fewer = 0;
        for (uint64_t i = 0; i < seeds; i++) {
            bool now = fails(&t->s[c].runs[i]), first = fails(&t->s[0].runs[i]);
            failed += now;
            more += now && !first;
            fewer += first && !now;
        }
        print_label(t->out, t->s[c].change);
        fprintf(t->out, "%8" PRIu64 " of %-5" PRIu64, failed, seeds);
        const double chance = muster_sign_test(more, fewer);
        if (c > 0 && more + fewer == 0)
            fputs("  the same", t->out);
        else if (c > 0 && chance >= MUSTER_CHANCE)
            print_chance(t->out, chance);
        else if (c > 0)
            fprintf(t->out, "  %" PRIu64 " %s", more > fewer ? more - fewer : fewer - more,
                    more > fewer ? "worse" : "better");
        fputc('\n', t->out);
    }
}

/* ---- the table ---- */

/* Choose the seeds of which every run has lasted its whole time. */
static void choose_seeds(struct table *t, uint64_t seeds)
{
    for (uint64_t i = 0; i < seeds; i++) {
        bool whole = true;
        for (uint32_t c = 0; c < t->count; c++)
            whole = whole && t->s[c].runs[i].done && t->s[c].runs[i].simulated >= t->s[c].duration;
        if (whole)
            t->seed[t->used++] = i;
    }
}

/* Whether a change has had no effect at all: the process may not know the key. */
static bool is_same(const struct muster_report_scenario *a, const struct muster_report_scenario *b,
                    uint64_t seeds)
{
    uint64_t i = 0;
    while (i < seeds && a->runs[i].hash == b->runs[i].hash)
        i++;
    return i == seeds;
}

void muster_report_comparison(FILE *out, const struct muster_report_scenario *s, uint32_t count)
{
    const uint64_t seeds = s->seed_last - s->seed_first + 1;
    uint64_t *columns = muster_memory_need(4 * seeds * sizeof *columns);
    struct table t = {.out = out, .s = s, .count = count, .seed = columns};
    struct muster_number_type type;
    t.first = columns + seeds;
    t.value = columns + 2 * seeds;
    t.sorted = columns + 3 * seeds;
    choose_seeds(&t, seeds);
    fprintf(out, "  %-*s%8s %8s  against the first\n", LABEL_WIDTH + 2, "", "p50", "p99");
    print_failures(&t, seeds);
    for (uint32_t i = 0; t.used > 0 && i < MUSTER_NUMBER_COUNT; i++)
        if (muster_number_describe(i, s->counters, &type) && is_counted(&t, i))
            print_number(&t, i, &type);
    for (uint32_t c = 1; c < count; c++)
        if (is_same(&s[0], &s[c], seeds))
            fprintf(out, "  every run is the same with %s and with %s\n", s[0].change, s[c].change);
    if (t.used < seeds)
        fprintf(out, "  without %" PRIu64 " of %" PRIu64 " seeds, of which a run ended too soon\n",
                seeds - t.used, seeds);
    free(columns);
}

void muster_report_compare(FILE *out, const struct muster_report_scenario *all, uint32_t count,
                           uint32_t last)
{
    const char *path = all[last].path;
    uint32_t first = last;
    while (first > 0 && all[first - 1].path == path)
        first--;
    if (first == last || (last + 1 < count && all[last + 1].path == path))
        return;
    for (uint32_t i = first; i <= last; i++)
        for (uint64_t k = 0; k <= all[i].seed_last - all[i].seed_first; k++)
            if (!all[i].runs || !all[i].runs[k].done)
                return; /* invalid, or interrupted */
    muster_report_comparison(out, &all[first], last - first + 1);
    fflush(out);
}
