/* SPDX-License-Identifier: Apache-2.0 */
/* disk: faults of the members' disks, and copies of them. */
#include "sim/verbs/verb_helpers.h"

#define X(id, name, what) name,
static const char *const disk_faults[] = {MUSTER_DISK_FAULTS(X) NULL};
#undef X

static const struct muster_field disk_fields[] = {
    FIELD("latency", TIME, "with `slow`: of every operation", INTO(muster_entry, disk.latency)),
    FIELD("on", WHO, "whose disk; `of` does as well, where the entry waits for no event",
          .otherwise = "`all`"),
    {0},
};

static uint32_t read_disk(struct loader *l, const struct muster_doc *node,
                          const struct muster_doc *value, struct muster_entry *e)
{
    uint32_t fault = 0;
    if (muster_doc_word(value, disk_faults, &fault, l->d) != 0)
        return 1;
    e->disk.fault = (enum muster_disk_fault)fault;
    muster_fields_load(disk_fields, node, e, l->d);
    if (e->disk.fault == MUSTER_DISK_FAULT_SLOW && !muster_field_value(node, "latency"))
        COMPLAIN(l, node->mark, "'slow' needs 'latency', such as latency: 200ms");
    take_owners(l, node, e);
    return 1;
}

static enum muster_fault disk_fault(const struct muster_entry *e)
{
#define X(id, name, what) [MUSTER_DISK_FAULT_##id] = MUSTER_FAULT_DISK_##id,
    static const enum muster_fault faults[] = {MUSTER_DISK_FAULTS(X)};
#undef X
    return faults[e->disk.fault];
}

static uint32_t disk_breaks(const struct muster_scenario *s, const struct muster_entry *e)
{
    bool loses = e->disk.fault == MUSTER_DISK_FAULT_LOST ||
                 e->disk.fault == MUSTER_DISK_FAULT_ROT ||
                 e->disk.fault == MUSTER_DISK_FAULT_RESTORE;
    (void)s;
    return loses ? MUSTER_ASSUME_DURABLE : 0;
}

static bool has_data(const struct muster_disk *d)
{
    bool any = false;
    for (uint32_t i = 0; i < MUSTER_DISK_FILES; i++)
        any = any || d->file[i].cached_size > 0 || d->file[i].durable_size > 0;
    return any;
}

/* by: number of the entry that does it; 0: a fault is over. */
static void set_disk(struct muster_world *w, uint32_t p, enum muster_disk_fault fault,
                     muster_dur latency, uint32_t by)
{
    struct muster_disk *d = &w->process[p].disk;
    bool loses = fault == MUSTER_DISK_FAULT_ROT || fault == MUSTER_DISK_FAULT_LOST;
    bool failed = d->full || d->read_only || d->error || d->slow > 0;
    if (loses ? has_data(d) : fault == MUSTER_DISK_FAULT_GOOD && failed)
        entry_acted(w, by);
    w->process[p].disk_by = by;
    struct muster_random r = muster_random_named(w->seed, w->process[p].name, w->numbers);
    d->full = fault == MUSTER_DISK_FAULT_FULL;
    d->read_only = fault == MUSTER_DISK_FAULT_READ_ONLY;
    d->error = fault == MUSTER_DISK_FAULT_ERROR;
    d->slow = fault == MUSTER_DISK_FAULT_SLOW ? latency : 0;
    if (fault == MUSTER_DISK_FAULT_ROT)
        muster_disk_rot(d, &r);
    if (fault == MUSTER_DISK_FAULT_LOST)
        muster_disk_crash(d, MUSTER_DISK_GONE, &r);
    world_say(w, MUSTER_EVENT_DISK_FAULT, (uint16_t)p, fault, fault != MUSTER_DISK_FAULT_GOOD, 0, 0,
              disk_faults[fault]);
}

