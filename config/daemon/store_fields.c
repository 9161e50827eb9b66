/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the key `store` of musterd's config file. */
#include "config/daemon/store_fields.h"

#include "config/daemon/config_path.h"
#include "config/daemon/store_url.h"
#include "config/node/daemon_fields.h"
#include "config/yaml/fields.h"

#include <stdio.h>
#include <string.h>

#define SENTINEL_PORT 26379

/* A URL in the place of a host would never connect, and the log would show its password. */
static int load_host(const struct muster_doc *node, char host[MUSTER_STORE_TEXT_MAX + 1],
                     struct muster_diagnostics *d)
{
    if (!node->unresolved && node->text && strpbrk(node->text, "@/="))
        return muster_refuse(d, node->mark,
                             "expected a host name or an IP address, not a URL or a path; "
                             "use 'url' or 'path' for those");
    return muster_doc_text(node, host, MUSTER_STORE_TEXT_MAX + 1, d);
}

static void load_address(struct muster_store_place *place, const struct muster_doc *node,
                         uint16_t port, struct muster_diagnostics *d)
{
    char text[MUSTER_STORE_TEXT_MAX + 1] = "";
    if (load_host(node, text, d) != 0)
        return;
    if (!muster_store_address_parse(place, text, port) || !place->host[0])
        muster_refuse(d, node->mark, "'%.60s' is no address, such as redis-1:%u", node->text,
                      (unsigned)port);
}

static uint32_t load_addresses(struct muster_store_place place[MUSTER_STORE_PLACES_MAX],
                               const struct muster_doc *list, uint16_t port,
                               struct muster_diagnostics *d)
{
    uint32_t count = 0;
    if (muster_doc_expect(list, MUSTER_NODE_SEQUENCE, "a list such as [redis-1, redis-2]", d) != 0)
        return 0;
    for (const struct muster_doc *one = list->first; one; one = one->next) {
        if (count == MUSTER_STORE_PLACES_MAX) {
            muster_refuse(d, one->mark, "more than %d addresses", MUSTER_STORE_PLACES_MAX);
            return count;
        }
        load_address(&place[count++], one, port, d);
    }
    if (count == 0)
        muster_refuse(d, list->mark, "a list of addresses needs one");
    return count;
}

/* The value of a key. An empty text, as from an unset variable, counts as missing. */
static const struct muster_doc *given(const struct muster_doc *mapping, const char *key)
{
    const struct muster_doc *node = muster_field_value(mapping, key);
    return node && (!node->text || node->text[0]) ? node : NULL;
}

static void load_file(const struct muster_doc *mapping, const char *key, const char *folder,
                      char path[MUSTER_STORE_FILE_MAX + 1], struct muster_diagnostics *d)
{
    muster_live_path_load(given(mapping, key), folder, path, MUSTER_STORE_FILE_MAX + 1, d);
}

struct login {
    char *user, *password, *password_file;
};

static void load_login(struct login to, const struct muster_doc *mapping, const char *folder,
                       struct muster_diagnostics *d)
{
    const struct muster_doc *user = given(mapping, "user"), *password = given(mapping, "password");
    const struct muster_doc *file = given(mapping, "password_file");
    const struct muster_doc *written = muster_doc_get(mapping, "password");
    if (written && muster_doc_is_null(written) && !file && !to.password[0])
        muster_complain(d, MUSTER_SEVERITY_WARNING, written->key_mark,
                        "the password is empty, so none is sent; quote one that begins with #");
    if (user)
        muster_doc_text(user, to.user, MUSTER_STORE_TEXT_MAX + 1, d);
    if (password)
        muster_doc_text(password, to.password, MUSTER_STORE_PASSWORD_MAX + 1, d);
    load_file(mapping, "password_file", folder, to.password_file, d);
    if (password && file)
        muster_refuse(d, file->key_mark, "there is a 'password' and a 'password_file'; keep one");
    if (user && !to.password[0] && !file)
        muster_refuse(d, mapping->mark, "there is a 'user' and no 'password'");
    else if (to.user[0] && !to.password[0] && !file && strcmp(to.user, "default") != 0)
        muster_refuse(d, mapping->mark,
                      "'url' has a user and no password; a password follows a colon, as in "
                      "redis://:PASSWORD@host");
}

