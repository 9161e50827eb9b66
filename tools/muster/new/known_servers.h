/* SPDX-License-Identifier: Apache-2.0 */
/* The servers that `muster new` can add to a scenario. Each is described by a file, whose keys the
 * manual's page muster-new lists. Ours are the example known-servers. */
#ifndef MUSTER_TOOLS_MUSTER_NEW_KNOWN_SERVERS_H
#define MUSTER_TOOLS_MUSTER_NEW_KNOWN_SERVERS_H

#include "config/document.h"
#include "config/yaml/memory.h"

#define KNOWN_SERVERS_MAX   48
#define KNOWN_VARIABLES_MAX 32 /* of one server */

enum known_login { KNOWN_USER, KNOWN_DATABASE, KNOWN_LOGINS };

struct known_server {
    const char *name; /* of its file, without the directory and the suffix */
    const char *title, *group, *program, *install, *keys;
    uint16_t port;
    bool is_queue, replaces_store, refuses_logins;
    const struct muster_doc *root; /* for the optional keys, all of which have the right form */
};

struct known_servers {
    struct known_server at[KNOWN_SERVERS_MAX]; /* the user's come first */
    uint32_t count;
};

/* Add the server that a file describes, at this position; those after it move up. `like` refers to
 * one that is already there. If the file is wrong, this only adds errors to *d, which refer to the
 * source. The server lives in *m. */
void known_servers_add(struct known_servers *all, uint32_t position,
                       const struct muster_source *source, struct muster_memory *m,
                       struct muster_diagnostics *d);
/* Fill *ret with ours, and with those of some files, whose list ends with null. Returns 0, or an
 * exit code after a message. */
int known_servers_load(struct known_servers *ret, const char *const *paths,
                       struct muster_memory *m);

/* The value of an optional key, or of a key in its mapping unless `inner` is null. Null if it is
 * absent. */
const struct muster_doc *known_value(const struct known_server *s, const char *key,
                                     const char *inner);
/* The same for a text; "" if it is absent. */
const char *known_text(const struct known_server *s, const char *key, const char *inner);
/* The first item of such a list or mapping, or null. */
const struct muster_doc *known_first(const struct known_server *s, const char *key,
                                     const char *inner);
/* Whether such a list has this word. */
bool known_lists(const struct known_server *s, const char *key, const char *inner,
                 const char *word);
/* The key that describes a part of a login. */
const char *known_login_key(enum known_login part);

#endif
