/* SPDX-License-Identifier: Apache-2.0 */
/* Ledgers of any bytes, from the store, from a disk, and as the orchestrator reads them: what is
 * taken for one is written as the very same bytes, and no text makes anything freer. */
#include "core/orders/orders_file.h"
#include "core/orders/orders_text.h"
#include "core/base/durable.h"
#include "core/records/ledger.h"
#include "core/recovery/intents.h"
#include "tests/fuzz/fuzz_target.h"

#include <assert.h>
#include <string.h>

#define CLUSTER UINT64_C(7)
#define NOW     (100000 * MUSTER_SECOND)

static void check_value(struct muster_bytes text)
{
    static struct muster_ledger l;
    static char room[MUSTER_LEDGER_VALUE_MAX + 64]; /* an epoch may have zeros before it */
    if (muster_ledger_parse(&l, text) != 0)
        return;
    struct muster_text t = muster_text_in(room, sizeof room);
    muster_ledger_write(&l, &t);
    assert(!muster_text_is_cut(&t));
    static struct muster_ledger again;
    int error = muster_ledger_parse(&again, muster_text_written(&t));
    assert(!error && again.size == l.size && memcmp(again.text, l.text, l.size) == 0);
}

static void check_file(struct muster_bytes file)
{
    static struct muster_ledger l;
    static uint8_t record[MUSTER_LEDGER_HEAD + MUSTER_LEDGER_MAX];
    struct muster_durable_view v;
    muster_durable_parse(&v, file, MUSTER_LEDGER_PLACE);
    if (muster_ledger_decode(&l, CLUSTER, v.record[0]) != 0 || l.version.epoch == 0)
        return;
    size_t size = muster_ledger_encode(&l, CLUSTER, record);
    assert(size == v.record[0].size && memcmp(record, v.record[0].at, size) == 0);
}

static void check_text(struct muster_bytes text)
{
    static const char *const names[] = {"n1"};
    static const struct muster_place place = {.count = 1, .voters = 1, .names = names};
    static struct muster_config config;
    static struct muster_intents a;
    static struct muster_intents_options options;
    muster_config_defaults(&config);
    muster_intents_options_basic(&options);
    muster_limits_defaults(&options.limits);
    muster_blast_defaults(&options.blast);
    options.limited = options.bounded = true;
    muster_intents_init(&a, &config.recovery, &place, &options, 1);
    muster_cooldown_start(&a.cooldowns, MUSTER_ACTION_SAFE_MODE, NOW,
                          config.recovery.action[MUSTER_ACTION_SAFE_MODE].cooldown);
    muster_limits_count(&a.limits, NOW, true);
    muster_time until = muster_cooldown_until(&a.cooldowns, MUSTER_ACTION_SAFE_MODE, NOW);
    muster_intents_take_over(&a, NOW, text, 5 * MUSTER_SECOND);
    assert(muster_cooldown_until(&a.cooldowns, MUSTER_ACTION_SAFE_MODE, NOW) >= until);
    assert(muster_limits_used(&a.limits, NOW, MUSTER_LIMIT_ACTIONS) >= 1);
}

/* Read a file of orders, and return what the member then writes. */
static struct muster_bytes load_orders(struct muster_orders *o, struct muster_bytes bytes)
{
    static struct muster_effects out;
    struct muster_orders_file file = {0};
    *o = (struct muster_orders){0};
    out.count = out.used = 0;
    muster_orders_file_init(&file);
    for (uint32_t i = 0; i < 2; i++) { /* the read, and the sync */
        muster_orders_file_advance(&file, NOW, o, &out);
        struct muster_input in = {.kind = MUSTER_IN_DISK, .tag = out.at[i].tag, .data = bytes};
        muster_orders_file_ended(&file, o, &in, &out);
    }
    assert(o->is_read);
    o->edits++;
    muster_orders_file_advance(&file, NOW, o, &out);
    return out.at[2].data;
}

/* As the file of orders, and as its record: a member reads back what it has written. */
static void check_orders(struct muster_bytes text)
{
    static struct muster_orders found, again;
    static uint8_t place[MUSTER_ORDERS_PLACE];
    (void)load_orders(&found, text);
    if (text.size > sizeof place - MUSTER_DURABLE_HEAD)
        return;
    const struct muster_bytes written =
        load_orders(&found, (struct muster_bytes){place, muster_durable_encode(1, text, place)});
    memcpy(place, written.at, written.size);
    (void)load_orders(&again, (struct muster_bytes){place, written.size});
    for (uint32_t kind = 0; kind < MUSTER_ORDER_KINDS; kind++)
        assert(again.of[kind].version == found.of[kind].version &&
               strcmp(again.of[kind].values, found.of[kind].values) == 0);
    (void)muster_newest_pause(text, (struct muster_pause){0, 0});
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct muster_bytes text = {data, size};
    check_value(text);
    check_file(text);
    check_text(text);
    check_orders(text);
    return 0;
}
