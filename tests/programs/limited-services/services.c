/* SPDX-License-Identifier: Apache-2.0 */
/* Correct services with limits by design, and their clients. `app NAME` runs the service that
 * NAME.yaml tests; main lists the clients. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <time.h>

#include "tests/programs/limited-services/tiny_http.h"

#define MINUTE   60
#define ID_SIZE  64
#define SEATS    8
#define ACCOUNTS 4

enum status {
    OK = 200,
    UNAUTHORIZED = 401,
    NOT_FOUND = 404,
    CONFLICT = 409,
    TOO_MANY_REQUESTS = 429,
    BAD_GATEWAY = 502,
    UNAVAILABLE = 503,
};

static char items[TEXT_SIZE]; /* durable; each id ends with a newline */
static bool has_restarted;    /* with stored items */
static double started_at;

static bool is(const char *a, const char *b)
{
    return strcmp(a, b) == 0;
}

static double now(void)
{
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return (double)time.tv_sec + (double)time.tv_nsec / 1e9;
}

static unsigned random_number(void)
{
    unsigned number;
    if (getrandom(&number, sizeof number, 0) != sizeof number)
        exit(1);
    return number;
}

static int refuse(enum status status, const char *reason, char *body)
{
    strcpy(body, reason);
    return status;
}

/* ---- a durable set of ids ---- */

/* Copies the list's first id, and returns the rest of the list. Returns NULL if it is empty. */
static const char *next_id(const char *list, char *id)
{
    return sscanf(list, "%63s", id) == 1 ? strchr(list, '\n') + 1 : NULL;
}

static bool contains(const char *list, const char *wanted)
{
    char id[ID_SIZE];
    for (const char *at = list; (at = strstr(at, wanted)) && *at; at++)
        if ((at == list || at[-1] == '\n') && next_id(at, id) && is(id, wanted))
            return true;
    return false;
}

static void insert(char *list, const char *id)
{
    if (!contains(list, id))
        strcat(strcat(list, id), "\n");
}

static int store(const char *verb, const char *id, char *body)
{
    if (is(verb, "add")) {
        insert(items, id);
        file_save("list", items);
    }
    if (is(verb, "list"))
        strcpy(body, items);
    return is(verb, "get") && !contains(items, id) ? NOT_FOUND : OK;
}

/* ---- limits on rates and amounts ---- */

/* Allows two requests a second. */
static int bucket(const char *verb, const char *id, char *body)
{
    static const double capacity = 2, per_second = 2;
    static double tokens = 2, refilled_at;
    if (refilled_at)
        tokens += per_second * (now() - refilled_at);
    refilled_at = now();
    if (tokens > capacity)
        tokens = capacity;
    if (tokens < 1)
        return TOO_MANY_REQUESTS;
    tokens--;
    return OK;
}

/* Allows 20 requests a minute. */
static int window(const char *verb, const char *id, char *body)
{
    static double end;
    static int used;
    if (now() > end) {
        end = now() + MINUTE;
        used = 0;
    }
    return ++used > 20 ? TOO_MANY_REQUESTS : OK;
}

/* Sells 100 items. The scenario's load buys about 36. */
static int stock(const char *verb, const char *id, char *body)
{
    if (is(verb, "add") && strlen(items) >= 100 * strlen("01234567\n"))
        return refuse(CONFLICT, "sold out", body);
    return store(verb, id, body);
}

/* Allows 20 writes in each hour of the wall clock. A restart does not reset the count. */
static int quota(const char *verb, const char *id, char *body)
{
    char usage[TEXT_SIZE];
    const long hour = (long)(time(NULL) / (60 * MINUTE));
    long counted_hour = 0;
    int used = 0;
    if (!is(verb, "add"))
        return store(verb, id, body);
    if (file_load("usage", usage))
        sscanf(usage, "%ld %d", &counted_hour, &used);
    if (counted_hour != hour)
        used = 0;
    if (used >= 20)
        return refuse(TOO_MANY_REQUESTS, "quota exceeded", body);
    sprintf(usage, "%ld %d", hour, used + 1);
    file_save("usage", usage);
    return store(verb, id, body);
}

/* ---- services in front of `db` ---- */

/* A circuit breaker, which opens for a minute after three errors in a row. */
static int breaker(const char *verb, const char *id, char *body)
{
    static double open_until;
    static int errors;
    if (now() < open_until)
        return UNAVAILABLE;
    if (http_call("db", "ping", "", body) == OK) {
        errors = 0;
        return OK;
    }
    if (++errors >= 3)
        open_until = now() + MINUTE;
    return BAD_GATEWAY;
}

