/* SPDX-License-Identifier: Apache-2.0 */
/* The names of cron jobs in the store: see job_names.h. */
#include "core/node/job_names.h"

#include "core/coordinator/coordinator.h"
#include "core/flat.h"
#include "core/records/store_key.h"

#include <assert.h>

#define NAMES_MAX  (MUSTER_PERIODS_MAX * (MUSTER_NAME_MAX + 1) + 1)
#define FEW_JOBS   10            /* their names fit into the ledger */
#define KEPT_FOR   "17280000000" /* ms: 200 days, which no entry outlasts */

/* names: null for a read. */
static void send_request(struct muster_job_names *x, const struct muster_config *cfg,
                         const char *names, struct muster_effects *out)
{
    uint8_t room[NAMES_MAX + 2 * MUSTER_KEY_MAX];
    struct muster_store_key key;
    struct muster_flat_writer w = muster_flat_writer_in(room, sizeof room);
    muster_store_key_init(&key, cfg->cluster, "jobs", NULL);
    muster_flat_array(&w, names ? 5 : 2);
    muster_flat_text(&w, MUSTER_FLAT_BULK, names ? "SET" : "MGET");
    muster_store_key_put(&key, &w);
    if (names) {
        muster_flat_text(&w, MUSTER_FLAT_BULK, names);
        muster_flat_text(&w, MUSTER_FLAT_BULK, "PX");
        muster_flat_text(&w, MUSTER_FLAT_BULK, KEPT_FOR);
    }
    assert(!w.full);
    struct muster_effect *e = muster_effects_add(out, MUSTER_OUT_REQUEST);
    e->tag = x->tag = ++x->requests << 8 | MUSTER_TAG_JOB_NAMES;
    e->request.endpoint = MUSTER_ENDPOINT_STORE;
    e->request.timeout = cfg->request_timeout;
    muster_effects_data(out, e, room, w.used);
}

static bool lacks_name(const struct muster_claimed_periods *p)
{
    for (const struct muster_claimed_period *e = p->at; e < p->at + p->count; e++)
        if (!e->name[0] && muster_period_merged_jobs(e) == 0)
            return true;
    return false;
}

void muster_job_names_advance(struct muster_job_names *x, const struct muster_config *cfg,
                              const struct muster_claimed_periods *p, muster_time now,
                              uint64_t epoch, uint64_t version, struct muster_effects *out)
{
    if (x->tag != 0 || now < x->again_at || p->count <= FEW_JOBS)
        return;
    if (x->epoch != epoch) {
        x->version = UINT64_MAX;
        if (lacks_name(p)) {
            x->asked_in = epoch;
            send_request(x, cfg, NULL, out);
            return;
        }
        x->epoch = epoch;
    }
    if (x->version == version)
        return;
    char names[NAMES_MAX];
    struct muster_text t = muster_text_in(names, sizeof names);
    for (const struct muster_claimed_period *e = p->at; e < p->at + p->count; e++) {
        muster_text_add(&t, e->name);
        muster_text_add(&t, e->name[0] ? " " : "");
    }
    x->version = version;
    x->asked_in = 0;
    send_request(x, cfg, names, out);
}

void muster_job_names_reply(struct muster_job_names *x, const struct muster_config *cfg,
                            struct muster_claimed_periods *p, const struct muster_input *in)
{
    struct muster_flat_value v;
    struct muster_flat_reader r = muster_flat_reader_of(in->data);
    x->tag = 0;
    if (in->status != MUSTER_STATUS_OK || muster_flat_next(&r, &v) != 0 ||
        v.type == MUSTER_FLAT_ERROR) {
        x->version = UINT64_MAX;
        x->again_at = muster_time_add(in->now, cfg->heartbeat_every);
        return;
    }
    if (x->asked_in == 0)
        return;
    x->epoch = x->asked_in;
    if (muster_flat_next(&r, &v) != 0 || v.type != MUSTER_FLAT_BULK || v.bytes.size > NAMES_MAX)
        return;
    for (struct muster_bytes name; (name = muster_text_token(&v.bytes)).size > 0;)
        muster_periods_name(p, name);
}
