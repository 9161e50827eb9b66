/* SPDX-License-Identifier: Apache-2.0 */
/* Adds writes to the load that are larger than its ids: see services.h. */
#include "sim/fuzz/services.h"

#include "sim/history/workload.h"
#include "sim/scenario/fuzz_faults.h"

#include <stdlib.h>

/* Bytes: more than a packet and a page, than many pages, and than a socket's buffer. A command gets
 * its id in a variable, which cannot be as large as the last. */
static const uint32_t sizes[] = {5000, 40000, MUSTER_COMMAND_ID_MAX, 300000};

static uint32_t count_sizes(const struct muster_plan_frame *f)
{
    const struct muster_workload *load = f->scenario->workload;
    uint32_t count = 0;
    while (load && load->write && count < sizeof sizes / sizeof *sizes &&
           sizes[count] <= muster_workload_id_max(load) &&
           (f->baseline->failed_size == 0 || sizes[count] < f->baseline->failed_size))
        count++;
    return count;
}

bool plan_can_write_large(const struct muster_plan_frame *f)
{
    const struct muster_doc *fuzz = muster_doc_get(f->scenario->root, "fuzz");
    return count_sizes(f) > 0 && !muster_fault_list_has_pattern(fuzz, "without", "large_write") &&
           ((f->bounds.kinds & FAULT(EXEC)) ||
            muster_fault_list_has_pattern(fuzz, "often", "large_write"));
}

void plan_add_large_write(struct muster_plan *p, const struct muster_plan_frame *f, muster_time at,
                          struct muster_random *r)
{
    if (!plan_can_write_large(f) || plan_spare(p, f) == 0 || at < f->scenario->workload->from)
        return;
    struct muster_member_set clients = {{0}};
    for (uint32_t node = 0; node < f->members; node++)
        if (f->scenario->workload->is_client[node])
            muster_member_set_add(&clients, node);
    struct muster_plan_entry *e = &p->entry[p->count];
    *e = (struct muster_plan_entry){.fault = MUSTER_FAULT_EXEC,
                                    .when.at = at / MUSTER_MICROSECOND * MUSTER_MICROSECOND};
    const char *client = f->names[draw_among(clients, r)];
    const unsigned size = sizes[below(r, count_sizes(f))];
    p->count += ENTRY_SET(e, WORD("exec", client), WORD("run", MUSTER_EXTRA_WRITE),
                          FORMAT("size", "%u", size), FLAG("may_fail", true));
}

uint32_t plan_largest_write(const struct muster_plan *p)
{
    uint64_t largest = 0;
    for (const struct muster_plan_entry *e = p->entry; e < p->entry + p->count; e++)
        if (e->fault == MUSTER_FAULT_EXEC && entry_value(e, "size"))
            largest = muster_time_max(largest, strtoul(entry_value(e, "size"), NULL, 10));
    return (uint32_t)largest;
}
