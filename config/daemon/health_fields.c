/* SPDX-License-Identifier: Apache-2.0 */
/* The keys under `health`: see health_fields.h. */
#include "config/daemon/health_fields.h"

#include "config/daemon/config_path.h"
#include "config/daemon/duty_commands.h"
#include "config/node/daemon_fields.h"
#include "config/node/duty_config.h"

#include <stdio.h>
#include <string.h>

#define ADDRESS_MAX 263 /* a DNS name and a port */

/* In the order of enum muster_health_source. */
static const char *const sources[] = {"file", "url", "tcp", "command", NULL};
static const char *const file_keys[] = {"max_age", NULL};
static const char *const probe_keys[] = {"interval", "timeout", "failure_threshold", NULL};

static bool is_port(const char *at, const char *end)
{
    uint64_t port = 0;
    const struct muster_bytes digits = {(const uint8_t *)at, (size_t)(end - at)};
    return muster_text_parse_u64(digits, &port) == 0 && port >= 1 && port <= UINT16_MAX;
}

/* True for HOST:PORT and [IPV6]:PORT. */
static bool is_address(const char *at, const char *end, bool needs_port)
{
    const char *bracket = at[0] == '[' ? memchr(at, ']', (size_t)(end - at)) : NULL;
    const char *rest = bracket ? bracket + 1 : at + strcspn(at, ":/?#@[] ");
    return rest > at && (rest == end ? !needs_port : rest[0] == ':' && is_port(rest + 1, end));
}

static void load_url(struct muster_live_config *c, const struct muster_doc *node,
                     struct muster_diagnostics *d)
{
    char *url = c->health_options.url;
    if (muster_doc_text(node, url, sizeof c->health_options.url, d) != 0)
        return;
    const int scheme = strncmp(url, "http://", 7) == 0 ? 7 : strncmp(url, "https://", 8) ? 0 : 8;
    const char *host = url + scheme, *end = host + strcspn(host, "/?#");
    const char *login_end = memchr(host, '@', (size_t)(end - host));
    host = login_end ? login_end + 1 : host;
    if (scheme == 0 || strpbrk(url, " \t\r\n") || !is_address(host, end, false))
        muster_refuse(d, node->mark,
                      "'url' needs an HTTP or HTTPS URL, such as http://127.0.0.1:8080/health");
    /* The login and the query may be secret. */
    (void)snprintf(c->health, sizeof c->health, "%.*s%.*s", scheme, url, (int)strcspn(host, "?#"),
                   host);
}

static void load_tcp(struct muster_live_config *c, const struct muster_doc *node,
                     struct muster_diagnostics *d)
{
    char text[ADDRESS_MAX + 1];
    if (muster_doc_text(node, text, sizeof text, d) != 0)
        return;
    const char *end = text + strlen(text), *host = is_port(text, end) ? "localhost:" : "";
    if (!host[0] && !is_address(text, end, true))
        muster_refuse(d, node->mark, "'tcp' needs a port or HOST:PORT, such as 127.0.0.1:5432");
    (void)snprintf(c->health, sizeof c->health, "%s%s", host, text);
    (void)snprintf(c->health_options.url, sizeof c->health_options.url, "http://%s%s", host, text);
}

static void load_max_age(struct muster_live_health_config *o, const struct muster_doc *node,
                         struct muster_diagnostics *d)
{
    if (node && node->text && strcmp(node->text, "none") == 0)
        o->max_age = 0;
    else if (node)
        (void)muster_doc_duration(node, 1, MUSTER_INTEGER_MAX, false, &o->max_age, d);
}

/* The value of the one source; null after an error. */
static const struct muster_doc *choose_source(struct muster_live_health_config *o,
                                              const struct muster_doc *health,
                                              struct muster_diagnostics *d)
{
    const struct muster_doc *source = NULL;
    uint32_t count = 0;
    for (uint32_t i = 0; sources[i]; i++) {
        if (!muster_field_value(health, sources[i]))
            continue;
        source = muster_field_value(health, sources[i]);
        o->source = (enum muster_health_source)i;
        count++;
    }
    if (count == 1)
        return source;
    muster_refuse(d, health->mark,
                  "'health' needs exactly one of 'file', 'url', 'tcp' and 'command'");
    return NULL;
}

void muster_health_fields_load(struct muster_live_config *c, const struct muster_doc *health,
                               const char *folder, struct muster_diagnostics *d)
{
    struct muster_live_health_config *o = &c->health_options;
    muster_fields_default(muster_health_source_fields, o);
    muster_fields_load(muster_health_source_fields, health, o, d);
    o->policy = c->core.policy;
    o->follows_program = c->core.health_failover == MUSTER_FAILOVER_PROGRAM;
    const struct muster_doc *source = choose_source(o, health, d);
    if (!source)
        return;
    const bool is_file = o->source == MUSTER_HEALTH_FROM_FILE;
    for (const char *const *key = is_file ? probe_keys : file_keys; *key; key++)
        if (muster_field_value(health, *key))
            muster_refuse(d, muster_field_value(health, *key)->key_mark,
                          "'%s' does not apply to '%s'; remove it", *key, source->key);
    if (is_file) {
        muster_live_path_load(source, folder, c->health, sizeof c->health, d);
        load_max_age(o, muster_field_value(health, "max_age"), d);
    } else if (o->source == MUSTER_HEALTH_FROM_URL) {
        load_url(c, source, d);
    } else if (o->source == MUSTER_HEALTH_FROM_TCP) {
        load_tcp(c, source, d);
    } else if (muster_config_has_command(health, "command", d)) {
        o->command = muster_live_duty_command(source, folder, c->memory);
        (void)snprintf(c->health, sizeof c->health, "%s", o->command[0]);
    }
}
