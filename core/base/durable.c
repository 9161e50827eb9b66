/* SPDX-License-Identifier: Apache-2.0 */
/* Records that outlive a process: see durable.h. */
#include "core/base/durable.h"

#include "core/base/crc32c.h"
#include "core/base/little_endian.h"

#include <assert.h>
#include <string.h>

#define MAGIC    UINT64_C(0x316472636572) /* "recrd1" */
#define SEQUENCE 8
#define SIZE     16
#define CHECK    24

/* ---- the bytes of a file ---- */

static uint32_t check_of(const uint8_t *head, struct muster_bytes record)
{
    return muster_crc32c(muster_crc32c(0, head, CHECK), record.at, record.size);
}

size_t muster_durable_encode(uint64_t sequence, struct muster_bytes record, uint8_t *bytes)
{
    assert(sequence > 0);
    muster_word_put(bytes, MAGIC);
    muster_word_put(bytes + SEQUENCE, sequence);
    muster_word_put(bytes + SIZE, record.size);
    muster_word_put(bytes + CHECK, check_of(bytes, record));
    if (record.size > 0)
        memcpy(bytes + MUSTER_DURABLE_HEAD, record.at, record.size);
    return MUSTER_DURABLE_HEAD + record.size;
}

uint64_t muster_durable_decode(struct muster_bytes place, struct muster_bytes *ret_record)
{
    *ret_record = (struct muster_bytes){NULL, 0};
    if (place.size < MUSTER_DURABLE_HEAD || muster_word_get(place.at) != MAGIC)
        return 0;
    uint64_t size = muster_word_get(place.at + SIZE);
    if (size > place.size - MUSTER_DURABLE_HEAD)
        return 0;
    struct muster_bytes record = {place.at + MUSTER_DURABLE_HEAD, (size_t)size};
    if (muster_word_get(place.at + CHECK) != check_of(place.at, record))
        return 0;
    *ret_record = record;
    return muster_word_get(place.at + SEQUENCE);
}

/* ---- stamps ---- */

uint64_t muster_durable_boot(struct muster_bytes name)
{
    return UINT64_C(1) + muster_crc32c(0, name.at, name.size);
}

muster_time muster_stamp_time(struct muster_stamp stamp, uint64_t boot, muster_time now)
{
    return boot != 0 && stamp.boot == boot && stamp.at < now ? stamp.at : now;
}

static void write_stamp(uint8_t *bytes, uint64_t sequence, struct muster_stamp stamp)
{
    muster_word_put(bytes, sequence);
    muster_word_put(bytes + 8, stamp.boot);
    muster_word_put(bytes + 16, stamp.at);
    muster_word_put(bytes + CHECK, muster_crc32c(0, bytes, CHECK));
}

/* The stamp behind a record. It may be of an older version that was longer or had the same size. */
static struct muster_stamp read_stamp(struct muster_bytes place, struct muster_bytes record,
                                      uint64_t sequence)
{
    const uint8_t *at = record.at + record.size;
    size_t left = place.size - (size_t)(at - place.at);
    if (left < MUSTER_DURABLE_STAMP || muster_word_get(at) != sequence ||
        muster_word_get(at + CHECK) != muster_crc32c(0, at, CHECK))
        return (struct muster_stamp){0, 0};
    return (struct muster_stamp){muster_word_get(at + 8), muster_word_get(at + 16)};
}

static bool is_empty(struct muster_bytes bytes)
{
    for (size_t i = 0; i < bytes.size; i++)
        if (bytes.at[i] != 0)
            return false;
    return true;
}

/* Versions with an even sequence go to the first place, odd ones to the second. */
static uint64_t offset_of(uint64_t sequence, uint32_t place)
{
    return (sequence & 1) * place;
}

/* Sequences wrap around: `a` is later if it is less than half of all numbers ahead. 0 is earlier
 * than all. */
static bool is_later(uint64_t a, uint64_t b)
{
    return a != 0 && (b == 0 || (a != b && a - b < UINT64_C(1) << 63));
}

void muster_durable_parse(struct muster_durable_view *v, struct muster_bytes file, uint32_t place)
{
    *v = (struct muster_durable_view){.is_new = file.size == 0};
    for (uint32_t i = 0; i < 2 && file.size > (size_t)i * place; i++) {
        struct muster_bytes record,
            bytes = {file.at + (size_t)i * place, file.size - (size_t)i * place};
        bytes.size = bytes.size < place ? bytes.size : place;
        uint64_t sequence = muster_durable_decode(bytes, &record);
        if (sequence == 0 || offset_of(sequence, place) != (uint64_t)i * place) {
            v->damaged += !is_empty(bytes);
            continue;
        }
        struct muster_stamp stamp = read_stamp(bytes, record, sequence);
        bool later = is_later(sequence, v->sequence[0]);
        v->stamp[1] = later ? v->stamp[0] : stamp;
        v->stamp[0] = later ? stamp : v->stamp[0];
        v->sequence[1] = later ? v->sequence[0] : sequence;
        v->record[1] = later ? v->record[0] : record;
        v->sequence[0] = later ? sequence : v->sequence[0];
        v->record[0] = later ? record : v->record[0];
    }
    /* The first version goes to the second place. Before it is complete, the first place stays
     * empty. */
    struct muster_bytes first = {file.at, file.size < place ? file.size : place};
    v->is_cut_short = !v->is_new && v->sequence[0] == 0 && is_empty(first);
}

