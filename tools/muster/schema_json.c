/* SPDX-License-Identifier: Apache-2.0 */
/* Prints tables of keys as a JSON Schema (draft-07). The schema has no checks that only the loaders
 * can make, such as names that exist, times in order and limits of the lease; `muster lint` makes
 * them. */
#include "config/node/daemon_fields.h"
#include "config/yaml/fields.h"
#include "sim/hosts.h"
#include "sim/verb.h"
#include "tools/muster/schema.h"

#include <jansson.h>
#include <string.h>

#define VARIABLE "[$][{]" /* ${NAME} is allowed in place of any scalar */
#define DIGITS   "([0-9]+[.]?[0-9]*|[.][0-9]+)([eE][+-]?[0-9]+)?"
#define PARTS    "(" DIGITS " ?(ns|us|µs|ms|s|min|m|h|d))+"
#define DECIMAL  "[+]?" DIGITS
#define LENGTH   "[+]?" PARTS

static json_t *table(const struct muster_field *fields, const void *defaults);

/* The schema of a text with this pattern. null is allowed, too, and means the default. more:
 * another type. */
static json_t *text(const char *more, const char *pattern)
{
    json_t *schema = json_pack("{s:[s,s]}", "type", "string", "null");
    char whole[256];
    if (more)
        json_array_append_new(json_object_get(schema, "type"), json_string(more));
    snprintf(whole, sizeof whole, "^(%s)$|" VARIABLE, pattern ? pattern : "");
    if (pattern)
        json_object_set_new(schema, "pattern", json_string(*pattern ? whole : VARIABLE));
    return schema;
}

static json_t *number(const char *type, uint64_t least, uint64_t most, const char *pattern)
{
    json_t *schema = text(type, pattern);
    json_object_set_new(schema, "minimum", json_integer((json_int_t)least));
    if (most <= INT64_MAX) /* the largest integer of the JSON library */
        json_object_set_new(schema, "maximum", json_integer((json_int_t)most));
    return schema;
}

/* Where a text is expected, `2024` and `true` are texts, too. */
static json_t *any_text(const char *pattern)
{
    json_t *schema = text("number", pattern);
    json_array_append_new(json_object_get(schema, "type"), json_string("boolean"));
    return schema;
}

static json_t *drift(void)
{
    json_t *schema = text("number", "[+-]?" DIGITS "(%|ppm)");
    json_object_set_new(schema, "minimum", json_real(-0.5));
    json_object_set_new(schema, "maximum", json_real(0.5));
    return schema;
}

static json_t *words(const char *const *all)
{
    json_t *list = json_pack("[n]");
    for (; *all; all++) {
        bool yes = strcmp(*all, "true") == 0, no = strcmp(*all, "false") == 0;
        json_array_append_new(list, json_string(*all));
        if (yes || no)
            json_array_append_new(list, json_boolean(yes));
    }
    return json_pack("{s:[{s:o},o]}", "anyOf", "enum", list, text(NULL, ""));
}

/* The schema of one value of a field. */
static json_t *value(const struct muster_field *f, const void *defaults)
{
    const uint64_t most = muster_field_most(f);
    switch (f->type) {
    case MUSTER_FIELD_BOOLEAN:
        return text("boolean", "");
    case MUSTER_FIELD_NUMBER:
        return number("integer", f->least, most, "");
    case MUSTER_FIELD_DAYS:
        return number("integer", f->least / (86400 * MUSTER_SECOND), most / (86400 * MUSTER_SECOND),
                      "");
    case MUSTER_FIELD_SECONDS:
        return number("number", 0, most / MUSTER_SECOND, LENGTH);
    case MUSTER_FIELD_SHARE:
        return number("number", 0, most / MUSTER_PPM, DECIMAL "(%|ppm)");
    case MUSTER_FIELD_TIME:
        return text(NULL, LENGTH);
    case MUSTER_FIELD_RANGE:
        return text(NULL, LENGTH "( *[.][.] *" LENGTH ")?");
    case MUSTER_FIELD_STEP:
        return text(NULL, "[+-]?" PARTS);
    case MUSTER_FIELD_DRIFT:
        return drift();
    case MUSTER_FIELD_WORD:
        return words(f->words);
    case MUSTER_FIELD_TEXT:
        return any_text(f->pattern);
    case MUSTER_FIELD_SCALAR:
        return json_pack("{s:[s,s,s,s]}", "type", "string", "number", "boolean", "null");
    case MUSTER_FIELD_WHO:
        return json_pack("{s:[s,s,s],s:{s:s}}", "type", "string", "array", "null", "items", "type",
                         "string");
    case MUSTER_FIELD_MAPPING:
        return table(f->fields, muster_schema_within(f, defaults));
    case MUSTER_FIELD_IDLE:
    case MUSTER_FIELD_ANY:
        break;
    }
    return json_object();
}

