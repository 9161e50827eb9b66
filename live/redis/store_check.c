/* SPDX-License-Identifier: Apache-2.0 */
/* Tries on Redis everything that the daemon will do there. */
#include "live/redis/store_check.h"

#include "core/base/configured.h"
#include "core/coordinator/reply_errors.h"
#include "core/flat.h"
#include "core/legacy_wire/astra_wire.h"
#include "core/records/records.h"
#include "live/redis/store_common.h"
#include "live/redis/store_reply.h"

#include <stdio.h>
#include <string.h>

#define PATIENCE  (5 * MUSTER_SECOND)
#define KEPT      "60000" /* ms; the keys of a killed check expire after this time */
#define MESSAGE   "C"     /* members ignore this kind of message */
#define TRIES     50      /* attempts to receive the own message … */
#define TRY_EVERY 50      /* … ms apart */
#define TEXTS_MAX 32      /* different errors to remember; further ones may be reported twice */
#define ERROR_MAX 640     /* bytes of an error; a longer one is cut */

#define NO_MGET "unknown command 'MGET'"

enum { TAG_COMMAND = 1, TAG_SUBSCRIBE = 2 };

struct store_check {
    uv_loop_t *loop;
    muster_check_tell *tell;
    void *cookie;
    struct muster_live_store *store;
    const char *cluster, *node;
    char place[PLACE_MAX];          /* the address of the last connection */
    bool answered;                  /* the pending command has been answered */
    bool lost;                      /* no answer came: try nothing more */
    char record[MUSTER_RECORD_MAX]; /* the last answer, if it was a text */
    char told[TEXTS_MAX][ERROR_MAX];
    uint32_t told_count;
    /* Connection problems during the pending command: only warnings if it gets through anyway. */
    char problem[TEXTS_MAX][ERROR_MAX];
    uint32_t problems;
    uint32_t retries;    /* left for asking another Sentinel or cluster node */
    bool repeats;        /* the pending command is to be sent again */
    bool failed;         /* MUSTER_CHECK_WRONG was reported */
    bool refused;        /* Redis refused a command, possibly an optional one */
    bool forbidden;      /* the ACL forbids something */
    const char *without; /* what the daemon loses if these commands fail; null: it needs them */
    bool heard, deaf;    /* a message came; the subscription ended */
};

/* ---- answers ---- */

static void on_store_event(void *cookie, enum muster_live_level level, const char *event,
                           const char *text)
{
    struct store_check *c = cookie;
    size_t place = strcspn(text, " ");
    bool refused = strcmp(event, "store_auth_refused") == 0;
    if (strncmp(text, "subscription at ", 16) == 0)
        return;
    if (refused && place > 0 && text[place - 1] == ':')
        (void)snprintf(c->place, sizeof c->place, "%.*s", (int)place - 1, text);
    else if (strcmp(event, "store_connected") == 0)
        (void)snprintf(c->place, sizeof c->place, "%s", text);
    if (strcmp(event, "store_may_evict") == 0)
        c->tell(c->cookie, MUSTER_CHECK_WARNING, text, "");
    else if (level >= MUSTER_LIVE_WARNING && c->problems < TEXTS_MAX)
        (void)snprintf(c->problem[c->problems++], ERROR_MAX, "%s", text);
}

/* True if this error has not been reported yet. */
static bool is_new(struct store_check *c, const char *text)
{
    for (uint32_t i = 0; i < c->told_count; i++)
        if (strcmp(c->told[i], text) == 0)
            return false;
    if (c->told_count < TEXTS_MAX)
        memcpy(c->told[c->told_count++], text, ERROR_MAX);
    return true;
}

/* error: the command's answer, which is reported separately; may be empty. */
static void report_problems(struct store_check *c, struct muster_bytes error)
{
    for (uint32_t i = 0; i < c->problems; i++) {
        const char *text = c->problem[i];
        const bool is_answer = error.size > 0 && memmem(text, strlen(text), error.at, error.size);
        if (is_answer || !is_new(c, text))
            continue;
        c->tell(c->cookie, c->lost ? MUSTER_CHECK_WRONG : MUSTER_CHECK_WARNING, text, "");
        c->failed |= c->lost;
    }
    c->problems = 0;
}

