/* SPDX-License-Identifier: Apache-2.0 */
/* The key `api` of the daemon's config: see admin_config.h. */
#include "config/daemon/admin_config.h"

#include "config/yaml/fields.h"
#include "core/base/text.h"

#include <arpa/inet.h>
#include <stdio.h>

#define TIMEOUT_LEAST (100 * MUSTER_MILLISECOND)
#define TIMEOUT_MOST  (3600 * MUSTER_SECOND)

bool muster_admin_address_parse(const char *text, union muster_admin_address *ret_address,
                                bool *ret_has_port)
{
    char host[INET6_ADDRSTRLEN];
    uint64_t port = 0;
    const bool is_v6 = text[0] == '[';
    const size_t length = strcspn(text + is_v6, is_v6 ? "]" : ":");
    const char *rest = text + is_v6 + length;
    if (length >= sizeof host || (is_v6 && *rest++ != ']'))
        return false;
    (void)snprintf(host, sizeof host, "%.*s", (int)length, text + is_v6);
    *ret_has_port = *rest != 0;
    if (*rest && (*rest != ':' || muster_text_parse_u64(muster_text_bytes(rest + 1), &port) != 0 ||
                  port > UINT16_MAX))
        return false;
    memset(ret_address, 0, sizeof *ret_address);
    if (is_v6) {
        ret_address->v6.sin6_family = AF_INET6;
        ret_address->v6.sin6_port = htons((uint16_t)port);
        return inet_pton(AF_INET6, host, &ret_address->v6.sin6_addr) == 1;
    }
    ret_address->v4.sin_family = AF_INET;
    ret_address->v4.sin_port = htons((uint16_t)port);
    return inet_pton(AF_INET, strcmp(host, "localhost") == 0 ? "127.0.0.1" : host,
                     &ret_address->v4.sin_addr) == 1;
}

bool muster_admin_address_is_loopback(const union muster_admin_address *a)
{
    if (a->any.sa_family == AF_INET6)
        return IN6_IS_ADDR_LOOPBACK(&a->v6.sin6_addr);
    return ntohl(a->v4.sin_addr.s_addr) >> IN_CLASSA_NSHIFT == IN_LOOPBACKNET;
}

void muster_admin_address_text(const union muster_admin_address *a,
                               char text[MUSTER_ADMIN_ADDRESS_ROOM])
{
    char host[INET6_ADDRSTRLEN] = "";
    if (a->any.sa_family == AF_INET6) {
        (void)inet_ntop(AF_INET6, &a->v6.sin6_addr, host, sizeof host);
        (void)snprintf(text, MUSTER_ADMIN_ADDRESS_ROOM, "[%s]:%u", host, ntohs(a->v6.sin6_port));
    } else {
        (void)inet_ntop(AF_INET, &a->v4.sin_addr, host, sizeof host);
        (void)snprintf(text, MUSTER_ADMIN_ADDRESS_ROOM, "%s:%u", host, ntohs(a->v4.sin_port));
    }
}

static void load_listen(struct muster_admin_config *c, const struct muster_doc *node,
                        struct muster_diagnostics *d)
{
    char text[MUSTER_ADMIN_ADDRESS_ROOM];
    bool has_port = false;
    if (!node || muster_doc_text(node, text, sizeof text, d) != 0)
        return;
    if (!muster_admin_address_parse(text, &c->listen, &has_port) || !has_port)
        muster_refuse(d, node->mark,
                      "'%s' is no address with a port, such as 127.0.0.1:8008, 0.0.0.0:8008 or "
                      "[::1]:8008",
                      text);
    else if (!muster_admin_address_is_loopback(&c->listen) && !c->token_file[0])
        muster_refuse(d, node->mark,
                      "other machines can reach '%s', so 'api' needs a 'token_file'; or listen on "
                      "127.0.0.1",
                      text);
}

static muster_dur load_timeout(const struct muster_doc *node, muster_dur otherwise,
                               struct muster_diagnostics *d)
{
    muster_dur timeout = otherwise;
    if (node)
        (void)muster_doc_duration(node, TIMEOUT_LEAST, TIMEOUT_MOST, false, &timeout, d);
    return timeout;
}

void muster_admin_config_load(struct muster_admin_config *c, const struct muster_doc *api,
                              struct muster_diagnostics *d)
{
    const struct muster_doc *enabled = muster_field_value(api, "enabled");
    c->is_enabled = true;
    if (enabled)
        (void)muster_doc_boolean(enabled, &c->is_enabled, d);
    load_listen(c, muster_field_value(api, "listen"), d);
    c->request_timeout =
        load_timeout(muster_field_value(api, "request_timeout"), 10 * MUSTER_SECOND, d);
    c->idle_timeout = load_timeout(muster_field_value(api, "idle_timeout"), 90 * MUSTER_SECOND, d);
}
