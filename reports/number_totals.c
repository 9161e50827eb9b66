/* SPDX-License-Identifier: Apache-2.0 */
/* Percentiles and largest values: see number_totals.h. */
#include "reports/number_totals.h"
#include "config/yaml/memory.h"

#include <inttypes.h>
#include <stdlib.h>

static int compare(const void *a, const void *b)
{
    uint64_t x = *(const uint64_t *)a, y = *(const uint64_t *)b;
    return (x > y) - (x < y);
}

void muster_values_sort(uint64_t *values, uint64_t count)
{
    qsort(values, count, sizeof *values, compare);
}

uint64_t muster_percentile(const uint64_t *sorted, uint64_t count, uint32_t percent)
{
    return count > 0 ? sorted[(count * percent + 99) / 100 - 1] : 0;
}

void muster_number_percentiles(uint32_t number, uint64_t *values, uint64_t count,
                               struct muster_number_total *total)
{
    muster_values_sort(values, count);
    for (; number == MUSTER_NUMBER_RECOVERY_LONGEST && count > 0 && *values == 0; count--)
        values++;
    total->runs = count;
    total->p50 = muster_percentile(values, count, 50);
    total->p99 = muster_percentile(values, count, 99);
}

bool muster_run_is_cut_short(const struct muster_report_scenario *s, uint64_t run)
{
    const struct muster_report_run *r = &s->runs[run];
    return r->done && r->simulated < s->duration &&
           (r->code != MUSTER_REPORT_PASSED || r->expected_failure);
}

bool muster_number_sum(const struct muster_report_scenario *s, uint32_t number,
                       struct muster_number_total *ret_total)
{
    const uint64_t seeds = s->runs && s->numbers ? s->seed_last - s->seed_first + 1 : 0;
    uint64_t count = 0;
    bool any_whole = false;
    *ret_total = (struct muster_number_total){0};
    for (uint64_t i = 0; i < seeds; i++) {
        if (!s->runs[i].done)
            continue;
        any_whole |= !muster_run_is_cut_short(s, i);
        if (s->numbers[i].value[number] > ret_total->worst) {
            ret_total->worst = s->numbers[i].value[number];
            ret_total->seed = s->runs[i].seed;
        }
    }
    if (seeds == 0)
        return false;
    uint64_t *values = muster_memory_need(seeds * sizeof *values);
    for (uint64_t i = 0; i < seeds; i++)
        if (s->runs[i].done && !(any_whole && muster_run_is_cut_short(s, i)))
            values[count++] = s->numbers[i].value[number];
    muster_number_percentiles(number, values, count, ret_total);
    free(values);
    return ret_total->worst > 0;
}

void muster_number_text(const struct muster_number_type *type, uint64_t value, char *text,
                        size_t size)
{
    if (type->is_time && value > 0)
        muster_report_duration(value, text, size);
    else
        snprintf(text, size, "%" PRIu64, value);
}

void muster_percentiles_text(const struct muster_number_type *type,
                             const struct muster_number_total *total, char p50[static 32],
                             char p99[static 32])
{
    muster_number_text(type, total->p50, p50, 32);
    muster_number_text(type, total->p99, p99, 32);
    if (total->runs == 0) {
        snprintf(p50, 32, "-");
        snprintf(p99, 32, "-");
    }
}