static json_t *list(const struct muster_field *f)
{
    json_t *schema = json_pack("{s:[s,s],s:o}", "type", "array", "null", "items", value(f, NULL));
    bool counted = f->type == MUSTER_FIELD_TEXT || f->type == MUSTER_FIELD_MAPPING ||
                   f->type == MUSTER_FIELD_WHO || f->type == MUSTER_FIELD_TIME;
    if (counted && f->least > 0)
        json_object_set_new(schema, "minItems", json_integer((json_int_t)f->least));
    if (counted && f->most > 0)
        json_object_set_new(schema, "maxItems", json_integer((json_int_t)f->most));
    return schema;
}

/* The schema of a field: one value, a list, or values by name. */
static json_t *whole(const struct muster_field *f, const void *defaults)
{
    char names[128];
    if (f->form == MUSTER_FIELD_ONE)
        return value(f, defaults);
    if (f->form == MUSTER_FIELD_LIST)
        return list(f);
    json_t *one = f->form == MUSTER_FIELD_BY_NAME ? value(f, NULL) : list(f);
    if (!f->names)
        return json_pack("{s:[s,s],s:o}", "type", "object", "null", "additionalProperties", one);
    snprintf(names, sizeof names, "^(%s)$", f->names);
    return json_pack("{s:[s,s],s:{s:o},s:b}", "type", "object", "null", "patternProperties", names,
                     one, "additionalProperties", 0);
}

/* Two rows of one form describe a collection whose elements can be of either kind. */
static void add_alternative(json_t *schema, const struct muster_field *f)
{
    const char *part = f->form == MUSTER_FIELD_LIST ? "items" : "additionalProperties";
    json_t *old = json_object_get(json_object_get(schema, "properties"), f->key);
    json_object_set_new(
        old, part, json_pack("{s:[O,o]}", "anyOf", json_object_get(old, part), value(f, NULL)));
}

/* Add a key to a mapping. If the mapping has the key already, both kinds of value are allowed. */
static void add(json_t *schema, const struct muster_field *f, const void *defaults)
{
    json_t *properties = json_object_get(schema, "properties"), *new = whole(f, defaults);
    json_t *old = json_object_get(properties, f->key);
    json_t *plain = old ? json_copy(old) : NULL;
    char usual[MUSTER_SCHEMA_TEXT_MAX], says[2 * MUSTER_SCHEMA_TEXT_MAX];
    if (f->required)
        json_array_append_new(json_object_get(schema, "required"), json_string(f->key));
    (void)muster_schema_default(f, defaults, usual);
    snprintf(says, sizeof says, "%s%s%s", f->help, usual[0] ? "; default: " : "", usual);
    if (plain)
        json_object_del(plain, "description");
    if (!old) {
        json_object_set_new(new, "description", json_string(says));
        json_object_set_new(properties, f->key, new);
    } else if (json_equal(plain, new)) {
        json_decref(new);
    } else {
        json_object_set_new(new, "description", json_string(says));
        json_object_set_new(properties, f->key, json_pack("{s:[O,o]}", "anyOf", old, new));
    }
    if (f->fields == muster_tls_fields) /* an empty value must not mean "off" */
        json_object_set_new(json_object_get(properties, f->key), "not",
                            json_pack("{s:s}", "type", "null"));
    json_decref(plain);
}

static void add_all(json_t *schema, const struct muster_field *fields, const void *defaults)
{
    for (const struct muster_field *f = fields; f && f->key; f++) {
        const bool repeats = f > fields && strcmp(f[-1].key, f->key) == 0 && f[-1].form == f->form;
        if (repeats && !f->names &&
            (f->form == MUSTER_FIELD_LIST || f->form == MUSTER_FIELD_BY_NAME))
            add_alternative(schema, f);
        else
            add(schema, f, defaults);
    }
}

static json_t *table(const struct muster_field *fields, const void *defaults)
{
    json_t *schema = json_pack("{s:[s,s],s:b,s:{},s:[]}", "type", "object", "null",
                               "additionalProperties", 0, "properties", "required");
    add_all(schema, fields, defaults);
    for (size_t i = 0; fields == muster_entry_fields && muster_verbs[i]; i++) {
        add(schema, &muster_verbs[i]->field, NULL);
        add_all(schema, muster_verbs[i]->fields, NULL);
        json_array_clear(json_object_get(schema, "required")); /* only some verbs require them */
    }
    return schema;
}

static json_t *config(bool daemon)
{
    json_t *schema = table(NULL, NULL);
    for (const struct muster_schema_part *p = muster_schema_config_parts(); p->title; p++)
        if (daemon || p[1].title) /* the last group is the daemon's */
            add_all(schema, p->fields, p->defaults);
    return schema;
}

/* ---- scenarios: the keys of a config depend on `cluster.process` ---- */

