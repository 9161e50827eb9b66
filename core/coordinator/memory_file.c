/* SPDX-License-Identifier: Apache-2.0 */
/* Keeping the cluster memory on disk: see memory_file.h. */
#include "core/coordinator/memory_file.h"

#include <assert.h>

#define TEXT_MAX       (MUSTER_MEMORY_PLACE - MUSTER_DURABLE_HEAD)
#define CLUSTER_DIGITS 16

void muster_memory_file_init(struct muster_memory_file *m, const struct muster_place *place,
                             uint64_t cluster, uint8_t tag, muster_dur again)
{
    const struct muster_durable_setup setup = {MUSTER_MEMORY_FILE, MUSTER_MEMORY_PLACE, tag, again};
    muster_durable_init(&m->file, &setup);
    m->place = place;
    m->cluster = cluster;
}

static bool has_news(const struct muster_memory_file *m)
{
    const size_t used = offsetof(struct muster_cluster_memory, voter) +
                        m->place->voters * sizeof m->known.voter[0];
    const size_t rest = sizeof m->known - offsetof(struct muster_cluster_memory, under_voters);
    return memcmp(&m->known, &m->disk, used) != 0 ||
           memcmp(&m->known.under_voters, &m->disk.under_voters, rest) != 0;
}

muster_time muster_memory_file_deadline(const struct muster_memory_file *m)
{
    return muster_durable_deadline(&m->file, has_news(m));
}

static void write_memory(struct muster_memory_file *m, struct muster_effects *out)
{
    char room[TEXT_MAX];
    struct muster_text t = muster_text_in(room, sizeof room);
    muster_text_add_hex(&t, m->cluster, CLUSTER_DIGITS);
    muster_cluster_memory_write(&m->known, m->place, &t);
    assert(!muster_text_is_cut(&t));
    (void)muster_durable_write(&m->file, muster_text_written(&t), out);
    m->writing = m->known;
}

void muster_memory_file_advance(struct muster_memory_file *m, muster_time now,
                                struct muster_effects *out)
{
    if (muster_durable_advance(&m->file, now, out) && has_news(m))
        write_memory(m, out);
}

/* A memory that belongs to another cluster, or cannot be parsed, counts as empty. */
static void memory_found(struct muster_memory_file *m, struct muster_bytes text)
{
    uint64_t cluster;
    struct muster_cluster_memory one = {.disk = 0};
    bool valid =
        muster_text_parse_hex(muster_text_token(&text), &cluster) == 0 && cluster == m->cluster;
    while (valid) {
        struct muster_bytes key, value = muster_text_token(&text);
        if (value.size == 0)
            break;
        valid = muster_text_split(&value, '=', &key) &&
                muster_cluster_memory_parse(&one, m->place, key, value);
    }
    if (valid)
        m->known = m->writing = one;
}

enum muster_durable_event muster_memory_file_ended(struct muster_memory_file *m,
                                                   const struct muster_input *in,
                                                   struct muster_effects *out)
{
    struct muster_durable_view view;
    enum muster_durable_event event = muster_durable_ended(&m->file, in, &view, out);
    if (event == MUSTER_DURABLE_FOUND)
        memory_found(m, view.record[0]);
    else if (event == MUSTER_DURABLE_SURE || event == MUSTER_DURABLE_WRITTEN)
        m->disk = m->writing;
    return event;
}