static void report_error(struct store_check *c, struct muster_bytes error)
{
    struct muster_bytes cause = muster_reply_error_cause(error);
    const char *advice = muster_reply_error_advice(error);
    char text[ERROR_MAX] = "", line[2 * ERROR_MAX];
    if (muster_reply_error_reaction(error) == MUSTER_REACTION_LOAD_SCRIPT)
        return;
    (void)snprintf(text, sizeof text, "%.*s", (int)cause.size, (const char *)cause.at);
    if (!is_new(c, text))
        return;
    bool forbidden = strncmp(text, "NOPERM", 6) == 0 || strstr(text, "user executing the script");
    if (forbidden)
        advice = ""; /* report_rule suggests a rule at the end */
    (void)snprintf(line, sizeof line, "%s%s%s%s%s", text, advice[0] ? " (" : "", advice,
                   advice[0] ? ")" : "", c->without ? c->without : "");
    c->tell(c->cookie, c->without ? MUSTER_CHECK_WARNING : MUSTER_CHECK_WRONG, c->place, line);
    c->refused = true;
    c->failed |= !c->without;
    c->forbidden |= forbidden;
}

static void on_store_input(void *cookie, const struct muster_input *in)
{
    struct store_check *c = cookie;
    struct muster_flat_value v;
    struct muster_flat_reader r = muster_flat_reader_of(in->data);
    bool answer = in->status == MUSTER_STATUS_OK && muster_flat_next(&r, &v) == 0;
    const bool is_error = answer && v.type == MUSTER_FLAT_ERROR;
    const bool is_down = store_reply_is_error(in->data, "CLUSTERDOWN");
    const bool may_be_stale =
        is_down || (c->store->sentinel && in->status == MUSTER_STATUS_REFUSED);
    uv_stop(c->loop);
    if (in->tag == TAG_COMMAND && may_be_stale && c->retries > 0) {
        c->retries--;
        c->answered = c->repeats = true;
        return;
    }
    if (is_error && memmem(v.bytes.at, v.bytes.size, NO_MGET, sizeof NO_MGET - 1)) {
        c->tell(c->cookie, MUSTER_CHECK_WRONG, c->place,
                "does not know MGET; if it is a Sentinel, list it under 'sentinel'");
        c->answered = c->lost = c->failed = true;
        return;
    }
    if (is_error)
        report_error(c, v.bytes);
    if (in->tag == TAG_SUBSCRIBE) {
        c->heard |= in->kind == MUSTER_IN_PUSH;
        c->deaf |= in->kind == MUSTER_IN_REPLY;
        return;
    }
    c->answered = true;
    c->lost = !answer || is_down || (is_error && !c->store->commands); /* or a refused login */
    report_problems(c, is_error ? v.bytes : (struct muster_bytes){0});
    c->record[0] = 0;
    if (answer && v.type == MUSTER_FLAT_BULK && v.bytes.size < sizeof c->record) {
        memcpy(c->record, v.bytes.at, v.bytes.size);
        c->record[v.bytes.size] = 0;
    }
}

/* ---- commands ---- */

static void send_request(struct store_check *c, uint64_t tag, const char *const *words,
                         muster_dur timeout)
{
    uint8_t room[8192];
    uint32_t count = 0;
    while (words[count])
        count++;
    struct muster_flat_writer w = muster_flat_writer_in(room, sizeof room);
    muster_flat_array(&w, count);
    for (uint32_t i = 0; i < count; i++)
        muster_flat_text(&w, MUSTER_FLAT_BULK, words[i]);
    muster_live_store_request(c->store, tag, muster_flat_written(&w), timeout);
}

static void run_command(struct store_check *c, const char *const *words)
{
    for (c->repeats = !c->lost; c->repeats;) {
        c->answered = c->repeats = false;
        send_request(c, TAG_COMMAND, words, PATIENCE);
        while (!c->answered)
            uv_run(c->loop, UV_RUN_DEFAULT);
    }
}

#define ASK(c, ...) run_command(c, (const char *const[]){__VA_ARGS__, NULL})

/* The daemon runs a script by its hash, and sends the whole text if Redis does not know it. Both
 * must be allowed. */