/* Doubles its pause after each error, up to four minutes. */
static int backoff(const char *verb, const char *id, char *body)
{
    static const double longest = 4 * MINUTE;
    static double pause = 1, retry_at;
    if (now() < retry_at)
        return refuse(UNAVAILABLE, "reconnecting", body);
    if (http_call("db", "ping", "", body) == OK) {
        pause = 1;
        return OK;
    }
    retry_at = now() + pause;
    pause = 2 * pause < longest ? 2 * pause : longest;
    return BAD_GATEWAY;
}

/* Caches 50 keys of a rate-limited backend, so it warms up slowly. */
static int cache(const char *verb, const char *id, char *body)
{
    static bool is_cached[50];
    const size_t key = strtoul(id, NULL, 16) % 50;
    if (!is_cached[key])
        is_cached[key] = http_call("db", "get", "", body) == OK;
    return is_cached[key] ? OK : UNAVAILABLE;
}

/* Forwards the stored items, and gives up on them once delivery has failed for ten minutes. */
static void deliver(void)
{
    static char done[TEXT_SIZE];
    static double failing_since;
    char id[ID_SIZE];
    char *pending = strdup(items); /* other threads add items during a call */
    for (const char *rest = pending; (rest = next_id(rest, id));) {
        if (contains(done, id))
            continue;
        if (http_call("db", "add", id, NULL) == OK) {
            failing_since = 0;
        } else {
            if (!failing_since)
                failing_since = now();
            if (now() < failing_since + 10 * MINUTE)
                break;
            printf("expired: %s\n", id);
        }
        insert(done, id);
    }
    free(pending);
    sleep_unlocked(1000);
}

/* Logs 40 kB a second while its backend is down. */
static void chatter(void)
{
    if (http_call("db", "ping", "", NULL) == OK) {
        sleep_unlocked(1000);
    } else {
        printf("%04000d\n", 0);
        sleep_unlocked(100);
    }
}

/* ---- limits on time ---- */

/* Its token is valid for ten minutes from the first start. */
static int token(const char *verb, const char *id, char *body)
{
    char issued[TEXT_SIZE];
    if (!file_load("issued", issued)) {
        sprintf(issued, "%ld", (long)time(NULL));
        file_save("issued", issued);
    }
    return time(NULL) > atol(issued) + 10 * MINUTE ? UNAUTHORIZED : store(verb, id, body);
}

/* Its session ends after ten idle minutes. */
static int idle(const char *verb, const char *id, char *body)
{
    static double used_at;
    if (used_at && now() > used_at + 10 * MINUTE)
        return refuse(UNAUTHORIZED, "session expired", body);
    used_at = now();
    return OK;
}

/* Exits after ten minutes. */
static void count_down(void)
{
    static int seconds;
    sleep_unlocked(1000);
    if (++seconds == 10 * MINUTE)
        exit(0);
}

/* An abandoned hold on a seat ends after five minutes. */
static int seats(const char *verb, const char *seat, char *body)
{
    static double held_until[SEATS];
    double *end = &held_until[atoi(seat)];
    if (is(verb, "free")) {
        *end = 0;
        return OK;
    }
    if (*end > now())
        return refuse(CONFLICT, "held", body);
    *end = now() + 5 * MINUTE;
    return OK;
}

/* A login has two steps. Two that were not finished lock the account for ten minutes. */
static int lockout(const char *verb, const char *name, char *body)
{
    static double locked_until[ACCOUNTS];
    static int unfinished[ACCOUNTS];
    const int account = atoi(name);
    if (now() < locked_until[account])
        return refuse(UNAUTHORIZED, "account locked", body);
    if (is(verb, "respond")) {
        unfinished[account] = 0;
    } else if (unfinished[account]++ == 2) {
        unfinished[account] = 0;
        locked_until[account] = now() + 10 * MINUTE;
        return refuse(UNAUTHORIZED, "account locked", body);
    }
    return OK;
}

/* ---- services for histories; a body is the operation's result, in JSON ---- */

/* A register, which is read-only for the last 15 s of every 20 s of uptime. */
static int compaction(const char *verb, const char *value, char *body)
{
    if (is(verb, "read")) {
        strcpy(body, *items ? items : "null");
        return OK;
    }
    if ((long)(now() - started_at) % 20 >= 5)
        return refuse(UNAVAILABLE, "compacting", body);
    file_save("list", strcpy(items, value));
    return OK;
}

/* A lock, which is not granted for 2 s after a release. `items` is its holder. */
static int cooldown(const char *verb, const char *owner, char *body)
{
    static double grants_from;
    if (is(verb, "release")) {
        if (!is(items, owner))
            return refuse(CONFLICT, "not the holder", body);
        grants_from = now() + 2;
        owner = "";
    } else if (*items) {
        return refuse(CONFLICT, "taken", body);
    } else if (now() < grants_from) {
        return refuse(UNAVAILABLE, "cooling down", body);
    }
    file_save("list", strcpy(items, owner));
    return OK;
}

