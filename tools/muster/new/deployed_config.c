/* SPDX-License-Identifier: Apache-2.0 */
/* See deployed_config.h. */
#include "tools/muster/new/deployed_config.h"

#include "config/daemon/admin_config.h"
#include "config/node/daemon_fields.h"
#include "config/node/enhanced_fields.h"
#include "config/node/include.h"
#include "config/node/member_names.h"
#include "config/yaml/fields.h"
#include "config/yaml/secrets.h"
#include "core/base/config_fields.h"
#include "sim/document/document_parts.h"
#include "sim/os/external_tool.h"
#include "tools/muster/new/outside_values.h"

#include <stdlib.h>
#include <string.h>

#define USUAL_LEASE (15 * MUSTER_SECOND)
#define TIME_MAX    (3600 * MUSTER_SECOND)
#define PLACEHOLDER "placeholder"

struct variables {
    struct muster_doc *values; /* with which the config is read */
    struct muster_doc *env, *placeholders; /* see struct deployed_config */
    const char *members;                   /* as " a b " */
    const char *settings;                  /* references that find_settings() has found */
    struct muster_memory *m;
};

static bool is_named_like_secret(const char *name, struct muster_memory *m)
{
    const char *line = muster_tool_format(m, "%s: x", name);
    return muster_secret_find(line, line + strlen(line)).begin;
}

/* Whether a key takes only certain words, a number or a duration, and the value is of that kind.
 * No such key has a credential. */
static bool is_setting(const struct muster_field *f, const char *value)
{
    for (const char *const *word = f->words; word && *word; word++)
        if (strcmp(*word, value) == 0)
            return true;
    if (f->type == MUSTER_FIELD_BOOLEAN)
        return muster_new_is_harmless("", value, "");
    const char *unit = value + strspn(value, "+-.0123456789");
    return f->type < MUSTER_FIELD_WORD && unit > value && !unit[strspn(unit, "numshdp%")];
}

/* Remember the variables that are the whole value of such a key. `node` is a value of `f`. */
static void find_settings(struct variables *v, const struct muster_doc *node,
                          const struct muster_field *f)
{
    const char *text = node->text ? node->text : "";
    if (strncmp(text, "${", 2) == 0 && strcmp(text + strcspn(text, "}"), "}") == 0) {
        const char *value = getenv(muster_memory_copy(v->m, text + 2, strlen(text) - 3));
        if (value && is_setting(f, value))
            v->settings = muster_tool_format(v->m, "%s%s", v->settings, text);
    }
    for (const struct muster_doc *child = node->first; child; child = child->next) {
        if (f->form != MUSTER_FIELD_ONE)
            find_settings(v, child, f);
        for (const struct muster_field *row = f->fields; child->key && row && row->key; row++)
            if (strcmp(row->key, child->key) == 0)
                find_settings(v, child, row);
    }
}

/* section: the top-level key under which the variable stands; key: that of its scalar, or null. */
static bool needs_placeholder(const struct variables *v, const char *name, const char *value,
                              const char *section, const char *key)
{
    if (strstr(v->settings, muster_tool_format(v->m, "${%s}", name)))
        return false;
    if (strcmp(section, "store") == 0 || strcmp(section, "redis") == 0)
        return true; /* the simulated Redis takes its place */
    if (!value[0])   /* any password will do, but an empty one may be refused */
        return is_named_like_secret(name, v->m) || (key && is_named_like_secret(key, v->m));
    return strcmp(section, "node") != 0 && strcmp(section, "members") != 0 &&
           !muster_new_is_harmless(name, value, v->members) &&
           !(key && !value[strspn(value, "0123456789")] &&
             muster_new_is_harmless(key, value, v->members));
}

static void add_variable(struct variables *v, const char *name, const char *section,
                         const char *key)
{
    const char *value = strcmp(section, "node") == 0 ? "$(MUSTER_MACHINE)" : getenv(name);
    const char *written = value = value ? value : "";
    if (needs_placeholder(v, name, value, section, key)) {
        value = muster_new_placeholder(value, PLACEHOLDER, v->m);
        written = muster_tool_format(v->m, "${%s}", name);
        muster_doc_append(v->placeholders, name, muster_doc_scalar(value, true, v->m), v->m);
    } else {
        for (const char *at = strchr(value, 0); at-- > value;)
            if (strncmp(at, "${", 2) == 0)
                written = muster_tool_format(v->m, "%.*s$%s", (int)(at - value), written,
                                             written + (at - value));
    }
    if (strcmp(section, "members") == 0)
        v->members = muster_tool_format(v->m, "%s%s ", v->members, value);
    muster_doc_append(v->values, name, muster_doc_scalar(value, true, v->m), v->m);
    muster_doc_append(v->env, name, muster_doc_scalar(written, true, v->m), v->m);
}

static void add_variables(struct variables *v, const struct muster_doc *node, const char *section)
{
    for (const char *at = node->text; at && (at = strstr(at, "${")); at += strlen("${")) {
        const char *start = at + strlen("${");
        const char *name = muster_memory_copy(v->m, start, strcspn(start, ":}"));
        const bool has_default = start[strlen(name)] != '}';
        const bool is_escaped = at > node->text && at[-1] == '$';
        if (!is_escaped && (!has_default || strcmp(section, "node") == 0) &&
            !muster_doc_get(v->env, name))
            add_variable(v, name, section, node->key);
    }
    if (node->text && strcmp(section, "members") == 0)
        v->members = muster_tool_format(v->m, "%s%s ", v->members, node->text);
    for (const struct muster_doc *child = node->first; child; child = child->next)
        add_variables(v, child, section);
}