/* Read the key `tls` of a mapping. Without that key *tls stays as it is. */
static void load_tls(struct muster_store_tls_config *tls, const struct muster_doc *mapping,
                     const char *folder, struct muster_diagnostics *d)
{
    const struct muster_doc *node = muster_doc_get(mapping, "tls");
    if (!node)
        return;
    *tls = (struct muster_store_tls_config){.on = true};
    if (muster_doc_is_null(node)) {
        muster_refuse(d, node->key_mark, "'tls' has no value; write true or false, or its files");
        return;
    }
    if (node->kind == MUSTER_NODE_SCALAR) {
        muster_doc_boolean(node, &tls->on, d);
        return;
    }
    if (!muster_field_part(muster_redis_fields, mapping, "tls", d))
        return;
    load_file(node, "ca_file", folder, tls->ca_file, d);
    load_file(node, "cert_file", folder, tls->cert_file, d);
    load_file(node, "key_file", folder, tls->key_file, d);
    if (given(node, "server_name"))
        muster_doc_text(given(node, "server_name"), tls->server_name, sizeof tls->server_name, d);
    if (!given(node, "cert_file") != !given(node, "key_file"))
        muster_refuse(d, node->mark, "a client certificate needs both 'cert_file' and 'key_file'");
}

static void load_sentinel(struct muster_live_sentinel_config *s, const struct muster_doc *node,
                          const char *folder, struct muster_diagnostics *d)
{
    const struct muster_doc *master = muster_field_value(node, "master"),
                            *addresses = muster_field_value(node, "addresses");
    if (master)
        muster_doc_text(master, s->master, sizeof s->master, d);
    if (addresses)
        s->places = load_addresses(s->place, addresses, SENTINEL_PORT, d);
    if (!master || !addresses)
        muster_refuse(d, node->mark,
                      "'sentinel' needs 'master', the name of the primary there, and 'addresses'");
    load_login((struct login){s->user, s->password, s->password_file}, node, folder, d);
    load_tls(&s->tls, node, folder, d);
}

/* Other keys may add to a URL, but not override it. */
static void load_url(struct muster_live_store_config *s, const struct muster_doc *store,
                     const struct muster_doc *url, struct muster_diagnostics *d)
{
    if (url->unresolved || muster_doc_expect(url, MUSTER_NODE_SCALAR, "a URL", d) != 0)
        return;
    const char *error = muster_store_url_parse(s, url->text);
    if (error) {
        muster_refuse(d, url->mark, "'url' %s", error);
        memset(s, 0, sizeof *s);
        return;
    }
    if (strchr(url->text + strcspn(url->text, "?"), '+'))
        muster_complain(d, MUSTER_SEVERITY_WARNING, url->mark,
                        "a + in the query of 'url' is a plus sign here, but a space to other "
                        "clients; write %%2B or %%20");
    const struct {
        const char *key;
        bool is_in_url;
    } parts[] = {{"port", true},
                 {"user", s->user[0]},
                 {"password", s->password[0]},
                 {"password_file", s->password[0]},
                 {"database", true}};
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        const struct muster_doc *other = given(store, parts[i].key);
        if (other && parts[i].is_in_url)
            muster_refuse(d, other->key_mark, "'%s' conflicts with 'url'; set it in one place",
                          parts[i].key);
    }
}

