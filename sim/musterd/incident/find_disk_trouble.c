/* SPDX-License-Identifier: Apache-2.0 */
/* Finds disks that were full, failed or were slow. */
#include "sim/musterd/incident/findings.h"

enum disk_trouble { DISK_GOOD, DISK_FULL, DISK_READ_ONLY, DISK_ERROR, DISK_SLOW };

/* Operations of one member that went wrong in the same way. */
struct bad_time {
    enum disk_trouble trouble;
    const struct sighting *first, *last;
    uint32_t count;
    muster_dur longest;
};

static enum disk_trouble classify(const struct findings *f, const struct sighting *s)
{
    if (s->disk.status == MUSTER_STATUS_NOSPACE)
        return DISK_FULL;
    if (s->disk.status != MUSTER_STATUS_OK)
        return s->disk.operation == MUSTER_DISK_SYNC ? DISK_ERROR : DISK_READ_ONLY;
    return s->at - s->since > findings_config(f)->request_timeout / 2 ? DISK_SLOW : DISK_GOOD;
}

/* True if an operation that went well shows that the trouble is over. A full disk still takes
 * writes to other files, and a disk whose syncs fail still takes writes. */
static bool shows_recovery(const struct bad_time *t, const struct sighting *s)
{
    return s->disk.operation == t->last->disk.operation &&
           (t->trouble != DISK_FULL || s->disk.file == t->last->disk.file);
}

/* good: when the disk was seen to work again; MUSTER_NEVER: it was not. */
static void end_bad_time(struct findings *f, struct bad_time *t, muster_time good)
{
    static const char *const words[][2] = {[DISK_FULL] = {"full", "found no space"},
                                           [DISK_READ_ONLY] = {"read_only", "failed"},
                                           [DISK_ERROR] = {"error", "failed to sync"},
                                           [DISK_SLOW] = {"slow", "were slow"}};
    struct evidence *e = f->e;
    if (t->trouble == DISK_GOOD)
        return;
    /* In the simulator a write is as slow as a sync, and members write before they sync. */
    const bool is_slow = t->trouble == DISK_SLOW;
    const bool only_syncs = t->first->disk.operation == MUSTER_DISK_SYNC;
    const char *latency = evidence_duration(e, only_syncs ? t->longest / 2 : t->longest);
    const muster_dur lead = findings_config(f)->poll_every;
    const struct span when = {muster_time_since(t->first->since, lead),
                              is_slow
                                  ? t->last->at
                                  : muster_time_min(good, t->last->at + findings_silence_limit(f))};
    findings_add(f, FOUND_LASTING, when,
                 evidence_text(e, "disk: %s, on: @%s%s", words[t->trouble][0],
                               is_slow ? ", latency: " : "", is_slow ? latency : ""),
                 evidence_text(e, "Disk operations of %s %s (%u of them) %s%s%s.",
                               e->names[t->first->member], words[t->trouble][1], (unsigned)t->count,
                               findings_span_text(f, (struct span){t->first->since, t->last->at}),
                               is_slow ? "; the longest took " : "",
                               is_slow ? evidence_duration(e, t->longest) : ""))
        ->member = t->first->member;
    *t = (struct bad_time){0};
}

void find_disk_trouble(struct findings *f)
{
    const struct evidence *e = f->e;
    struct bad_time open[MUSTER_MEMBERS_MAX] = {0};
    for (size_t i = 0; i < e->seen.count; i++) {
        const struct sighting *s = &e->seen.at[i];
        if (s->kind != SEEN_DISK)
            continue;
        struct bad_time *t = &open[s->member];
        enum disk_trouble trouble = classify(f, s);
        if (t->trouble == DISK_READ_ONLY && trouble == DISK_ERROR)
            trouble = DISK_READ_ONLY; /* the sync after a write that failed */
        if (t->trouble != DISK_GOOD && trouble != t->trouble &&
            (trouble != DISK_GOOD || shows_recovery(t, s)))
            end_bad_time(f, t, s->since);
        if (trouble == DISK_GOOD)
            continue;
        if (t->trouble == DISK_GOOD)
            *t = (struct bad_time){.trouble = trouble, .first = s};
        t->last = s;
        t->count++;
        t->longest = muster_time_max(t->longest, s->at - s->since);
    }
    for (uint32_t member = 0; member < e->members; member++)
        end_bad_time(f, &open[member], MUSTER_NEVER);
}