#define ASK_SCRIPT(c, script, ...)                                                                 \
    do {                                                                                           \
        ASK(c, "EVALSHA", muster_script_sha1(script), __VA_ARGS__);                                \
        ASK(c, "EVAL", muster_script_text(script), __VA_ARGS__);                                   \
    } while (0)

static void remove_key(struct store_check *c, const char *key)
{
    ASK(c, "SET", key, "", "PX", "1"); /* the daemon may not be allowed to use DEL */
}

struct check_key {
    char text[MUSTER_KEY_MAX];
};

static struct check_key own_key(const struct store_check *c, const char *kind)
{
    struct check_key key = {""};
    struct muster_text t = muster_text_in(key.text, sizeof key.text);
    muster_key_of_member(&t, c->cluster, kind, c->node);
    return key;
}

static void try_native(struct store_check *c, bool work, bool remembers)
{
    const struct check_key value = own_key(c, "check"), leader = own_key(c, "check-leader"),
                           epoch = own_key(c, "check-epoch"), board = own_key(c, "check-work");
    char record[MUSTER_RECORD_MAX];
    ASK(c, "MGET", value.text, leader.text);
    ASK(c, "SET", value.text, "1", "PX", KEPT);
    ASK(c, "PTTL", value.text);
    ASK_SCRIPT(c, MUSTER_SCRIPT_ACQUIRE, "2", leader.text, epoch.text, "0", "1",
               "check 00000000000000000000000000000001", KEPT, "", "0");
    (void)snprintf(record, sizeof record, "%s", c->record);
    ASK_SCRIPT(c, MUSTER_SCRIPT_REPLACE, "1", leader.text, record, "R", KEPT);
    if (work) { /* sets a field and deletes it */
        ASK(c, "HGETALL", board.text);
        ASK_SCRIPT(c, MUSTER_SCRIPT_WORK, "1", board.text, "1", "f", "", "v", "f", "v", "", "", "");
    }
    if (remembers) { /* an item that ends, so that its id is remembered, for 1 ms */
        const struct check_key ended = own_key(c, "check-work-ended");
        ASK_SCRIPT(c, MUSTER_SCRIPT_WORK, "2", board.text, ended.text, "1", "1", "f", "",
                   "O 0 ", "f", "O", "D", "f", "D", "", "", "");
        remove_key(c, ended.text);
    }
    remove_key(c, value.text);
    remove_key(c, leader.text);
    remove_key(c, epoch.text);
}

static void try_astra(struct store_check *c)
{
    const struct muster_self self = {.failed = MUSTER_COUNT_UNKNOWN};
    char lock[MUSTER_KEY_MAX], attempt[MUSTER_KEY_MAX], state[MUSTER_ASTRA_JSON_MAX];
    (void)snprintf(lock, sizeof lock, "astra:resilience:check:%s", c->node);
    (void)snprintf(attempt, sizeof attempt, "astra:resilience:check-attempt:%s", c->node);
    ASK(c, "TIME");
    ASK(c, "MGET", lock, attempt);
    ASK(c, "SET", lock, "", "PX", "1");
    ASK(c, "EVAL", muster_astra_script_text(MUSTER_ASTRA_TAKE), "2", lock, attempt, c->node, "",
        KEPT, "1");
    ASK(c, "EVAL", muster_astra_script_text(MUSTER_ASTRA_RENEW), "2", lock, attempt, c->node, "1",
        KEPT);
    ASK(c, "EVAL", muster_astra_script_text(MUSTER_ASTRA_RELEASE), "2", lock, attempt, c->node, "1",
        KEPT, "");
    struct muster_text t = muster_text_in(state, sizeof state);
    muster_astra_state_write(&self, c->node, false, muster_live_wall(), &t);
    ASK(c, "PUBLISH", MUSTER_ASTRA_STATE, state);
    remove_key(c, lock);
    remove_key(c, attempt);
}

