/* SPDX-License-Identifier: Apache-2.0 */
/* See anomaly.h. */
#include "sim/history/anomaly.h"

const char *const muster_relation_names[MUSTER_RELATIONS] = {"ww", "wr", "rw", "realtime"};

const char *anomaly_name(struct graph_cycle cycle, struct muster_text *t)
{
    uint32_t count[MUSTER_RELATIONS] = {0};
    bool are_adjacent = false;
    for (uint32_t i = 0; i < cycle.length; i++) {
        count[cycle.edge[i]->relation]++;
        are_adjacent |= cycle.edge[i]->relation == MUSTER_READ_WRITE &&
                        cycle.edge[(i + 1) % cycle.length]->relation == MUSTER_READ_WRITE;
    }
    const char *kind = are_adjacent                    ? "G2-item"
                       : count[MUSTER_READ_WRITE] > 1  ? "G-nonadjacent"
                       : count[MUSTER_READ_WRITE] == 1 ? "G-single"
                       : count[MUSTER_WRITE_READ] > 0  ? "G1c"
                                                       : "G0";
    muster_text_add(t, kind);
    muster_text_add(t, count[MUSTER_REAL_TIME] > 0 ? "-realtime" : "");
    if (cycle.length == 2 && count[MUSTER_READ_WRITE] > 0)
        muster_text_add(t, are_adjacent               ? " (write skew)"
                           : count[MUSTER_REAL_TIME]  ? " (stale read)"
                           : count[MUSTER_WRITE_READ] ? " (read skew)"
                                                      : "");
    return kind;
}

void muster_dependency_describe(const struct muster_dependency *d, struct muster_text *t)
{
    static const char *const verbs[MUSTER_RELATIONS] = {" wrote before T", " saw T", " missed T",
                                                        " committed before T"};
    const bool reads = d->relation == MUSTER_WRITE_READ;
    muster_text_add_number(t, "T", (reads ? d->to : d->from) + 1);
    muster_text_add_number(t, verbs[d->relation], (reads ? d->from : d->to) + 1);
    if (d->relation == MUSTER_REAL_TIME) {
        muster_text_add(t, " began");
        return;
    }
    muster_text_add(t, "'s append of ");
    muster_text_add_bytes(t, d->item);
    muster_text_add(t, " to key ");
    muster_text_add_bytes(t, d->key);
}