/* A set. After a restart it verifies one of eight segments every 45 s, and adds only to those. */
static int scrub(const char *verb, const char *value, char *body)
{
    char id[ID_SIZE];
    if (is(verb, "add")) {
        if (has_restarted && atoi(value) % 8 > (now() - started_at) / 45)
            return refuse(UNAVAILABLE, "segment not verified", body);
        return store(verb, value, body);
    }
    char *end = stpcpy(body, "[");
    for (const char *rest = items; (rest = next_id(rest, id));)
        end += sprintf(end, *rest ? "%s," : "%s", id);
    strcpy(end, "]");
    return OK;
}

/* ---- clients ---- */

/* Returns the body, or exits if the request has not succeeded. */
static const char *require(const char *host, const char *verb, const char *argument)
{
    char *body = calloc(1, TEXT_SIZE);
    const int status = http_call(host, verb, argument, body);
    if (status != OK) {
        fprintf(stderr, "%s/%s: status %d %s\n", host, verb, status, body);
        exit(1);
    }
    return body;
}

/* Without an id, it sends a random one. */
static int ask(const char *host, const char *verb, const char *id)
{
    char random_id[ID_SIZE];
    if (!id)
        sprintf(random_id, "%08x", random_number());
    fputs(require(host, verb, id ? id : random_id), stdout);
    return 0;
}

static int compare_lists(const char *source, const char *copy)
{
    const char *wanted = require(source, "list", ""), *found = require(copy, "list", "");
    char id[ID_SIZE];
    for (const char *rest = wanted; (rest = next_id(rest, id));) {
        if (!contains(found, id)) {
            fprintf(stderr, "%s lacks %s\n", copy, id);
            return 1;
        }
    }
    return strlen(wanted) != strlen(found);
}

/* Sends two requests about one of `choices` things, 100 ms apart. */
static int send_both(const char *first, const char *second, unsigned choices)
{
    char choice[ID_SIZE];
    sprintf(choice, "%u", random_number() % choices);
    require("app", first, choice);
    sleep_unlocked(100);
    require("app", second, choice);
    return 0;
}

/* Copies the JSON of a field that holds no list or map. */
static void copy_field(const char *line, const char *name, char *json)
{
    const char *found = strstr(line, name);
    if (!found || sscanf(found + strlen(name), ": %63[^,}]", json) != 1)
        strcpy(json, "null");
}

static int run_history_client(void)
{
    char line[256], id[ID_SIZE], function[ID_SIZE], value[ID_SIZE], body[TEXT_SIZE];
    while (fgets(line, sizeof line, stdin)) {
        copy_field(line, "\"id\"", id);
        copy_field(line, "\"f\"", function);
        copy_field(line, "\"value\"", value);
        const int status = http_call("app", strtok(function, "\""), value, body);
        if (status == OK)
            printf("{\"id\": %s, \"type\": \"ok\", \"value\": %s}\n", id, *body ? body : value);
        else
            printf("{\"id\": %s, \"type\": \"%s\", \"error\": \"%s\"}\n", id,
                   status ? "fail" : "info", status ? body : "no reply");
    }
    return 0;
}

static void serve(const char *name)
{
    static const struct {
        const char *name;
        http_handler *handler;
        void (*background)(void);
    } services[] = {
        {"backoff", backoff, NULL},
        {"breaker", breaker, NULL},
        {"bucket", bucket, NULL},
        {"cache", cache, NULL},
        {"chatter", store, chatter},
        {"compaction", compaction, NULL},
        {"cooldown", cooldown, NULL},
        {"finite", store, count_down},
        {"idle", idle, NULL},
        {"lockout", lockout, NULL},
        {"quota", quota, NULL},
        {"scrub", scrub, NULL},
        {"seats", seats, NULL},
        {"stock", stock, NULL},
        {"store", store, NULL},
        {"token", token, NULL},
        {"ttl", store, deliver},
        {"window", window, NULL},
    };
    has_restarted = file_load("list", items);
    if (has_restarted)
        file_save("list", items); /* a killed predecessor's rename may not be durable yet */
    started_at = now();
    for (size_t i = 0; i < sizeof services / sizeof *services; i++)
        if (is(name, services[i].name))
            http_serve(services[i].handler, services[i].background);
}

int main(int count, char **words)
{
    const char *name = count > 1 ? words[1] : "";
    http_init();
    if (is(name, "ask") && count >= 4)
        return ask(words[2], words[3], words[4]);
    if (is(name, "same") && count == 4)
        return compare_lists(words[2], words[3]);
    if (is(name, "book"))
        return send_both("hold", "free", SEATS);
    if (is(name, "login"))
        return send_both("challenge", "respond", ACCOUNTS);
    if (is(name, "client"))
        return run_history_client();
    serve(name);
    return 64;
}
