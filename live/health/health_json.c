/* SPDX-License-Identifier: Apache-2.0 */
/* Turns the health state in JSON (docs/musterd/health.md) into the core's health text. */
#include "live/health/health_json.h"

#include "config/diagnostics.h"
#include "config/yaml/saved_text.h"
#include "core/recovery/policy_numbers.h"
#include "live/os/saved_json.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define UNKNOWN   "UNKNOWN"
#define MALFORMED "?" /* the core does not understand it either: the member is unknown */
#define WORD_ROOM 32
#define NAME_ROOM 64
#define VALUE_MAX 40 /* bytes of a value in a message */
#define MORE_ROOM sizeof "; and 4294967295 more"

/* A word of the core's text, and how people write it: in small letters, without '_' and '-'. */
struct spelling {
    const char *written, *word;
};

/* `pass`, `warn`, `fail`, and the others that the health+json format of the IETF draft
 * draft-inadarei-api-health-check allows for them; and those of ASP.NET and Spring Boot. */
static const struct spelling system_words[] = {
    {"healthy", "HEALTHY"},   {"pass", "HEALTHY"},
    {"ok", "HEALTHY"},        {"up", "HEALTHY"},
    {"degraded", "DEGRADED"}, {"warn", "DEGRADED"},
    {"failed", "FAILED"},     {"fail", "FAILED"},
    {"error", "FAILED"},      {"down", "FAILED"},
    {"unhealthy", "FAILED"},  {"outofservice", "FAILED"},
    {"unknown", UNKNOWN},     {0},
};
static const struct spelling circuit_words[] = {
    {"closed", "CLOSED"}, {"open", "OPEN"}, {"halfopen", "HALF_OPEN"}, {"unknown", UNKNOWN}, {0},
};
static const struct spelling retry_words[] = {
    {"stable", "STABLE"},
    {"elevated", "ELEVATED"},
    {"critical", "CRITICAL"},
    {"unknown", UNKNOWN},
    {0},
};
static const struct spelling mode_words[] = {
    {"primary", "PRIMARY"}, {"heuristic", "HEURISTIC"}, {"safe", "SAFE"}, {"unknown", UNKNOWN}, {0},
};

#define SYSTEM_WORDS   "HEALTHY, DEGRADED, FAILED or UNKNOWN"
#define A_COUNT        "a number from 0"
#define A_SHARE        "a number from 0 to 1"
#define COUNT_MAX      ((double)MUSTER_INTEGER_MAX)
#define ANOMALY_COUNTS ((double)(MUSTER_LIVE_NOT_SAID - 1))

static const struct field {
    const char *part, *name; /* in the JSON; part null: in the root object */
    const char *key;         /* in the text */
    const char *expected;
    const struct spelling *words; /* null: a number */
} fields[] = {
    {"system", "status", "system", SYSTEM_WORDS, system_words},
    {"system", "failed_components", "failed", A_COUNT, NULL},
    {"system", "degraded_components", "degraded", A_COUNT, NULL},
    {"system", "total_components", "total", A_COUNT, NULL},
    {"circuit_breaker", "state", "circuit", "CLOSED, OPEN, HALF_OPEN or UNKNOWN", circuit_words},
    {"circuit_breaker", "open_duration_seconds", "open_s", A_COUNT, NULL},
    {"retry", "state", "retry", "STABLE, ELEVATED, CRITICAL or UNKNOWN", retry_words},
    {"retry", "failures_1h", "failures_1h", A_COUNT, NULL},
    {"fallback", "mode", "fallback", "PRIMARY, HEURISTIC, SAFE or UNKNOWN", mode_words},
    {NULL, "accuracy", "accuracy_ppm", A_SHARE, NULL},
};

#define FIELDS (sizeof fields / sizeof fields[0])

static const char *const root_keys[] = {"system",   "circuit_breaker", "retry",     "fallback",
                                        "accuracy", "components",      "anomalies", "numbers",
                                        NULL};
static const char *const anomaly_keys[] = {"anomaly_type",     "severity_score", "confidence",
                                           "recurrence_count", "metadata",       NULL};

