/* SPDX-License-Identifier: Apache-2.0 */
/* disk: faults of the members' disks, and copies of them. */
#include "sim/verbs/verb_helpers.h"

#define X(id, name, what) name,
static const char *const disk_faults[] = {MUSTER_DISK_FAULTS(X) NULL};
#undef X

static const char *const operations[] = {"both", "reads", "syncs", NULL};

static const struct muster_field disk_fields[] = {
    FIELD("latency", TIME, "with `slow`: the delay", INTO(muster_entry, disk.latency),
          .otherwise = "the disk hangs until `for` ends"),
    FIELD("on", WHO, "whose disk; `of` does as well, where the entry waits for no event",
          .otherwise = "`all`"),
    FIELD("files", TEXT,
          "of a program: only files that match this pattern; `path` does as well, where the entry "
          "waits for no event",
          .otherwise = "all", .example = "wal/*"),
    FIELD("fails", WORD, "with `error`, of a program: which operations fail",
          INTO(muster_entry, disk.fails), .words = operations),
    {0},
};

static void read_pattern(struct loader *l, const struct muster_doc *node, struct muster_entry *e)
{
    const struct muster_doc *files = muster_doc_get(node, "files");
    if (!files && e->when == 0)
        files = muster_doc_get(node, "path");
    const struct muster_doc *given = files ? files : muster_field_value(node, "fails");
    if (given && l->d->errors == 0 && !muster_host_of(l->s)->records_activity)
        COMPLAIN(l, given->key_mark, "'%s' needs 'process: command' in virtual time", given->key);
    if (!files)
        return;
    if (files->kind != MUSTER_NODE_SCALAR || muster_doc_is_null(files) || !files->text[0])
        COMPLAIN(l, files->key_mark, "'%s' needs one pattern, such as 'wal/*'", files->key);
    else if (e->disk.fault == MUSTER_DISK_FAULT_GOOD)
        COMPLAIN(l, files->key_mark, "'good' repairs the whole disk; end one fault with 'for'");
    e->disk.files = files->text;
}

