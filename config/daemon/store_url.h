/* SPDX-License-Identifier: Apache-2.0 */
/* Parses Redis addresses and URLs (RFC 3986, and IANA's registration of the redis scheme).
 *
 *   redis[s]://[USER:PASSWORD@][HOST][:PORT][/DATABASE][?db=DATABASE&password=PASSWORD]
 *   unix://[USER:PASSWORD@]/PATH[?db=DATABASE&password=PASSWORD]
 */
#ifndef MUSTER_CONFIG_DAEMON_STORE_URL_H
#define MUSTER_CONFIG_DAEMON_STORE_URL_H

#include "config/daemon/port_configs.h"

#define MUSTER_STORE_PORT 6379

/* Parse "redis-1", "redis-1:6379", "::1" or "[::1]:6379". port: the default. The host may be empty.
 * False if the text is malformed. */
bool muster_store_address_parse(struct muster_store_place *place, const char *address,
                                uint16_t port);

/* Fill a zeroed config from a URL. Returns null, or a constant error text. It never quotes the URL,
 * because any part of a malformed one may be a password. */
const char *muster_store_url_parse(struct muster_live_store_config *s, const char *url);

#endif
