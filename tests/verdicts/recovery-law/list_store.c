/* SPDX-License-Identifier: Apache-2.0 */
/* A durable, linearizable store of lists, and its clients, for test_law_recovery.py. Its mode only
 * decides which updates it refuses, and a refused update has no effect.
 *
 *   store serve MODE       the server
 *   store update [ID]      adds an item, by default a random one
 *   store ids              prints the items as `workload.read` must
 *   store client READ      a history's client, which sends `read` as READ: last, list or count
 *
 * Clients connect to $SERVER. Half the random items go to $SECOND_SERVER instead, if that is set.
 * A request is the line "FUNCTION KEY JSON", and its reply is "ok JSON" or "fail REASON". */
#include <fcntl.h>
#include <netdb.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <time.h>
#include <unistd.h>

#define PORT      "7000"
#define MAX_ITEMS 65536
#define MAX_LINE  (1 << 20)
#define SHARDS    3
#define BAD_SHARD 1 /* also that of a register's or a lock's only key */
#define ATTEMPTS  8 /* of a request that the server is too busy for */
#define DIGITS    "0123456789"

struct item {
    int key, value;
};

static struct {
    int accepted; /* updates, in all incarnations */
    int count;
    char holder[64];
    struct item items[MAX_ITEMS];
} state;

static const char *mode;
static bool has_restarted;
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

static int first_number(const char *text)
{
    return atoi(text + strcspn(text, DIGITS));
}

/* ---- storage ---- */

static bool try_save(void)
{
    const size_t size = (size_t)((char *)&state.items[state.count] - (char *)&state);
    const int file = open("draft", O_WRONLY | O_CREAT | O_TRUNC, 0644);
    const int directory = open(".", O_RDONLY);
    const bool is_saved = write(file, &state, size) == (ssize_t)size && fsync(file) == 0 &&
                          rename("draft", "state") == 0 && fsync(directory) == 0;
    close(file);
    close(directory);
    return is_saved;
}

static void save(void)
{
    while (!try_save())
        sleep(1);
}

static void load(void)
{
    has_restarted = access("state", F_OK) == 0;
    for (bool is_loaded = !has_restarted; !is_loaded;) {
        const int file = open("state", O_RDONLY);
        is_loaded = read(file, &state, sizeof state) > 0;
        close(file);
        if (!is_loaded)
            sleep(1);
    }
    save(); /* a killed predecessor may have left a rename that is not durable yet */
}

/* ---- connections ---- */

static void set_timeouts(int peer)
{
    const struct timeval limit = {0, 700000};
    setsockopt(peer, SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit);
    setsockopt(peer, SOL_SOCKET, SO_SNDTIMEO, &limit, sizeof limit);
}

/* Returns whether a whole line came. Removes its newline. */
static bool read_line(int peer, char *line)
{
    ssize_t used = 0, got;
    while ((got = read(peer, line + used, (size_t)(MAX_LINE - used))) > 0) {
        used += got;
        if (line[used - 1] == '\n') {
            line[used - 1] = '\0';
            return true;
        }
    }
    return false;
}

static struct addrinfo *resolve(const char *host)
{
    const struct addrinfo hint = {.ai_family = AF_INET, .ai_socktype = SOCK_STREAM};
    struct addrinfo *address;
    return getaddrinfo(host, PORT, &hint, &address) == 0 ? address : NULL;
}

/* Returns the reply, which starts with "info" if the outcome is unknown. */
static const char *ask_once(const char *host, const char *request)
{
    static char line[MAX_LINE];
    const char *reply = "fail unreachable";
    struct addrinfo *address = resolve(host);
    if (!address)
        return reply;
    const int peer = socket(AF_INET, SOCK_STREAM, 0);
    set_timeouts(peer);
    if (connect(peer, address->ai_addr, address->ai_addrlen) == 0) {
        dprintf(peer, "%s\n", request);
        reply = read_line(peer, line) ? line : "info timeout";
    }
    close(peer);
    freeaddrinfo(address);
    return reply;
}

/* Retries without a backoff, which is what sustains a retry storm. */
static const char *ask(const char *request)
{
    const char *reply = "fail busy";
    for (int i = 0; i < ATTEMPTS && is(reply, "fail busy"); i++)
        reply = ask_once(getenv("SERVER"), request);
    return reply;
}

/* ---- modes ---- */

/* Each update costs 100 ms of work, even if it is refused. A restart begins with a full backlog. */
static bool is_overloaded(void)
{
    static const double cost = 0.1, tolerated = 1, longest = 6;
    static double idle_at;
    const double time = now();
    if (idle_at == 0 && has_restarted)
        idle_at = time + longest;
    const double backlog = idle_at > time ? idle_at - time : 0;
    idle_at = time + (backlog < longest ? backlog + cost : backlog);
    return backlog > tolerated;
}