static uint32_t read_disk(struct loader *l, const struct muster_doc *node,
                          const struct muster_doc *value, struct muster_entry *e)
{
    uint32_t fault = 0;
    if (muster_doc_word(value, disk_faults, &fault, l->d) != 0)
        return 1;
    e->disk.fault = (enum muster_disk_fault)fault;
    muster_fields_load(disk_fields, node, e, l->d);
    if (e->disk.fault == MUSTER_DISK_FAULT_SLOW && !muster_field_value(node, "latency")) {
        e->disk.latency = MUSTER_NEVER;
        if (e->lasts == 0 && !muster_field_value(node, "until_progress"))
            COMPLAIN(l, node->mark,
                     "'slow' needs 'latency', such as latency: 200ms, or 'for' to hang the disk");
    }
    read_pattern(l, node, e);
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

static uint32_t disk_breaks(const struct muster_scenario *, const struct muster_entry *e)
{
    bool loses = e->disk.fault == MUSTER_DISK_FAULT_LOST ||
                 e->disk.fault == MUSTER_DISK_FAULT_ROT ||
                 e->disk.fault == MUSTER_DISK_FAULT_RESTORE;
    return loses ? MUSTER_ASSUME_DURABLE : 0;
}

#define LASTING_FAULTS                                                                             \
    (LAYER_BIT(NODE_DISK_FULL) | LAYER_BIT(NODE_DISK_ERROR) | LAYER_BIT(NODE_DISK_READ_ONLY) |     \
     LAYER_BIT(NODE_DISK_DELAY))

static bool has_data(const struct muster_disk *d)
{
    return muster_disk_can_lose(d, MUSTER_DISK_GONE);
}

static bool is_faulty(const struct muster_disk *d)
{
    return d->full || d->read_only || d->error || d->slow > 0;
}

static struct setting setting_of(const struct muster_entry *e)
{
    switch (e->disk.fault) {
    case MUSTER_DISK_FAULT_FULL:
        return (struct setting){NODE_DISK_FULL, true, false, NULL};
    case MUSTER_DISK_FAULT_ERROR:
        return (struct setting){NODE_DISK_ERROR, true, false, NULL};
    case MUSTER_DISK_FAULT_READ_ONLY:
        return (struct setting){NODE_DISK_READ_ONLY, true, false, NULL};
    case MUSTER_DISK_FAULT_SLOW:
        return (struct setting){NODE_DISK_DELAY, e->disk.latency, 0, NULL};
    default:
        return (struct setting){NODE_DISK_DAMAGED, true, false, e->text};
    }
}

static void update_disk(struct process *x)
{
    x->disk.full = layers_value(x->layers, NODE_DISK_FULL, false);
    x->disk.read_only = layers_value(x->layers, NODE_DISK_READ_ONLY, false);
    x->disk.error = layers_value(x->layers, NODE_DISK_ERROR, false);
    x->disk.slow = layers_value(x->layers, NODE_DISK_DELAY, 0);
}

static void record_fault(struct muster_world *w, uint32_t p, enum muster_disk_fault fault, bool on)
{
    world_say(w, MUSTER_EVENT_DISK_FAULT, (uint16_t)p, fault, on, 0, 0, disk_faults[fault]);
}

static void set_disk(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    struct process *x = &w->process[p];
    const enum muster_disk_fault fault = e->disk.fault;
    struct setting s = setting_of(e);
    if (w->outside) /* faults for different files or operations coexist */
        s.name = fault != MUSTER_DISK_FAULT_SLOW ? e->text : e->disk.files ? e->disk.files : "";
    struct muster_random r = muster_random_named(w->seed, x->name, w->numbers);
    if (fault == MUSTER_DISK_FAULT_GOOD) {
        if (is_faulty(&x->disk))
            entry_acted(w, entry_number(w, e));
        layers_clear(w, &x->layers, LASTING_FAULTS);
    } else if (s.parameter != NODE_DISK_DAMAGED || has_data(&x->disk)) {
        layers_add(w, &x->layers, e, s);
    }
    if (fault == MUSTER_DISK_FAULT_ROT)
        muster_disk_rot(&x->disk, &r);
    if (fault == MUSTER_DISK_FAULT_LOST)
        muster_disk_crash(&x->disk, MUSTER_DISK_GONE, &r);
    update_disk(x);
    record_fault(w, p, fault, fault != MUSTER_DISK_FAULT_GOOD);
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
            layers_add(w, &x->layers, e, setting_of(e));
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
        set_disk(w, p, e);
    if (w->outside && e->disk.fault != MUSTER_DISK_FAULT_GOOD &&
        setting_of(e).parameter == NODE_DISK_DAMAGED)
        w->host->alter_disk(w->outside, p, e);
    return p;
}

static void repair(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    if (e->disk.fault == MUSTER_DISK_FAULT_SLOW) /* operations that have begun stay slow */
        world_fault_lasts(w, w->process[p].disk_free);
    struct process *x = &w->process[p];
    const uint32_t parameter = setting_of(e).parameter;
    if (parameter == NODE_DISK_DAMAGED)
        return;
    const bool applied = layers_remove(w, &x->layers, e);
    update_disk(x);
    if (!is_faulty(&x->disk))
        record_fault(w, p, MUSTER_DISK_FAULT_GOOD, false);
    else if (applied && layers_value(x->layers, parameter, 0) == 0)
        record_fault(w, p, e->disk.fault, false);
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
        [MUSTER_DISK_FAULT_FULL] =
            "nothing was written to the disk meanwhile that needed new space",
        [MUSTER_DISK_FAULT_ERROR] = "nothing was synced to the disk meanwhile",
        [MUSTER_DISK_FAULT_SLOW] = "the disk was not used meanwhile",
        [MUSTER_DISK_FAULT_ROT] = "the disk was empty, or was not read afterwards",
        [MUSTER_DISK_FAULT_LOST] = "the disk was empty, or was not read afterwards",
        [MUSTER_DISK_FAULT_DUMP] = "no 'restore' came after it",
        [MUSTER_DISK_FAULT_RESTORE] =
            "the disk was empty and had no copy, or was not read afterwards",
        [MUSTER_DISK_FAULT_READ_ONLY] = "nothing was written to the disk meanwhile",
    };
    const bool replaces =
        e->disk.fault == MUSTER_DISK_FAULT_LOST || e->disk.fault == MUSTER_DISK_FAULT_RESTORE;
    if (replaces && s->disk_model != MUSTER_MODEL_DURABLE)
        return "the node did not go down afterwards, or no file matched";
    if (e->disk.files && e->disk.fault != MUSTER_DISK_FAULT_DUMP)
        return "no file that matches its pattern was affected";
    return reasons[e->disk.fault];
}

const struct muster_timeline_verb muster_verb_disk = {
    .field = FIELD("disk", WORD,
                   "injects a disk fault, or backs up or restores a disk; `for` undoes no damage",
                   .words = disk_faults),
    .fields = disk_fields,
    .read = read_disk,
    .warn = warn_of_disk,
    .fault_of = disk_fault,
    .breaks = disk_breaks,
    .act = strike,
    .undo = repair,
    .idle_of = why_idle,
};