struct translation {
    struct muster_text *out;
    struct muster_live_anomalies *anomalies; /* null: not wanted */
    char *why;                               /* what is not understood, each with its key */
    size_t size;
    uint32_t untold; /* complaints for which `why` has no room */
    bool is_anomaly_unclear;
};

/* ---- complaints ---- */

static void complain(struct translation *t, const char *part, const char *name, const char *what)
{
    char text[256];
    size_t used = t->size > 0 ? strlen(t->why) : 0;
    (void)snprintf(text, sizeof text, "%s%s%s%s %s", used > 0 ? "; " : "", part ? part : "",
                   part && name ? "." : "", name ? name : "", what);
    if (used > 0 && (t->untold > 0 || used + strlen(text) + MORE_ROOM > t->size))
        t->untold++;
    else if (t->size > 0)
        (void)snprintf(t->why + used, t->size - used, "%s", text);
}

static void tell_untold(const struct translation *t)
{
    size_t used = t->size > 0 ? strlen(t->why) : 0;
    if (t->untold > 0 && used < t->size)
        (void)snprintf(t->why + used, t->size - used, "; and %u more", t->untold);
}

/* Say that a value is not what it should be. */
static void complain_of_value(struct translation *t, const char *part, const char *name,
                              const json_t *value, const char *expected)
{
    const size_t flags =
        JSON_COMPACT | JSON_ENCODE_ANY | JSON_ENSURE_ASCII | JSON_REAL_PRECISION(15);
    char what[VALUE_MAX + 128];
    char *json = json_is_object(value) || json_is_array(value) ? NULL : json_dumps(value, flags);
    size_t length = json ? strlen(json) : 0;
    const char *whole = json_is_object(value) ? "an object" : json_is_array(value) ? "a list" : "";
    if (length > 0 && json_is_string(value))
        json[0] = json[length - 1] = '\'';
    (void)snprintf(what, sizeof what, "is %s%.*s%s, not %s", whole, VALUE_MAX, json ? json : "",
                   length > VALUE_MAX ? "..." : "", expected);
    free(json);
    complain(t, part, name, what);
}

/* ---- values ---- */

/* Copy a text in small letters, without what people write differently. False: it is too long. */
static bool simplify(const char *text, size_t length, char simple[WORD_ROOM])
{
    static const char dropped[] =
        "_- \t\r\n"; /* and the 0 with which a field of fixed width ends */
    size_t used = 0;
    for (size_t i = 0; i < length; i++) {
        char c = text[i];
        if (memchr(dropped, c, sizeof dropped))
            continue;
        if (used == WORD_ROOM - 1)
            return false;
        simple[used++] = (char)(c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c);
    }
    simple[used] = 0;
    return true;
}

/* The word of the core's text; null: the value is not understood. */
static const char *read_word(const json_t *value, const struct spelling *words)
{
    char simple[WORD_ROOM];
    if (json_is_null(value))
        return UNKNOWN;
    if (!json_is_string(value) ||
        !simplify(json_string_value(value), json_string_length(value), simple))
        return NULL;
    while (words->written && strcmp(words->written, simple) != 0)
        words++;
    return words->word;
}

/* Read a number from 0 to max, which may stand in quotes. False: the value is not understood. */
static bool read_number(const json_t *value, double max, double *ret_number)
{
    const struct muster_bytes text = {(const void *)json_string_value(value),
                                      json_string_length(value)};
    json_t *quoted = text.at ? muster_json_load(text, JSON_DECODE_ANY, NULL) : NULL;
    const json_t *number = quoted ? quoted : value;
    const bool good = json_is_number(number);
    *ret_number = json_number_value(number);
    json_decref(quoted);
    return good && *ret_number >= 0 && *ret_number <= max;
}

/* Decimals are not exact in binary: 0.29 must not become 289999 ppm. */
static uint64_t ppm_of(double share)
{
    return (uint64_t)(share * MUSTER_PPM + 1e-6);
}

