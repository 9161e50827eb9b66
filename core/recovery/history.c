/* SPDX-License-Identifier: Apache-2.0 */
/* The history: see history.h. */
#include "core/recovery/history.h"

#include "core/base/crc32c.h"
#include "core/notes.h"

#include <assert.h>
#include <string.h>

void muster_history_bounds_defaults(struct muster_history_bounds *b)
{
    *b = (struct muster_history_bounds){.entries_max = 1000, .retention = 30 * MUSTER_HISTORY_DAY};
}

void muster_history_init(struct muster_history *h, const struct muster_history_bounds *bounds)
{
    assert(bounds->entries_max >= MUSTER_HISTORY_ENTRIES_MIN);
    assert(bounds->retention >= MUSTER_HISTORY_DAY);
    memset(h, 0, sizeof *h);
    h->bounds = *bounds;
    h->torn = true; /* an earlier life may have died while it wrote a line */
}

uint64_t muster_history_oldest(const struct muster_history *h)
{
    return h->next > MUSTER_HISTORY_RECORDS ? h->next - MUSTER_HISTORY_RECORDS : 0;
}

const struct muster_history_record *muster_history_at(const struct muster_history *h,
                                                      uint64_t number)
{
    if (number >= h->next || number < muster_history_oldest(h))
        return NULL;
    return &h->at[number % MUSTER_HISTORY_RECORDS];
}

void muster_history_add(struct muster_history *h, const struct muster_history_record *record)
{
    struct muster_history_record *slot = &h->at[h->next % MUSTER_HISTORY_RECORDS];
    assert(record->intent < MUSTER_HISTORY_TAGS);
    assert(record->result < MUSTER_RESULT_COUNT);
    if (h->next >= MUSTER_HISTORY_RECORDS) {
        uint64_t number = h->next - MUSTER_HISTORY_RECORDS;
        h->dropped++;
        h->unsaved += slot->intent != 0 && number >= h->looked;
    }
    *slot = *record;
    h->next++;
}

bool muster_history_owns(uint64_t tag)
{
    return tag >= MUSTER_HISTORY_TAGS && tag < 2 * MUSTER_HISTORY_TAGS;
}

/* The number of the next terminal record that waits for the disk; h->next when there is none. */
static uint64_t next_waiting(const struct muster_history *h)
{
    uint64_t oldest = muster_history_oldest(h);
    uint64_t number = h->looked > oldest ? h->looked : oldest;
    while (number < h->next && muster_history_at(h, number)->intent == 0)
        number++;
    return number;
}

bool muster_history_saved(const struct muster_history *h)
{
    return h->batch_count == 0 && next_waiting(h) == h->next;
}

void muster_history_copy_reason(char text[MUSTER_HISTORY_TEXT_MAX + 1], struct muster_bytes reason)
{
    size_t size = reason.size < MUSTER_HISTORY_TEXT_MAX ? reason.size : MUSTER_HISTORY_TEXT_MAX;
    for (size_t i = 0; i < size; i++) {
        uint8_t c = reason.at[i];
        bool plain = c >= ' ' && c <= '~' && c != '"' && c != '\\';
        text[i] = plain ? (char)c : '_';
    }
    text[size] = 0;
}

void muster_history_reason(struct muster_text *t, const struct muster_history_record *record)
{
    switch ((enum muster_cause)record->cause) {
    case MUSTER_CAUSE_CIRCUIT_OPEN:
        muster_text_add(t, "circuit OPEN for ");
        muster_text_add_duration(t, record->value);
        break;
    case MUSTER_CAUSE_RETRY_FAILURES:
        muster_text_add_u64(t, record->value);
        muster_text_add(t, " retry failures in 1h");
        break;
    case MUSTER_CAUSE_FAILED_COMPONENTS:
        muster_text_add_u64(t, record->value);
        muster_text_add(t, " failed components");
        break;
    case MUSTER_CAUSE_ACCURACY:
        muster_text_add(t, "accuracy of ");
        muster_text_add_share(t, record->value);
        break;
    case MUSTER_CAUSE_MANUAL:
        muster_text_add(t, record->text[0] ? "manual: " : "manual");
        muster_text_add(t, record->text);
        break;
    case MUSTER_CAUSE_POLICY:
        muster_text_add(t, record->text[0] ? "by policy: " : "by policy");
        muster_text_add(t, record->text);
        break;
    case MUSTER_CAUSE_SYSTEM_FAILED:
        muster_text_add(t, "system FAILED");
        break;
    case MUSTER_CAUSE_ANOMALY:
        muster_text_add(t, record->text);
        if (record->value == UINT64_MAX)
            break;
        muster_text_add(t, " of severity ");
        muster_text_add_share(t, record->value);
        break;
    }
}