static json_t *with_property(const char *key, json_t *schema)
{
    return json_pack("{s:{s:o}}", "properties", key, schema);
}

static json_t *requiring(const char *key)
{
    return json_pack("{s:s,s:[s]}", "type", "object", "required", key);
}

static json_t *tables(const struct muster_field_tables *keys)
{
    json_t *schema = table(NULL, NULL);
    for (const struct muster_field *const *fields = keys->at; *fields; fields++)
        add_all(schema, *fields, NULL);
    return schema;
}

/* The schema of a cluster whose `config` and `configs` have these definitions. */
static json_t *configured_by(const char *first, const char *named)
{
    return json_pack("{s:{s:{s:s+},s:{s:{s:s+}}}}", "properties", "config", "$ref",
                     "#/definitions/", first, "configs", "additionalProperties", "$ref",
                     "#/definitions/", named);
}

static json_t *named_config(void)
{
    static const struct muster_field more[] = {
        FIELD("nodes", TEXT, "the members that start with this config", .form = MUSTER_FIELD_LIST),
        {0},
    };
    json_t *schema = config(false);
    add_all(schema, more, NULL);
    return schema;
}

/* Matches the clusters of a host. An included file may name the process; then the host is known by
 * any key that musterd's config, `usual`, does not have. */
static json_t *selects(const struct muster_host *host, const json_t *usual)
{
    json_t *keys = json_array(), *by_key = requiring("config");
    for (const struct muster_field *const *fields = host->config_keys->at; *fields; fields++)
        for (const struct muster_field *f = *fields; f->key; f++)
            if (!json_object_get(json_object_get(usual, "properties"), f->key))
                json_array_append_new(keys, requiring(f->key));
    json_object_set_new(by_key, "properties", json_pack("{s:{s:o}}", "config", "anyOf", keys));
    json_t *signs = json_pack("[o,o]", requiring("process"), by_key);
    if (host->group_keys)
        json_array_append_new(signs, requiring("groups"));
    json_t *name = host->script_suffix
                       ? json_sprintf("^%s$|\\%s$", host->process->name, host->script_suffix)
                       : json_sprintf("^%s$", host->process->name);
    json_t *schema = with_property("process", json_pack("{s:o}", "pattern", name));
    json_object_set_new(schema, "anyOf", signs);
    return schema;
}

/* Add a host's keys to `cluster`, and return the condition under which they apply. */
static json_t *add_host(json_t *cluster, json_t *definitions, const struct muster_host *host)
{
    json_t *keys = tables(host->config_keys);
    json_t *then = configured_by(host->process->name, host->process->name);
    json_t *condition = selects(host, json_object_get(definitions, "config"));
    if (host->script_suffix) /* a script has keys of its own */
        json_object_set_new(keys, "additionalProperties", any_text(NULL));
    json_object_set_new(definitions, host->process->name, keys);
    if (host->group_keys)
        json_object_set_new(json_object_get(then, "properties"), "groups",
                            json_pack("{s:o}", "additionalProperties", tables(host->group_keys)));
    json_array_append_new(json_object_get(cluster, "allOf"),
                          json_pack("{s:O,s:o}", "if", condition, "then", then));
    return condition;
}

/* The config of a state machine in C is not described. */
static json_t *scenario(void)
{
    json_t *schema = table(muster_scenario_fields, NULL);
    json_t *cluster = json_object_get(json_object_get(schema, "properties"), "cluster");
    json_object_set_new(json_object_get(json_object_get(schema, "properties"), "clocks"),
                        "properties",
                        json_pack("{s:{s:[s,s,s]}}", "date", "type", "string", "object", "null"));
    json_t *definitions = json_pack("{s:o}", "config", config(false)), *others = json_array();
    json_object_set_new(schema, "definitions", definitions);
    json_object_set_new(cluster, "allOf", json_array());
    for (const struct muster_host *const *host = muster_hosts; *host; host++)
        if ((*host)->config_keys)
            json_array_append_new(others, add_host(cluster, definitions, *host));
    json_t *is_musterd = with_property("process", json_pack("{s:s}", "const", "muster"));
    json_object_set_new(is_musterd, "not", json_pack("{s:o}", "anyOf", others));
    json_object_set_new(cluster, "if", is_musterd);
    json_object_set_new(definitions, "named_config", named_config());
    json_object_set_new(cluster, "then", configured_by("config", "named_config"));
    return schema;
}

void muster_schema_json(enum muster_schema_kind kind, FILE *out)
{
    json_t *schema = kind == MUSTER_SCHEMA_CONFIG ? config(true) : scenario();
    json_object_del(schema, "required"); /* an included file may have the required keys */
    json_object_set_new(schema, "$schema", json_string("http://json-schema.org/draft-07/schema#"));
    json_dumpf(schema, out, JSON_INDENT(1) | JSON_ENSURE_ASCII);
    fputc('\n', out);
    json_decref(schema);
}