/* Write a value; what is not understood as MALFORMED, with a false result. */
static bool add_value(struct muster_text *out, const struct field *f, const json_t *value)
{
    const bool is_share = strcmp(f->expected, A_SHARE) == 0;
    const char *word = json_is_null(value) ? UNKNOWN : NULL;
    double number = 0;
    if (f->words)
        word = read_word(value, f->words);
    else if (!word && read_number(value, is_share ? 1.0 : COUNT_MAX, &number)) {
        muster_text_add_u64(out, is_share ? ppm_of(number) : (uint64_t)number);
        return true;
    }
    muster_text_add(out, word ? word : MALFORMED);
    return word != NULL;
}

/* ---- parts ---- */

static void begin_token(struct muster_text *out, const char *start)
{
    if (out->length > 0)
        muster_text_add(out, " ");
    muster_text_add(out, start);
}

/* The value of a key, which may be written like FailedComponents, too; null: there is none. */
static json_t *find(json_t *object, const char *key)
{
    char wanted[WORD_ROOM], given[WORD_ROOM];
    const char *name;
    json_t *value = json_object_get(object, key), *other;
    if (value || !simplify(key, strlen(key), wanted))
        return value;
    json_object_foreach(object, name, other)
    {
        if (simplify(name, strlen(name), given) && strcmp(given, wanted) == 0)
            return other;
    }
    return NULL;
}

/* Write a field, unless it is missing. `"circuit_breaker": "OPEN"` is short for its state. */
static void add_field(struct translation *t, const struct field *f, json_t *root)
{
    json_t *part = f->part ? find(root, f->part) : root;
    const bool is_short = part && !json_is_object(part);
    json_t *value = !is_short ? find(part, f->name) : f->words ? part : NULL;
    if (!value || json_is_null(part))
        return;
    begin_token(t->out, f->key);
    muster_text_add(t->out, "=");
    if (!add_value(t->out, f, value))
        complain_of_value(t, f->part, is_short ? NULL : f->name, value, f->expected);
}

/* The status of a part, which may be short for it; null: there is none. */
static const json_t *status_of(json_t *part)
{
    return json_is_object(part) ? find(part, "status") : part;
}

static bool means(const json_t *status, const char *word)
{
    const char *meaning = read_word(status, system_words);
    return meaning && strcmp(meaning, word) == 0;
}

/* Most health endpoints give a top-level `status` instead of the three parts of the score. Beside
 * those it may mean something else, so it only counts if it is worse than the system's. */
static void add_status(struct translation *t, json_t *root)
{
    static const struct field status = {NULL, "status", "system", "UP, WARN or DOWN", system_words};
    const json_t *top = status_of(root), *system = status_of(find(root, "system"));
    const bool is_alone =
        !find(root, "system") && !find(root, "circuit_breaker") && !find(root, "retry");
    const bool is_worse =
        means(top, "FAILED") || (means(top, "DEGRADED") && (!system || means(system, "HEALTHY")));
    add_field(t, is_alone || is_worse ? &status : &fields[0], root);
}

/* A healthy service that mentions neither a breaker nor retries has none that could fail. */
static void add_implied_parts(struct translation *t, json_t *root)
{
    if (!find(root, "circuit_breaker") && !find(root, "retry") &&
        means(status_of(find(root, "system") ? find(root, "system") : root), "HEALTHY"))
        muster_text_add(t->out, MUSTER_HEALTH_REST_GOOD);
}

