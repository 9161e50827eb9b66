/* SPDX-License-Identifier: Apache-2.0 */
/* Converts a project, as Compose has normalized it, to a scenario. Converting a key removes it from
 * a copy of its service, so whatever remains can be reported. Strings live in c->memory. */
#ifndef MUSTER_TOOLS_COMPOSE_H
#define MUSTER_TOOLS_COMPOSE_H

#include "config/yaml/document_edit.h"
#include "sim/os/external_tool.h"
#include "tools/muster/new/new_client.h"

#include <jansson.h>
#include <stdlib.h>
#include <string.h>

struct compose {
    /* Set by the caller: */
    json_t *project;
    const char *file, *path; /* of the Compose file and of the scenario */
    const char *source;      /* the text of the Compose files; "" if only the JSON is known */
    struct muster_new_client client;
    FILE *warnings;
    struct muster_memory memory;
    /* Zeroed by the caller: */
    json_t *services, *host_names;
    FILE *out;
    struct compose_secret {
        struct compose_secret *next;
        const char *name, *value;
        const char *whole; /* the variable of whose value this is only a part; may be null */
        int rank;          /* of its name, if several variables have this value */
        const char *file; /* a mounted one that has the value, too; may be null */
        bool is_used;
        bool is_distinctive; /* it counts even within a word */
    } *secrets;
    struct compose_text_list {
        const struct compose_text_list *next;
        const char *text;
    } const *substituted, /* values that Compose may have put into its strings */
        *copied;          /* notes on variables whose values stay */
    struct muster_doc *targets; /* the nodes that faults may hit */
    bool has_one_shots;
    struct muster_doc *loads, *checks; /* the items of `workload.commands` and `finally` */
};

struct compose_service {
    struct compose *c;
    const char *name;
    json_t *keys, *rest; /* all, and those that are not converted yet */
    struct muster_doc *group;
};

#define TEXT(c, ...) muster_tool_format(&(c)->memory, __VA_ARGS__)

/* "" unless it is a string. */
static inline const char *compose_string(const json_t *object, const char *key)
{
    const char *text = json_string_value(json_object_get(object, key));
    return text ? text : "";
}

static inline json_t *compose_take(struct compose_service *s, const char *key)
{
    json_object_del(s->rest, key);
    return json_object_get(s->keys, key);
}

/* ---- compose_scenario.c ---- */

/* The scenario's text, which the caller frees. */
char *compose_convert(struct compose *c);
/* Write a comment above the service's group, and print it as a note or a warning. */
void compose_comment(struct compose_service *s, const char *text);
void compose_warn(struct compose_service *s, const char *text);
struct muster_doc *compose_scalar(struct compose *c, const char *text);
/* Append to a collection, unless the value is null or empty. Key null: to a list. */
void compose_put(struct compose *c, struct muster_doc *to, const char *key, const char *text);
void compose_put_all(struct compose *c, struct muster_doc *to, const char *key,
                     const struct muster_doc *collection);
/* Whether `word` is in a list of the form " a b ". */
bool compose_is_one_of(struct compose *c, const char *word, const char *list);

/* ---- compose_service.c, compose_mounts.c ---- */

const char *compose_group_name(struct compose *c, const char *service);
json_int_t compose_replicas(const json_t *service);
long compose_milliseconds(const char *at); /* of a duration such as "1m30s"; at least 1 */
void compose_service_convert(struct compose_service *s);
void compose_mounts_convert(struct compose_service *s);
/* The `mode` of a tmpfs, config or secret as a scenario spells it; null if it has none. */
const char *compose_mode(struct compose *c, const json_t *keys);

/* ---- compose_tmpfs.c ---- */

/* Add to `mounts` an item of `volumes` with the type tmpfs; and the keys `tmpfs` and `shm_size`. */
void compose_tmpfs_volume(struct compose_service *s, const json_t *volume,
                          struct muster_doc *mounts);
void compose_tmpfs_keys(struct compose_service *s, struct muster_doc *mounts);

/* ---- compose_tests.c ---- */

/* If the service runs tests or generates load, make its group idle, add it to c->checks or
 * c->loads, and return true. */
bool compose_test_convert(struct compose_service *s);

/* ---- compose_client.c ---- */

/* Write the group that runs c->client, after all services. Returns its name. */
const char *compose_client_write(struct compose *c);

/* ---- compose_host_files.c ---- */

/* Whether a file or tree of the host is small enough to be copied for each run. */
bool compose_is_small(struct compose *c, const char *real);
/* Whether a tree has files of several users, as far as its upper levels show. */
bool compose_has_mixed_owners(struct compose *c, const char *real);
/* Set `file` in the secrets that occur there. Of a large tree, only the upper levels are read. */
void compose_search_secrets(struct compose *c, const char *real);

/* ---- compose_secrets.c ---- */

/* Remember as a secret what is not harmless in a variable of the shell or of .env, which the
 * project may not use at all. */
void compose_consider_outside(struct compose *c, const char *name, const char *value);
/* The same for an item of a service's `environment`, unless the Compose file accounts for it. If
 * only the JSON is known, for what looks like a secret. Call it after all of those. */
void compose_consider(struct compose *c, const char *name, const char *value);
/* Null if `name`, of an item of `environment`, may be written. Otherwise the variable whose secret
 * value went into it. value: of the item; null if it has none. */
const char *compose_secret_in_name(struct compose *c, const char *name, const char *value);
/* Add to c->copied the secrets that are in the scenario's text after all, as in an image's name. */
void compose_check_written(struct compose *c, const char *text);
/* Remember a part of the value of the variable `whole` as a secret. Returns its reference. */
const char *compose_part_reference(struct compose *c, const char *whole, const char *suffix,
                                   const char *value);
/* Whether a secret value is in a string. A short one counts only as a whole word. */
bool compose_occurs(const char *text, const char *value);
/* A reference to the secret variable `name`. */
const char *compose_reference(struct compose *c, const char *name);
/* Compose writes "$$" for "$". Null gives "". */
const char *compose_unescape(struct compose *c, const char *text);
/* A string of the JSON as a scenario must spell it, with references in place of secrets. */
const char *compose_text(struct compose *c, const char *text);
/* The same of a string that is already unescaped. */
const char *compose_plain_text(struct compose *c, const char *text);
/* Join a scenario's text with what follows it, so that a final "$" escapes no reference. */
const char *compose_join(struct compose *c, const char *text, const char *next);
/* Call compose_consider_outside() for each variable in the text of a .env file. */
void compose_consider_env_file(struct compose *c, const char *text);

/* ---- compose_words.c ---- */

/* As compose_text(), for an item of a command, in which Compose may have unquoted or split a
 * secret. */
const char *compose_word(struct compose *c, const json_t *words, size_t index);

#endif
