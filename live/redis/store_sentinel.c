/* SPDX-License-Identifier: Apache-2.0 */
/* Asks Redis Sentinels for the address of the primary. */
#include "live/redis/store_sentinel.h"

#include "core/base/text.h"
#include "core/flat.h"
#include "live/port_memory.h"
#include "live/redis/store_connection.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>

#define PATIENCE (500 * MUSTER_MILLISECOND) /* then ask the next one */
#define CHECK_EVERY (500 * MUSTER_MILLISECOND) /* at most; only when a request is sent */

struct store_sentinel {
    struct muster_live_store *of;
    struct muster_live_store *store; /* the connection to the Sentinels */
    store_sentinel_answer *answer;
    bool asking;
    bool is_far;          /* PATIENCE has been too short for all of them */
    muster_dur patience;  /* for each step of the pending question */
    uint32_t left;        /* Sentinels to ask after this one */
    muster_time asked_at; /* lease clock */
};

static bool read_text(struct muster_flat_reader *r, char *text, size_t size)
{
    struct muster_flat_value v;
    if (muster_flat_next(r, &v) != 0 || !muster_flat_is_text(&v) || v.bytes.size == 0 ||
        v.bytes.size >= size || memchr(v.bytes.at, 0, v.bytes.size))
        return false;
    memcpy(text, v.bytes.at, v.bytes.size);
    text[v.bytes.size] = '\0';
    return true;
}

/* Read the answer to get-master-addr-by-name: host and port, or nil. False, with the reason in
 * `why`, if there is no primary. */
static bool read_primary(const struct muster_input *in, struct muster_store_place *primary,
                         char why[TEXT_MAX])
{
    struct muster_flat_value v;
    char port[8];
    uint64_t number;
    struct muster_flat_reader r = muster_flat_reader_of(in->data);
    if (in->status != MUSTER_STATUS_OK || muster_flat_next(&r, &v) != 0) {
        (void)snprintf(why, TEXT_MAX, "no Sentinel answers");
        return false;
    }
    if (v.type == MUSTER_FLAT_ERROR)
        (void)snprintf(why, TEXT_MAX, "Sentinel says: %.*s", (int)v.bytes.size,
                       (const char *)v.bytes.at);
    else
        (void)snprintf(why, TEXT_MAX, "Sentinel knows no primary of that name");
    if (v.count != 2 || !read_text(&r, primary->host, sizeof primary->host) ||
        !read_text(&r, port, sizeof port) ||
        muster_text_parse_u64(muster_text_bytes(port), &number) != 0 || number == 0 ||
        number > UINT16_MAX)
        return false;
    primary->port = (uint16_t)number;
    return true;
}

static void send_question(struct store_sentinel *q)
{
    uint8_t room[3 * MUSTER_FLAT_HEAD + MUSTER_STORE_TEXT_MAX + 64];
    struct muster_flat_writer w = muster_flat_writer_in(room, sizeof room);
    muster_flat_array(&w, 3);
    muster_flat_text(&w, MUSTER_FLAT_BULK, "SENTINEL");
    muster_flat_text(&w, MUSTER_FLAT_BULK, "get-master-addr-by-name");
    muster_flat_text(&w, MUSTER_FLAT_BULK, q->of->config.sentinel.master);
    assert(!w.full);
    muster_live_store_request(q->store, 1, muster_flat_written(&w), q->patience);
}

static void on_input(void *host, const struct muster_input *in)
{
    struct store_sentinel *q = host;
    struct muster_store_place primary;
    char why[TEXT_MAX];
    bool found = read_primary(in, &primary, why);
    /* Otherwise the store has tried to log in at every address already. */
    const bool was_sent = q->store->commands || in->status == MUSTER_STATUS_UNKNOWN;
    if (q->store->commands) /* the next question may go to another Sentinel */
        store_connection_drop(q->store->commands);
    if (!found && was_sent && q->left > 0) {
        q->left--;
        q->store->first = store_place_after(q->store, q->store->first);
        send_question(q);
        return;
    }
    q->is_far |= q->store->hung || in->status == MUSTER_STATUS_UNKNOWN;
    q->asking = false;
    q->answer(q->of, found ? &primary : NULL, found ? "" : why);
}

static void on_say(void *host, enum muster_live_level level, const char *event, const char *text)
{
    const struct store_sentinel *q = host;
    char longer[PLACE_MAX + TEXT_MAX + 16];
    (void)snprintf(longer, sizeof longer, "Sentinel %s", text);
    if (level >= MUSTER_LIVE_WARNING)
        q->of->sink.say(q->of->sink.host, level, event, longer);
}

/* The config of the connection to the Sentinels. The caller wipes it. */
static void fill_config(struct muster_live_store_config *config, const struct muster_live_store *s)
{
    const struct muster_live_sentinel_config *f = &s->config.sentinel;
    memset(config, 0, sizeof *config);
    memcpy(config->place, f->place, sizeof f->place);
    config->places = f->places;
    memcpy(config->user, f->user, sizeof f->user);
    memcpy(config->password, f->password, sizeof f->password);
    memcpy(config->password_file, f->password_file, sizeof f->password_file);
    config->tls = f->tls;
}

void store_sentinel_open(struct muster_live_store *s, store_sentinel_answer *answer)
{
    struct store_sentinel *q = live_alloc(sizeof *q);
    const struct muster_live_sink sink = {q, on_input, on_say};
    struct muster_live_store_config config;
    fill_config(&config, s);
    q->of = s;
    q->answer = answer;
    q->store = muster_live_store_new(s->loop, &config, &sink);
    q->store->is_patient = true;
    explicit_bzero(&config, sizeof config);
    s->sentinel = q;
    s->handles++;
}

void store_sentinel_configure(struct muster_live_store *s)
{
    struct muster_live_store_config config;
    fill_config(&config, s);
    muster_live_store_configure(s->sentinel->store, &config);
    explicit_bzero(&config, sizeof config);
}

void store_sentinel_ask(struct muster_live_store *s, muster_dur patience)
{
    struct store_sentinel *q = s->sentinel;
    if (q->asking)
        return;
    if (s->place[0].wrong[0]) /* the last answer did not lead to a primary */
        q->store->first = store_place_after(q->store, q->store->first);
    q->asking = true;
    q->asked_at = muster_live_clock();
    q->left = q->store->places - 1;
    q->patience = q->is_far ? muster_time_max(PATIENCE, patience) : PATIENCE;
    send_question(q);
}

void store_sentinel_check(struct muster_live_store *s)
{
    if (s->commands && s->commands->state == STORE_READY &&
        muster_time_since(muster_live_clock(), s->sentinel->asked_at) >= CHECK_EVERY)
        store_sentinel_ask(s, s->commands->patience);
}

static void on_closed(void *cookie)
{
    struct store_sentinel *q = cookie;
    struct muster_live_store *s = q->of;
    free(q);
    s->sentinel = NULL;
    store_release(s);
}

void store_sentinel_close(struct muster_live_store *s)
{
    muster_live_store_close(s->sentinel->store, on_closed, s->sentinel);
}