/* One line, with its line break at the end; `start` comes before it. */
static void write_line(struct muster_text *t, const char *start,
                       const struct muster_history_record *r,
                       const struct muster_recovery_config *cfg, const struct muster_place *place)
{
    assert(r->action < cfg->action_count);
    assert(r->subject < place->count);
    muster_text_add(t, start);
    size_t checked = t->length;
    muster_text_add_number(t, "intent=", r->intent);
    muster_text_add(t, " action=");
    muster_text_add(t, cfg->action[r->action].name);
    muster_text_add(t, " subject=");
    muster_text_add(t, place->names[r->subject]);
    muster_text_add(t, " result=");
    muster_text_add(t, muster_result_text(r->result));
    muster_text_add_number(t, " epoch=", r->epoch);
    muster_text_add_number(t, " attempts=", r->attempts);
    muster_text_add_number(t, " began=", r->began);
    muster_text_add_number(t, " ended=", r->ended);
    muster_text_add(t, " reason=\"");
    muster_history_reason(t, r);
    muster_text_add(t, "\"");
    struct muster_bytes line = muster_text_written(t);
    uint32_t sum = muster_fnv1a((struct muster_bytes){line.at + checked, line.size - checked});
    muster_text_add(t, " check=");
    muster_text_add_hex(t, sum, 8);
    muster_text_add(t, "\n");
    assert(!muster_text_is_cut(t));
}

/* The tag has the number of the batch, and in its last bit whether it is the SYNC. */
static uint64_t batch_tag(const struct muster_history *h, bool sync)
{
    return MUSTER_HISTORY_TAGS | ((h->batches << 1 | sync) & (MUSTER_HISTORY_TAGS - 1));
}

static struct muster_effect *add_disk(struct muster_history *h,
                                      enum muster_disk_operation operation,
                                      struct muster_effects *out)
{
    struct muster_effect *e = muster_effects_add(out, MUSTER_OUT_DISK);
    e->tag = batch_tag(h, operation == MUSTER_DISK_SYNC);
    e->disk.operation = operation;
    e->disk.file = MUSTER_HISTORY_FILE;
    return e;
}

static void trim(struct muster_history *h, muster_time now, struct muster_effects *out)
{
    struct muster_effect *e = add_disk(h, MUSTER_DISK_TRIM, out);
    e->disk.offset = h->bounds.entries_max;
    e->disk.before = now > h->bounds.retention ? now - h->bounds.retention : 0;
    h->trim_at = muster_time_add(now, MUSTER_HISTORY_TRIM_EVERY);
}

void muster_history_save(struct muster_history *h, const struct muster_recovery_config *cfg,
                         const struct muster_place *place, muster_time now,
                         struct muster_effects *out)
{
    if (h->batch_count > 0)
        return;
    if (h->trim_at == 0)
        h->trim_at = muster_time_add(now, MUSTER_HISTORY_TRIM_EVERY);
    uint64_t number = next_waiting(h);
    bool due = number < h->next || now >= h->trim_at;
    h->batches += due;
    /* A disk that takes lines but fails to sync them grows with every try, so try with one. */
    const uint32_t most = h->batch_failed ? 1 : MUSTER_HISTORY_BATCH;
    h->batch_failed = false;
    for (; number < h->next && h->batch_count < most; number = next_waiting(h)) {
        const struct muster_history_record *record = muster_history_at(h, number);
        char room[MUSTER_HISTORY_LINE_MAX];
        struct muster_text line = muster_text_in(room, sizeof room);
        write_line(&line, h->torn ? "\n" : "", record, cfg, place);
        h->torn = false;
        muster_effects_data(out, add_disk(h, MUSTER_DISK_APPEND, out), room, line.length);
        h->batch_intent[h->batch_count] = record->intent;
        h->batch_number[h->batch_count++] = number;
        h->looked = number + 1;
    }
    if (!due)
        return;
    trim(h, now, out);
    (void)add_disk(h, MUSTER_DISK_SYNC, out); /* after a TRIM alone, nobody waits for its end */
}

/* The batch may not be on disk: write it again, but for records that the ring has dropped since. */
static void give_back(struct muster_history *h)
{
    for (uint32_t i = 0; i < h->batch_count; i++)
        h->unsaved += h->batch_number[i] < muster_history_oldest(h);
    h->looked = h->batch_number[0];
    h->torn = h->batch_failed = true;
    h->batch_count = 0;
}

void muster_history_disk(struct muster_history *h, const struct muster_recovery_config *cfg,
                         const struct muster_place *place, const struct muster_input *in,
                         struct muster_effects *out)
{
    assert(muster_history_owns(in->tag));
    if (h->batch_count == 0)
        return;
    if (in->tag == batch_tag(h, false)) {
        h->batch_failed |= in->status != MUSTER_STATUS_OK;
        return;
    }
    if (in->tag != batch_tag(h, true))
        return;
    if (in->status != MUSTER_STATUS_OK || h->batch_failed) {
        give_back(h);
        return;
    }
    for (uint32_t i = 0; i < h->batch_count; i++) {
        h->durable++;
        uint64_t arg[4] = {h->batch_intent[i], h->durable, 0, 0};
        muster_effects_note(out, MUSTER_NOTE_HISTORY_DURABLE, arg, NULL);
    }
    h->batch_count = 0;
    muster_history_save(h, cfg, place, in->now, out);
}