/* Allows 20 updates a minute. */
static bool exceeds_rate(void)
{
    static double window_end;
    static int used;
    if (now() > window_end) {
        window_end = now() + 60;
        used = 0;
    }
    return ++used > 20;
}

/* Returns why the mode refuses an update, or NULL. */
static const char *refusal(bool uses_bad_shard)
{
    static int updates;
    const double uptime = now() - started_at;
    const bool is_held = has_restarted && uses_bad_shard && uptime < 300;
    const bool is_limited = exceeds_rate(), is_failing = has_restarted && updates % 4 == 3;
    const struct {
        const char *mode;
        bool refuses;
        const char *reason;
    } rules[] = {
        {"read_only", has_restarted, "read-only"},
        {"relapses", has_restarted && updates >= 2, "read-only"},
        {"fails_share", is_failing, "internal error"},
        {"fails_key", has_restarted && uses_bad_shard, "internal error"},
        {"retry_storm", is_overloaded(), "busy"},
        {"warms_up", has_restarted && uptime < 20, "warming up"},
        {"sheds", updates % 4 == 3, "shed"},
        {"fills_up", state.accepted >= 25, "full"},
        {"limits_rate", is_limited, "too many requests"},
        {"limits_and_fails", is_limited || is_failing, "refused"},
        /* Holds are not stored, so it waits out any that its predecessor may have granted. */
        {"holds_items", is_held, "on hold"},
        {"limits_and_holds", is_limited || is_held, "refused"},
    };
    updates++;
    for (size_t i = 0; i < sizeof rules / sizeof *rules; i++)
        if (is(mode, rules[i].mode) && rules[i].refuses)
            return rules[i].reason;
    return NULL;
}

/* ---- operations ---- */

static void append(int key, int value)
{
    if (state.count == MAX_ITEMS)
        abort();
    state.items[state.count++] = (struct item){key, value};
}

/* Returns zero if the key has no value. */
static int last_value(int key)
{
    for (int i = state.count - 1; i >= 0; i--)
        if (state.items[i].key == key)
            return state.items[i].value;
    return 0;
}

static int count_values(int key)
{
    int count = 0;
    for (int i = 0; i < state.count; i++)
        count += state.items[i].key == key;
    return count;
}

static char *print_list(char *out, int key)
{
    const char *separator = "";
    out += sprintf(out, "[");
    for (int i = 0; i < state.count; i++) {
        if (state.items[i].key == key) {
            out += sprintf(out, "%s%d", separator, state.items[i].value);
            separator = ",";
        }
    }
    return out + sprintf(out, "]");
}

static void print_value(char *out, int value)
{
    sprintf(out, value ? "ok %d" : "ok null", value);
}

/* Returns the text after the next comma, such as the second element of a JSON list. */
static const char *next_element(const char *json)
{
    return strchr(json, ',') + 1;
}

static void run_transaction(const char *steps, char *out)
{
    const char *separator = "";
    out += sprintf(out, "ok [");
    for (const char *step = steps; (step = strchr(step + 1, '[')); separator = ",") {
        const int key = first_number(step);
        if (step[2] == 'a') {
            const int value = first_number(next_element(next_element(step)));
            append(key, value);
            out += sprintf(out, "%s[\"append\",%d,%d", separator, key, value);
        } else {
            out = print_list(out + sprintf(out, "%s[\"r\",%d,", separator, key), key);
        }
        out += sprintf(out, "]");
    }
    sprintf(out, "]");
}

/* Returns false if the request is an update. `drain` is not one: it is a queue's final read. */
static bool run_read(const char *function, int key, const char *json, char *out)
{
    if (is(function, "last")) {
        print_value(out, last_value(key));
    } else if (is(function, "count")) {
        sprintf(out, "ok %d", count_values(key));
    } else if (is(function, "list")) {
        print_list(out + sprintf(out, "ok "), key);
    } else if (is(function, "drain")) {
        print_list(out + sprintf(out, "ok "), key);
        state.count = 0;
        save();
    } else if (is(function, "txn") && !strstr(json, "append")) {
        run_transaction(json, out);
    } else {
        return false;
    }
    return true;
}

/* Returns false if the operation's own condition does not hold. */
static bool run_update(const char *function, int key, const char *json, char *out)
{
    sprintf(out, "ok %s", json);
    if (is(function, "txn")) {
        run_transaction(json, out);
    } else if (is(function, "cas")) {
        if (json[1] == '0' || last_value(key) != atoi(json + 1)) /* zero is never written */
            return false;
        append(key, first_number(next_element(json)));
    } else if (is(function, "acquire")) {
        if (*state.holder)
            return false;
        snprintf(state.holder, sizeof state.holder, "%s", json);
    } else if (is(function, "release")) {
        if (!is(state.holder, json))
            return false;
        *state.holder = '\0';
    } else if (is(function, "dequeue")) {
        print_value(out, state.count ? state.items[0].value : 0);
        if (state.count)
            memmove(state.items, state.items + 1, (size_t)--state.count * sizeof *state.items);
    } else {
        append(key, first_number(json));
    }
    return true;
}