void muster_store_fields_load(struct muster_live_store_config *s, const struct muster_doc *store,
                              const char *folder, struct muster_diagnostics *d)
{
    const struct muster_doc *host = muster_field_value(store, "host"),
                            *port = muster_field_value(store, "port"),
                            *url = muster_field_value(store, "url"),
                            *addresses = muster_field_value(store, "addresses"),
                            *sentinel = muster_field_value(store, "sentinel"),
                            *database = muster_field_value(store, "database");
    uint64_t number = MUSTER_STORE_PORT, selected = 0;
    if (host)
        load_host(host, s->place[0].host, d);
    if (port)
        muster_doc_integer(port, 1, UINT16_MAX, &number, d);
    s->places = 1;
    s->place[0].port = (uint16_t)number;
    if (addresses)
        s->places = load_addresses(s->place, addresses, MUSTER_STORE_PORT, d);
    muster_live_path_load(muster_field_value(store, "path"), folder, s->path, sizeof s->path, d);
    if (strstr(s->path, "://"))
        muster_refuse(d, store->mark, "'path' is the path of a Unix socket, not a URL");
    if (url)
        load_url(s, store, url, d);
    const bool needs_tls = s->tls.on;
    load_tls(&s->tls, store, folder, d);
    if (needs_tls && !s->tls.on)
        muster_refuse(d, store->mark, "a rediss:// URL needs TLS; remove 'tls'");
    if (s->tls.on && s->path[0])
        muster_refuse(d, store->mark, "Redis has no TLS on a Unix socket; remove 'tls' or 'path'");
    if (muster_field_part(muster_redis_fields, store, "sentinel", d)) {
        s->sentinel.tls = s->tls;
        load_sentinel(&s->sentinel, sentinel, folder, d);
    }
    if (!!url + !!host + !!muster_field_value(store, "path") + !!addresses + !!sentinel != 1)
        muster_refuse(
            d, store->mark,
            "the store has either a 'url', a 'host', 'addresses', a 'sentinel' or a socket 'path'");
    else if (port && (addresses || sentinel))
        muster_refuse(d, port->mark,
                      "'port' belongs to a 'host'; an address has its own, as in a:%llu",
                      (unsigned long long)number);
    load_login((struct login){s->user, s->password, s->password_file}, store, folder, d);
    if (database && muster_doc_integer(database, 0, UINT16_MAX, &selected, d) == 0)
        s->database = (uint32_t)selected;
}

void muster_store_fields_load_legacy(struct muster_live_store_config *s,
                                     const struct muster_doc *redis, struct muster_diagnostics *d)
{
    static const char *const keys[] = {"host", "port", "password", "db", "url", NULL};
    const struct muster_doc *host = given(redis, "host"), *port = given(redis, "port"),
                            *password = given(redis, "password"), *db = given(redis, "db"),
                            *url = given(redis, "url");
    uint64_t number = MUSTER_STORE_PORT, selected = 0;
    char meant[MUSTER_STORE_TEXT_MAX + 32];
    muster_doc_keys(redis, keys, d);
    if (!host) {
        muster_refuse(d, redis->mark, "'redis' has no 'host'; write store: {host: 127.0.0.1}");
        return;
    }
    load_host(host, s->place[0].host, d);
    if (port)
        muster_doc_integer(port, 1, UINT16_MAX, &number, d);
    if (password)
        muster_doc_text(password, s->password, sizeof s->password, d);
    if (db)
        muster_doc_integer(db, 0, UINT16_MAX, &selected, d);
    s->places = 1;
    s->place[0].port = (uint16_t)number;
    s->database = (uint32_t)selected;
    /* A url may ask for TLS or for another server. To pass over that would be a surprise. */
    (void)snprintf(meant, sizeof meant, "redis://%s:%u/%u", s->place[0].host,
                   (unsigned)s->place[0].port, (unsigned)s->database);
    if (url && (!url->text || strcmp(url->text, meant) != 0))
        muster_refuse(d, url->key_mark,
                      "'url' is not read, and is not %.100s as the other keys say; remove it, or "
                      "write 'store'",
                      meant);
}
