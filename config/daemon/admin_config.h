/* SPDX-License-Identifier: Apache-2.0 */
/* The key `api` of the daemon's config.
 *
 *   api: {listen: "0.0.0.0:8008", token_file: api.token}
 *   api: {enabled: false}
 * Without the key the API listens on the Unix socket `api.sock` in the state folder, and on no
 * port. */
#ifndef MUSTER_CONFIG_DAEMON_ADMIN_CONFIG_H
#define MUSTER_CONFIG_DAEMON_ADMIN_CONFIG_H

#include "config/document.h"

#include <netinet/in.h>

#define MUSTER_ADMIN_PATH_MAX 1023

union muster_admin_address {
    struct sockaddr any; /* sa_family is AF_UNSPEC: there is no address */
    struct sockaddr_in v4;
    struct sockaddr_in6 v6;
};

struct muster_admin_config {
    bool is_enabled;
    char socket[MUSTER_ADMIN_PATH_MAX + 1];     /* empty: the default */
    char token_file[MUSTER_ADMIN_PATH_MAX + 1]; /* empty: none */
    union muster_admin_address listen;
    muster_dur request_timeout; /* to send a request, and again to read its answer */
    muster_dur idle_timeout;    /* of a connection without a request */
};

/* Read all but the two paths, which the caller has put into *c. api: the mapping, or null.
 * Complains of every error. */
void muster_admin_config_load(struct muster_admin_config *c, const struct muster_doc *api,
                              struct muster_diagnostics *d);

/* Parse an address of IPv4, one of IPv6 in brackets, or "localhost", with or without ":PORT". No
 * name is resolved. False: it is none of these. *ret_has_port: the text has a port. */
bool muster_admin_address_parse(const char *text, union muster_admin_address *ret_address,
                                bool *ret_has_port);
bool muster_admin_address_is_loopback(const union muster_admin_address *a);

#define MUSTER_ADMIN_ADDRESS_ROOM 64
/* Write "127.0.0.1:8008" or "[::1]:8008". */
void muster_admin_address_text(const union muster_admin_address *a,
                               char text[MUSTER_ADMIN_ADDRESS_ROOM]);

#endif