/* ---- reading and writing a file ---- */

void muster_durable_init(struct muster_durable *d, const struct muster_durable_setup *setup)
{
    assert(setup->place > MUSTER_DURABLE_HEAD && setup->place <= MUSTER_DURABLE_PLACE_MAX);
    *d = (struct muster_durable){.setup = *setup};
}

static struct muster_effect *begin_effect(struct muster_durable *d,
                                          enum muster_disk_operation operation,
                                          struct muster_effects *out)
{
    struct muster_effect *e = muster_effects_add(out, MUSTER_OUT_DISK);
    uint64_t kind = operation == MUSTER_DISK_READ ? 0 : operation == MUSTER_DISK_WRITE ? 1 : 2;
    uint32_t slot = d->open[0] != 0;
    assert(d->open[slot] == 0);
    e->tag = d->open[slot] = ++d->tags << 8 | (d->setup.tag + kind);
    e->disk.operation = operation;
    e->disk.file = d->setup.file;
    if (d->owed_since == 0)
        d->owed_since = d->from;
    return e;
}

void muster_durable_begin_step(struct muster_durable *d, struct muster_effects *out)
{
    d->status = MUSTER_STATUS_OK;
    (void)begin_effect(d, d->step == MUSTER_DURABLE_TO_READ ? MUSTER_DISK_READ : MUSTER_DISK_SYNC,
                       out);
}

/* A sequence above all that may be on the disk, and for the place that does not have the version to
 * keep. After a failed write the next one therefore goes to the same place. */
static uint64_t next_sequence(const struct muster_durable *d)
{
    uint64_t next = d->highest + 1;
    if ((next & 1) == (d->kept & 1))
        next++;
    return next != 0 ? next : 2;
}

static struct muster_effect *write_version(struct muster_durable *d, struct muster_bytes record,
                                           struct muster_stamp stamp, struct muster_effects *out)
{
    uint8_t bytes[MUSTER_DURABLE_PLACE_MAX];
    size_t more = stamp.boot != 0 ? MUSTER_DURABLE_STAMP : 0;
    assert(d->step == MUSTER_DURABLE_READY && !muster_durable_is_busy(d));
    assert(record.size + more <= d->setup.place - MUSTER_DURABLE_HEAD);
    d->highest = next_sequence(d);
    d->status = MUSTER_STATUS_OK;
    struct muster_effect *e = begin_effect(d, MUSTER_DISK_WRITE, out);
    e->disk.offset = offset_of(d->highest, d->setup.place);
    size_t size = muster_durable_encode(d->highest, record, bytes);
    if (more > 0)
        write_stamp(bytes + size, d->highest, stamp);
    muster_effects_data(out, e, bytes, size + more);
    (void)begin_effect(d, MUSTER_DISK_SYNC, out);
    return e;
}

struct muster_effect *muster_durable_write(struct muster_durable *d, struct muster_bytes record,
                                           struct muster_effects *out)
{
    return write_version(d, record, (struct muster_stamp){0, 0}, out);
}

void muster_durable_write_stamped(struct muster_durable *d, struct muster_bytes record,
                                  struct muster_stamp stamp, struct muster_effects *out)
{
    (void)write_version(d, record, stamp, out);
}

bool muster_durable_owns(const struct muster_durable *d, uint64_t tag)
{
    return tag != 0 && (d->open[0] == tag || d->open[1] == tag);
}

enum muster_durable_event muster_durable_ended(struct muster_durable *d,
                                               const struct muster_input *in,
                                               struct muster_durable_view *ret_view,
                                               struct muster_effects *out)
{
    assert(muster_durable_owns(d, in->tag));
    d->open[d->open[1] == in->tag] = 0;
    if (d->status == MUSTER_STATUS_OK)
        d->status = (enum muster_status)in->status;
    if (muster_durable_is_busy(d))
        return MUSTER_DURABLE_NOTHING;
    bool well = d->status == MUSTER_STATUS_OK, ready = d->step == MUSTER_DURABLE_READY;
    d->from = well ? in->now : muster_time_add(in->now, d->setup.again);
    if (!well)
        return ready ? MUSTER_DURABLE_FAILED : MUSTER_DURABLE_UNSURE;
    d->owed_since = 0;
    if (d->step == MUSTER_DURABLE_TO_READ) {
        muster_durable_parse(ret_view, in->data, d->setup.place);
        d->highest = d->kept = ret_view->sequence[0];
        d->step = MUSTER_DURABLE_TO_SYNC;
        (void)muster_durable_advance(d, in->now, out);
        return MUSTER_DURABLE_FOUND;
    }
    d->kept = ready ? d->highest : d->kept;
    d->step = MUSTER_DURABLE_READY;
    return ready ? MUSTER_DURABLE_WRITTEN : MUSTER_DURABLE_SURE;
}