/* A variable that several sections use gets the value that the first of these needs. */
static struct variables find_variables(const struct muster_doc *raw, struct muster_memory *m)
{
    static const char *const first[] = {"node", "members", "store", "redis", NULL};
    static const struct muster_field *const tables[] = {
        muster_config_fields,  muster_duty_fields,   muster_enhanced_fields,
        muster_attempt_fields, muster_daemon_fields, NULL};
    struct variables v = {.values = muster_doc_collection(MUSTER_NODE_MAPPING, m),
                          .env = muster_doc_collection(MUSTER_NODE_MAPPING, m),
                          .placeholders = muster_doc_collection(MUSTER_NODE_MAPPING, m),
                          .members = " ",
                          .settings = "",
                          .m = m};
    for (const struct muster_field *const *table = tables; *table; table++)
        find_settings(&v, raw, &(struct muster_field){.type = MUSTER_FIELD_MAPPING,
                                                      .fields = *table});
    for (const char *const *key = first; *key; key++)
        if (muster_doc_get(raw, *key))
            add_variables(&v, muster_doc_get(raw, *key), *key);
    for (const struct muster_doc *section = raw->first; section; section = section->next)
        add_variables(&v, section, section->key);
    return v;
}

/* Any other value is the daemon's to refuse. */
static muster_dur time_of(const struct muster_doc *node, muster_dur usual)
{
    static struct muster_diagnostics unheard;
    if (node && node->text)
        (void)muster_doc_duration(node, 0, TIME_MAX, false, &usual, &unheard);
    return usual;
}

static const struct muster_doc *overrides_of(const struct muster_doc *root, const char *path,
                                             struct muster_memory *m)
{
    const struct muster_doc *bootstrap = muster_field_value(root, "bootstrap");
    const struct muster_doc *listen = muster_field_value(muster_doc_get(root, "api"), "listen");
    const struct muster_doc *type = muster_field_value(muster_doc_get(root, "coordinator"), "type");
    const char *port = listen && listen->text ? strrchr(listen->text, ':') : NULL;
    struct muster_doc *keys = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    union muster_admin_address address;
    bool has_port;
    muster_doc_append(keys, "include", muster_doc_scalar(path, true, m), m);
    if (!bootstrap || !bootstrap->text || strcmp(bootstrap->text, "false") == 0)
        muster_doc_append_text(keys, "bootstrap", "all", m); /* each run founds its cluster */
    if (type && type->text && strcmp(type->text, "local") == 0)
        muster_doc_append_text(keys, "store", "~", m);
    if (port && muster_admin_address_parse(listen->text, &address, &has_port) &&
        !muster_admin_address_is_loopback(&address)) { /* machines have other addresses here */
        const struct muster_doc *any =
            muster_doc_scalar(muster_tool_format(m, "0.0.0.0%s", port), true, m);
        muster_doc_append(keys, "api", muster_doc_with(NULL, "listen", any, m), m);
    }
    return keys;
}

static bool read_members(struct deployed_config *ret, const struct muster_doc *root,
                         struct muster_memory *m, struct muster_diagnostics *d)
{
    const char *names[MUSTER_MEMBERS_MAX];
    uint32_t count;
    const struct muster_doc *members = muster_field_value(root, "members");
    if (!members)
        muster_refuse(d, root->mark, "this is no daemon's config: it has no 'members'");
    if (!members || muster_member_names_load(members, names, &count, d) != 0)
        return false;
    ret->members = muster_doc_copy(members, NULL, 0, m);
    return true;
}

bool deployed_config_read(struct deployed_config *ret, const char *path, struct muster_memory *m)
{
    struct muster_sources sources = {0};
    struct muster_diagnostics *d = muster_memory_take(m, sizeof *d);
    struct muster_reading r = {&sources, .memory = m, .d = d, .raw = true,
                               .what = "a mapping such as node: n1"};
    const struct muster_doc *root = muster_read_file(&r, path);
    *ret = (struct deployed_config){0};
    if (root && d->errors == 0) {
        const struct variables v = find_variables(root, m);
        ret->env = v.env;
        ret->placeholders = v.placeholders;
        r = (struct muster_reading){&sources, v.values, m, d, .what = r.what};
        *d = (struct muster_diagnostics){0};
        root = muster_read_file(&r, path);
    }
    const bool is_valid = root && d->errors == 0 && read_members(ret, root, m, d);
    if (is_valid) {
        const struct muster_doc *policy = muster_field_value(root, "policy");
        ret->overrides = overrides_of(root, path, m);
        ret->has_program = muster_field_value(root, "while_leading");
        ret->lease = time_of(muster_field_value(root, "lease_ttl"), USUAL_LEASE);
        for (const struct muster_doc *one = policy ? policy->first : NULL; one; one = one->next)
            ret->policy_time += time_of(one, 0);
    } else {
        muster_diagnostics_print(d, stderr);
    }
    muster_sources_free(&sources);
    return is_valid;
}
