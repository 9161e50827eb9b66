/* SPDX-License-Identifier: Apache-2.0 */
/* Tries a Redis login: see login_probe.h. */
#include "live/redis/login_probe.h"

#include "core/flat.h"
#include "core/records/records.h"
#include "live/port_memory.h"
#include "live/redis/store.h"

#include <stdio.h>
#include <string.h>

#define STEP_TIMEOUT_LEAST (2 * MUSTER_SECOND)

struct muster_login_probe {
    struct muster_live_store *store;
    muster_login_done *done;
    void *cookie;
    muster_dur timeout;
    uint32_t retries;
    bool is_rejected;
    char key[MUSTER_KEY_MAX];
    char why[512];
};

static void send_read(const struct muster_login_probe *p)
{
    uint8_t room[2 * MUSTER_KEY_MAX];
    struct muster_flat_writer w = muster_flat_writer_in(room, sizeof room);
    muster_flat_array(&w, 2);
    muster_flat_text(&w, MUSTER_FLAT_BULK, "MGET");
    muster_flat_text(&w, MUSTER_FLAT_BULK, p->key);
    muster_live_store_request(p->store, 1, muster_flat_written(&w), p->timeout);
}

static void on_event(void *cookie, enum muster_live_level level, const char *event,
                     const char *text)
{
    struct muster_login_probe *p = cookie;
    if (level >= MUSTER_LIVE_WARNING && !p->is_rejected)
        (void)snprintf(p->why, sizeof p->why, "%s", text);
    p->is_rejected |= strcmp(event, "store_auth_refused") == 0;
}

static void on_reply(void *cookie, const struct muster_input *in)
{
    struct muster_login_probe *p = cookie;
    struct muster_flat_value v;
    struct muster_flat_reader r = muster_flat_reader_of(in->data);
    const bool has_answer = in->status == MUSTER_STATUS_OK && muster_flat_next(&r, &v) == 0;
    enum muster_login_result result =
        p->is_rejected ? MUSTER_LOGIN_REJECTED : MUSTER_LOGIN_NO_ANSWER;
    if (!has_answer && p->retries > 0) {
        p->retries--;
        send_read(p);
        return;
    }
    if (has_answer && v.type != MUSTER_FLAT_ERROR) {
        result = MUSTER_LOGIN_ACCEPTED;
    } else if (has_answer && !p->is_rejected) {
        (void)snprintf(p->why, sizeof p->why, "%.*s", (int)v.bytes.size, (const char *)v.bytes.at);
        if (strncmp(p->why, "NOAUTH", 6) == 0 || strncmp(p->why, "NOPERM", 6) == 0)
            result = MUSTER_LOGIN_REJECTED;
    }
    p->done(p->cookie, result, p->why[0] ? p->why : "no answer");
}

struct muster_login_probe *muster_login_probe_start(uv_loop_t *loop,
                                                    const struct muster_live_config *config,
                                                    muster_login_done *done, void *cookie)
{
    struct muster_login_probe *p = live_alloc(sizeof *p);
    const struct muster_live_sink sink = {p, on_reply, on_event};
    struct muster_text key = muster_text_in(p->key, sizeof p->key);
    if (config->core.wire == MUSTER_WIRE_ASTRA)
        muster_text_add(&key, "astra:resilience:check");
    else
        muster_key(&key, config->core.cluster, "check");
    p->done = done;
    p->cookie = cookie;
    p->timeout = muster_time_max(STEP_TIMEOUT_LEAST, config->core.request_timeout);
    /* Each silent address uses up one request, while the attempt to connect moves on. */
    p->retries = config->store.places + config->store.sentinel.places;
    p->store = muster_live_store_new(loop, &config->store, &sink);
    send_read(p);
    return p;
}

void muster_login_probe_close(struct muster_login_probe *p)
{
    muster_live_store_close(p->store, free, p);
}