/* The commands that the store sends by itself. */
static void try_queries(struct store_check *c)
{
    c->without = "; the daemon works without INFO, but cannot warn about eviction";
    ASK(c, "INFO", "memory");
    if (!c->store->is_cluster)
        return;
    if (c->store->config.path[0])
        c->tell(c->cookie, MUSTER_CHECK_WARNING, c->place,
                "Redis Cluster redirects are not followed from a Unix socket; use a TCP address");
    c->without = "; without it, requests fail while the slot migrates";
    ASK(c, "ASKING");
    c->without = "; without it, list several nodes under 'addresses'";
    ASK(c, "CLUSTER", "SLOTS");
}

/* A subscription is silent until a message comes, so publish until one arrives. */
static void try_channel(struct store_check *c)
{
    struct check_key channel;
    c->without = "; the daemon works without the channel, and reacts later";
    struct muster_text t = muster_text_in(channel.text, sizeof channel.text);
    muster_key(&t, c->cluster, "state");
    send_request(c, TAG_SUBSCRIBE, (const char *const[]){"SUBSCRIBE", channel.text, NULL}, 0);
    for (int i = 0; i < TRIES && !c->lost && !c->heard && !c->deaf; i++) {
        ASK(c, "PUBLISH", channel.text, MESSAGE);
        uv_sleep(TRY_EVERY);
    }
}

/* ---- all of it ---- */

static bool remembers_work(const struct muster_config *core)
{
    return core->work_items > 0 && core->work_remembered > 0;
}

/* Report the ACL rule that allows everything the daemon does. */
static void report_rule(const struct store_check *c, const struct muster_live_config *config)
{
    const struct muster_config *core = &config->core;
    char rule[1024], native[512] = "";
    if (core->wire != MUSTER_WIRE_ASTRA)
        (void)snprintf(native, sizeof native, " ~{muster:%s}:* &{muster:%s}:* +subscribe%s%s",
                       c->cluster, c->cluster,
                       core->work_items > 0 ? " +hgetall +hget +hset +hdel +hlen" : "",
                       remembers_work(core)
                           ? " +time +zadd +zscore +zremrangebyscore +zremrangebyrank"
                           : "");
    (void)snprintf(rule, sizeof rule,
                   "ACL SETUSER %s%s%s +mget +get +pttl +set +eval +evalsha +publish +info%s%s",
                   config->store.user[0] ? config->store.user : "default", native,
                   core->wire != MUSTER_WIRE_NATIVE ? " ~astra:* &astra:* +time +del +pexpire" : "",
                   config->store.database > 0 ? " +select" : "",
                   c->store->is_cluster ? " +asking +cluster|slots" : "");
    c->tell(c->cookie, MUSTER_CHECK_WARNING, "this rule allows everything that the daemon uses",
            rule);
}

static void on_closed(void *cookie)
{
    struct store_check *c = cookie;
    c->store = NULL;
    uv_stop(c->loop);
}

void muster_store_check(const struct muster_live_config *config, uv_loop_t *loop,
                        muster_check_tell *tell, void *cookie)
{
    const struct muster_config *core = &config->core;
    struct store_check c = {.loop = loop,
                            .tell = tell,
                            .cookie = cookie,
                            .cluster = core->cluster,
                            .node = config->place.names[config->place.index]};
    const struct muster_live_sink sink = {&c, on_store_input, on_store_event};
    c.store = muster_live_store_new(loop, &config->store, &sink);
    c.store->is_patient = true;
    c.retries = c.store->sentinel ? config->store.sentinel.places : config->store.places - 1;
    if (core->wire != MUSTER_WIRE_ASTRA)
        try_native(&c, core->work_items > 0, remembers_work(core));
    if (MUSTER_LEGACY_WIRE && core->wire != MUSTER_WIRE_NATIVE)
        try_astra(&c);
    try_queries(&c);
    if (!c.lost && core->wire != MUSTER_WIRE_ASTRA)
        try_channel(&c);
    if (c.forbidden)
        report_rule(&c, config);
    if (!c.failed && c.lost)
        tell(cookie, MUSTER_CHECK_WRONG, "Redis", "no answer within 5 s");
    else if (!c.failed && !c.refused)
        tell(cookie, MUSTER_CHECK_OK, c.place, "accepts every command that the daemon uses");
    muster_live_store_close(c.store, on_closed, &c);
    while (c.store)
        uv_run(loop, UV_RUN_DEFAULT);
}