/* The items of a set or queue are their own keys. */
static bool uses_bad_shard(const char *function, int key, const char *json)
{
    if (is(function, "txn")) {
        for (const char *step = json; (step = strstr(step + 1, "append"));)
            if (first_number(step) % SHARDS == BAD_SHARD)
                return true;
        return false;
    }
    if (is(function, "add") || is(function, "enqueue") || is(function, "dequeue"))
        key = first_number(json);
    return key % SHARDS == BAD_SHARD;
}

static const char *handle(const char *request)
{
    static char out[MAX_LINE];
    char function[16], json[1024];
    int key;
    if (sscanf(request, "%15s %d %1023[^\n]", function, &key, json) != 3)
        return "fail syntax";
    if (is(mode, "follower")) {
        const bool is_read = strstr("last count list drain", function) ||
                             (is(function, "txn") && !strstr(json, "append"));
        return is_read ? ask_once("app", request) : "fail not the leader";
    }
    if (run_read(function, key, json, out))
        return out;
    const char *reason = refusal(uses_bad_shard(function, key, json));
    if (reason) {
        sprintf(out, "fail %s", reason);
        return out;
    }
    if (!run_update(function, key, json, out))
        return "fail conflict";
    state.accepted++;
    save();
    return out;
}

static int serve(void)
{
    static char request[MAX_LINE];
    const struct addrinfo *address = resolve("0.0.0.0");
    const int listener = socket(AF_INET, SOCK_STREAM, 0), on = 1;
    if (chdir(getenv("MUSTER_STATE")) != 0)
        return 1;
    load();
    started_at = now();
    setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
    if (bind(listener, address->ai_addr, address->ai_addrlen) != 0 || listen(listener, 64) != 0)
        return 1;
    for (;;) {
        const int peer = accept(listener, NULL, NULL);
        if (peer < 0) {
            usleep(100000);
            continue;
        }
        set_timeouts(peer);
        if (read_line(peer, request))
            dprintf(peer, "%s\n", handle(request));
        close(peer);
    }
}

/* ---- clients ---- */

/* Returns the text after a field's name and colon, or the fallback. */
static const char *field(const char *line, const char *name, const char *fallback)
{
    const char *found = strstr(line, name);
    return found ? found + strlen(name) + strspn(found + strlen(name), ": ") : fallback;
}

static int run_history_client(const char *read_function)
{
    char line[1024], function[16], request[2048], type[8];
    while (fgets(line, sizeof line, stdin)) {
        const int key = first_number(field(line, "\"key\"", "1"));
        *strrchr(line, '}') = '\0'; /* `value` is the last field */
        sscanf(field(line, "\"f\"", ""), "\"%15[a-z]", function);
        snprintf(request, sizeof request, "%s %d %s",
                 is(function, "read") ? read_function : function, key ? key : 1,
                 field(line, "\"value\"", "null"));
        const char *reply = ask(request);
        sscanf(reply, "%7s", type);
        printf("{\"id\": %d, \"type\": \"%s\", ", first_number(field(line, "\"id\"", "")), type);
        printf(is(type, "ok") ? "\"value\": %s}\n" : "\"error\": \"%s\"}\n",
               reply + strlen(type) + 1);
        fflush(stdout);
    }
    return 0;
}

/* Returns the reply, or exits if the request has not succeeded. */
static const char *require(const char *request)
{
    const char *reply = ask(request);
    if (strncmp(reply, "ok ", 3) != 0) {
        fprintf(stderr, "%s\n", reply);
        exit(1);
    }
    return reply;
}

static int update(const char *id)
{
    char request[64];
    unsigned short number = 0;
    if (!id && getrandom(&number, sizeof number, 0) < 0)
        return 1;
    if (getenv("SECOND_SERVER") && number % 2)
        setenv("SERVER", getenv("SECOND_SERVER"), 1);
    sprintf(request, "add 1 %d", id ? first_number(id) : number);
    require(request);
    return 0;
}

static int print_ids(void)
{
    for (const char *rest = require("list 1 null"); (rest = strpbrk(rest, DIGITS));) {
        printf("item%dx\n", atoi(rest));
        rest += strspn(rest, DIGITS);
    }
    return 0;
}

int main(int count, char **words)
{
    signal(SIGPIPE, SIG_IGN);
    if (count < 2)
        return 64;
    if (is(words[1], "update"))
        return update(words[2]);
    if (is(words[1], "ids"))
        return print_ids();
    if (is(words[1], "client"))
        return run_history_client(words[2]);
    mode = words[2];
    return serve();
}