/* Copy a disk aside, or put the copy back. */
static void copy_disk(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    const enum muster_disk_fault fault = e->disk.fault;
    struct process *x = &w->process[p];
    if (!x->backup)
        x->backup = muster_arena_take(w->arena, sizeof *x->backup);
    if (fault == MUSTER_DISK_FAULT_DUMP) {
        x->backup_by = entry_number(w, e);
    } else {
        entry_acted(w, x->backup_by);
        if (has_data(&x->disk) || x->backup_by > 0)
            entry_acted(w, entry_number(w, e));
    }
    if (x->backup && fault == MUSTER_DISK_FAULT_DUMP)
        muster_disk_copy(x->backup, &x->disk, w->arena);
    else if (x->backup)
        muster_disk_copy(&x->disk, x->backup, w->arena);
    world_say(w, MUSTER_EVENT_DISK_FAULT, (uint16_t)p, fault, 1, 0, 0, NULL);
}

static bool is_copy(const struct muster_entry *e)
{
    return e->disk.fault == MUSTER_DISK_FAULT_DUMP || e->disk.fault == MUSTER_DISK_FAULT_RESTORE;
}

static uint32_t strike(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    if (is_copy(e))
        copy_disk(w, p, e);
    else
        set_disk(w, p, e->disk.fault, e->disk.latency, entry_number(w, e));
    return p;
}

static void repair(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    if (e->disk.fault == MUSTER_DISK_FAULT_SLOW) /* operations that have begun stay slow */
        w->calm_since = muster_time_max(w->calm_since, w->process[p].disk_free);
    if (!is_copy(e))
        set_disk(w, p, MUSTER_DISK_FAULT_GOOD, 0, 0);
}

static bool lasts(const struct muster_entry *e)
{
    return e->disk.fault == MUSTER_DISK_FAULT_FULL || e->disk.fault == MUSTER_DISK_FAULT_ERROR ||
           e->disk.fault == MUSTER_DISK_FAULT_SLOW || e->disk.fault == MUSTER_DISK_FAULT_READ_ONLY;
}

static bool replaces_fault(const struct muster_entry *later, const struct muster_entry *earlier)
{
    return lasts(later) && lasts(earlier);
}

static bool is_dumped(const struct muster_scenario *s)
{
    for (uint32_t i = 0; i < s->entry_count; i++)
        if (s->timeline[i].verb == MUSTER_DO_DISK &&
            s->timeline[i].disk.fault == MUSTER_DISK_FAULT_DUMP)
            return true;
    return false;
}

static void warn_of_disk(const struct muster_scenario *s, uint32_t entry,
                         struct muster_diagnostics *d)
{
    if (s->timeline[entry].disk.fault == MUSTER_DISK_FAULT_RESTORE && !is_dumped(s))
        WARN(d, s->timeline[entry].mark,
             "'restore' without a 'dump' before it leaves an empty disk");
}

static const char *why_idle(const struct muster_scenario *s, const struct muster_entry *e)
{
    static const char *const reasons[] = {
        [MUSTER_DISK_FAULT_GOOD] = "the disk worked already",
        [MUSTER_DISK_FAULT_FULL] = "nothing was written to the disk meanwhile",
        [MUSTER_DISK_FAULT_ERROR] = "nothing was synced to the disk meanwhile",
        [MUSTER_DISK_FAULT_SLOW] = "the disk was not used meanwhile",
        [MUSTER_DISK_FAULT_ROT] = "the disk was empty",
        [MUSTER_DISK_FAULT_LOST] = "the disk was empty",
        [MUSTER_DISK_FAULT_DUMP] = "no 'restore' came after it",
        [MUSTER_DISK_FAULT_RESTORE] = "the disk was empty, and there was no copy",
        [MUSTER_DISK_FAULT_READ_ONLY] = "nothing was written to the disk meanwhile",
    };
    (void)s;
    return reasons[e->disk.fault];
}

const struct muster_timeline_verb muster_verb_disk = {
    .field = FIELD("disk", WORD,
                   "a disk fails, and `for` ends it; or it is copied, and the copy put back",
                   .words = disk_faults),
    .fields = disk_fields,
    .read = read_disk,
    .warn = warn_of_disk,
    .fault_of = disk_fault,
    .breaks = disk_breaks,
    .act = strike,
    .undo = repair,
    .replaces = replaces_fault,
    .idle_of = why_idle,
};