/* Copy the name of a component for a message. Returns whether it can stand in the core's text. */
static bool copy_name(const char *name, char copy[NAME_ROOM])
{
    static const char plain[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-.";
    (void)snprintf(copy, NAME_ROOM, "%s", name);
    for (char *c = copy; *c; c++)
        *c = (char)(*c >= ' ' && *c <= '~' ? *c : '?');
    return name[0] && name[strspn(name, plain)] == 0;
}

/* A health state may have keys of its own. Name only those that resemble a key that is missing. */
static void complain_of_misspelt(struct translation *t, const char *part, json_t *object,
                                 const char *const *keys)
{
    char told[NAME_ROOM], what[NAME_ROOM];
    const char *name;
    json_t *value;
    json_object_foreach(object, name, value)
    {
        const char *meant = muster_suggest(name, keys);
        if (!meant || find(object, meant))
            continue;
        (void)copy_name(name, told);
        (void)snprintf(what, sizeof what, "is ignored: did you mean '%s'?", meant);
        complain(t, part, told, what);
    }
}

static void check_keys(struct translation *t, json_t *root)
{
    complain_of_misspelt(t, NULL, root, root_keys);
    if (!find(root, "system"))
        complain_of_misspelt(t, NULL, root, (const char *const[]){"status", NULL});
    for (const char *const *part = root_keys; *part; part++) {
        /* The AstraGuard package writes this key, which is no misspelt `failed_components`. */
        const char *keys[1 + FIELDS + 1] = {"healthy_components"};
        size_t count = 1;
        for (size_t i = 0; i < FIELDS; i++)
            if (fields[i].part && strcmp(fields[i].part, *part) == 0)
                keys[count++] = fields[i].name;
        if (count > 1)
            complain_of_misspelt(t, *part, find(root, *part), keys);
    }
}

/* Percent-encode a name for the metrics. One that cannot be a label there becomes "?". */
static void add_encoded_name(struct muster_text *out, const char *name, const char *printable)
{
    if (!name[0] || strcmp(name, printable) != 0) {
        muster_text_add(out, "?");
        return;
    }
    for (; *name; name++) {
        char one[4] = {*name};
        if (strchr(" =%?", *name))
            (void)snprintf(one, sizeof one, "%%%02x", (unsigned char)*name);
        muster_text_add(out, one);
    }
}

/* The core counts components and asks for no name, so that any name will do. */
static void add_component(struct translation *t, const char *name, json_t *component)
{
    char told[NAME_ROOM];
    const json_t *status = status_of(component);
    const char *word = status ? read_word(status, system_words) : UNKNOWN;
    begin_token(t->out, "component.");
    if (copy_name(name, told))
        muster_text_add(t->out, name);
    else
        add_encoded_name(t->out, name, told);
    muster_text_add(t->out, "=");
    muster_text_add(t->out, word ? word : MALFORMED);
    if (!status)
        complain(t, "components", told, "has no status");
    else if (!word)
        complain_of_value(t, "components", told, status, SYSTEM_WORDS);
}

static void cut_back(struct muster_text *out, size_t length)
{
    out->length = length;
    if (length < out->size)
        out->at[length] = 0;
}

/* Write in place of components that cannot be told: any of them may have failed. */
static void add_untold_components(struct muster_text *out)
{
    const size_t length = out->length;
    begin_token(out, "component.?=" MALFORMED);
    if (muster_text_is_cut(out))
        cut_back(out, length);
}

static void add_components(struct translation *t, json_t *components)
{
    const char *name;
    json_t *component;
    const size_t length = t->out->length;
    if (components && !json_is_object(components) && !json_is_null(components)) {
        complain_of_value(t, "components", NULL, components, "an object with the status of each");
        add_untold_components(t->out);
    }
    json_object_foreach(components, name, component)
    {
        add_component(t, name, component);
    }
    if (!muster_text_is_cut(t->out))
        return;
    cut_back(t->out, length); /* with only some of them the system would look healthier */
    complain(t, "components", NULL, "are too many");
    add_untold_components(t->out);
}

/* ---- named numbers ---- */

/* Only a policy reads them, so a bad one is left out, and does not make the member unknown. */
static void add_numbers(struct translation *t, json_t *numbers)
{
    const char *name;
    json_t *value;
    if (numbers && !json_is_object(numbers) && !json_is_null(numbers))
        complain_of_value(t, "numbers", NULL, numbers, "an object");
    json_object_foreach(numbers, name, value)
    {
        char told[NAME_ROOM];
        double number;
        const size_t length = t->out->length;
        if (!copy_name(name, told)) {
            complain(t, "numbers", told, "is left out: no policy can have that name");
        } else if (read_number(value, COUNT_MAX, &number) && number == (double)(uint64_t)number) {
            begin_token(t->out, MUSTER_NUMBER_PREFIX);
            muster_text_add(t->out, name);
            muster_text_add_number(t->out, "=", (uint64_t)number);
        } else if (!json_is_null(value)) {
            complain_of_value(t, "numbers", told, value, "a whole number from 0 to 2^53 - 1");
        }
        if (muster_text_is_cut(t->out)) {
            cut_back(t->out, length);
            complain(t, "numbers", told, "is left out: there are too many");
        }
    }
}

/* ---- anomalies ---- */

/* Say that a value is not what it should be. The member is unknown then, as with other values. */
static void complain_of_anomaly(struct translation *t, const char *where, const char *name,
                                const json_t *value, const char *expected)
{
    complain_of_value(t, where, name, value, expected);
    t->is_anomaly_unclear = true;
}

/* Read the type, which must fit into records and the history. A bad one becomes `unknown_anomaly`.
 */
static void read_type(struct translation *t, const char *where, json_t *entry,
                      struct muster_live_anomaly *a)
{
    const json_t *value = find(entry, "anomaly_type");
    const char *type = json_string_value(value);
    bool good = type && type[0] && json_string_length(value) <= MUSTER_NAME_MAX;
    for (const char *c = type; good && *c; c++)
        good = *c > ' ' && *c <= '~' && *c != '"' && *c != '\\';
    if (!value)
        complain(t, where, "anomaly_type", "is missing: taken as unknown_anomaly");
    else if (!good)
        complain_of_anomaly(t, where, "anomaly_type", value,
                            "a word of up to 31 letters: taken as unknown_anomaly");
    (void)snprintf(a->type, sizeof a->type, "%s", good ? type : "unknown_anomaly");
}

static uint32_t read_value(struct translation *t, const char *where, json_t *entry,
                           const char *name, bool is_share)
{
    const json_t *value = find(entry, name);
    double number;
    if (!value || json_is_null(value))
        return MUSTER_LIVE_NOT_SAID;
    if (!read_number(value, is_share ? 1.0 : ANOMALY_COUNTS, &number)) {
        complain_of_anomaly(t, where, name, value, is_share ? A_SHARE : A_COUNT);
        return MUSTER_LIVE_NOT_SAID;
    }
    return (uint32_t)(is_share ? ppm_of(number) : (uint64_t)number);
}

/* Read the metadata as compact JSON. It is left out if it is not an object or is too long. */
static void read_metadata(struct translation *t, const char *where, json_t *entry,
                          struct muster_live_anomaly *a)
{
    /* With fifteen digits 0.1 stays 0.1 and does not become 0.10000000000000001. */
    const size_t flags = JSON_COMPACT | JSON_REAL_PRECISION(15);
    const json_t *value = find(entry, "metadata");
    char what[64];
    a->metadata[0] = 0;
    if (!value || json_is_null(value))
        return;
    if (!json_is_object(value)) {
        complain_of_anomaly(t, where, "metadata", value, "an object: it is left out");
        return;
    }
    size_t size = json_dumpb(value, a->metadata, MUSTER_METADATA_MAX, flags);
    if (size > 0 && size <= MUSTER_METADATA_MAX) {
        a->metadata[size] = 0;
        return;
    }
    a->metadata[0] = 0;
    (void)snprintf(what, sizeof what, "is left out: longer than %d bytes", MUSTER_METADATA_MAX);
    complain(t, where, "metadata", what);
}

static void read_anomaly(struct translation *t, const char *where, json_t *entry)
{
    struct muster_live_anomalies *all = t->anomalies;
    struct muster_live_anomaly a;
    if (!json_is_object(entry)) {
        complain_of_anomaly(t, where, NULL, entry, "an object");
        return;
    }
    complain_of_misspelt(t, where, entry, anomaly_keys);
    read_type(t, where, entry, &a);
    a.severity_ppm = read_value(t, where, entry, "severity_score", true);
    a.confidence_ppm = read_value(t, where, entry, "confidence", true);
    a.recurrence = read_value(t, where, entry, "recurrence_count", false);
    read_metadata(t, where, entry, &a);
    for (uint32_t i = 0; i < all->count; i++)
        if (strcmp(all->at[i].type, a.type) == 0) {
            complain(t, where, NULL, "is left out: its type is listed already");
            return;
        }
    if (all->count < MUSTER_LIVE_ANOMALIES_MAX)
        all->at[all->count++] = a;
    else
        complain(t, where, NULL, "is left out: too many anomalies");
}

static void read_anomalies(struct translation *t, const json_t *anomalies)
{
    char where[WORD_ROOM + 24];
    if (!t->anomalies)
        return;
    t->anomalies->count = 0;
    if (anomalies && !json_is_array(anomalies) && !json_is_null(anomalies))
        complain_of_anomaly(t, "anomalies", NULL, anomalies, "a list");
    for (size_t i = 0; i < json_array_size(anomalies); i++) {
        (void)snprintf(where, sizeof where, "anomalies[%zu]", i);
        read_anomaly(t, where, json_array_get(anomalies, i));
    }
}

static int translate(struct translation *t, json_t *root)
{
    add_status(t, root);
    for (size_t i = 1; i < FIELDS; i++)
        add_field(t, &fields[i], root);
    add_implied_parts(t, root);
    check_keys(t, root);
    read_anomalies(t, find(root, "anomalies"));
    if (t->is_anomaly_unclear)
        begin_token(t->out, "anomalies=" MALFORMED);
    if (muster_text_is_cut(t->out))
        return MUSTER_E_INVALID;
    add_components(t, find(root, "components"));
    add_numbers(t, find(root, "numbers"));
    tell_untold(t);
    return 0;
}

int muster_health_text(struct muster_bytes json, struct muster_text *out,
                       struct muster_live_anomalies *anomalies, char *why, size_t size)
{
    struct translation t = {out, anomalies, why, size, 0, false};
    size_t length = out->length;
    int error = MUSTER_E_INVALID;
    if (size > 0)
        why[0] = 0;
    json_t *root = muster_saved_json_parse(json, why, size);
    if (json_is_object(root)) {
        error = translate(&t, root);
        if (error)
            (void)snprintf(why, size, "more than fits into %zu bytes", out->size);
    } else if (root) {
        (void)snprintf(why, size, "no JSON object");
    }
    if (error)
        cut_back(out, length);
    json_decref(root);
    return error;
}

bool muster_health_begins_like_object(struct muster_bytes body)
{
    const struct muster_bytes text = muster_saved_text_body(body);
    const bool is_wide = muster_saved_text_is_wide(body);
    size_t i = 0;
    while (i < text.size && (is_wide || text.at[i]) && strchr(" \t\r\n\xfe\xff", text.at[i]))
        i++;
    if (i < text.size && text.at[i] == '/') /* after a comment */
        return memmem(text.at, text.size, "\"status\"", strlen("\"status\"")) ||
               memmem(text.at, text.size, "\"numbers\"", strlen("\"numbers\""));
    return i < text.size && text.at[i] == '{';
}

const char *muster_health_body_status(struct muster_bytes body, char *why, size_t size)
{
    struct translation t = {.why = why, .size = size};
    why[0] = 0;
    if (body.size == 0 || !muster_health_begins_like_object(body))
        return UNKNOWN;
    if (body.size > MUSTER_HEALTH_FILE_MAX) {
        (void)snprintf(why, size, "larger than %d bytes", MUSTER_HEALTH_FILE_MAX);
        return NULL;
    }
    json_t *root = muster_saved_json_parse(body, why, size);
    if (!root)
        return NULL;
    const json_t *status = find(root, "status");
    const char *word = status ? read_word(status, system_words) : UNKNOWN;
    if (!word)
        complain_of_value(&t, NULL, "status", status, "UP, WARN or DOWN: it is ignored");
    json_decref(root);
    return word ? word : UNKNOWN;
}
