/* SPDX-License-Identifier: Apache-2.0 */
/* The settings of the daemon's ports (live/os/ports.h). They are plain data, so that `muster lint`
 * can load a config without the daemon's libraries. */
#ifndef MUSTER_CONFIG_DAEMON_PORT_CONFIGS_H
#define MUSTER_CONFIG_DAEMON_PORT_CONFIGS_H

#include "config/node/health_options.h"
#include "core/types.h"

#include <string.h>

enum muster_live_level {
    MUSTER_LIVE_DEBUG,
    MUSTER_LIVE_INFO,
    MUSTER_LIVE_WARNING,
    MUSTER_LIVE_ERROR,
};

/* ---- Redis ---- */

#define MUSTER_STORE_TEXT_MAX   255
#define MUSTER_STORE_FILE_MAX   1023 /* bytes of the path of a file */
#define MUSTER_STORE_PLACES_MAX 8
#define MUSTER_STORE_PASSWORD_MAX 8192 /* managed services issue tokens of several KiB */

struct muster_store_place {
    char host[MUSTER_STORE_TEXT_MAX + 1]; /* name or address */
    uint16_t port;
};

/* Files in PEM. An empty text is not used. */
struct muster_store_tls_config {
    bool on;
    char ca_file[MUSTER_STORE_FILE_MAX + 1];   /* empty: the CAs of the system */
    char cert_file[MUSTER_STORE_FILE_MAX + 1]; /* this member's certificate, then its chain */
    char key_file[MUSTER_STORE_FILE_MAX + 1];
    char server_name[MUSTER_STORE_TEXT_MAX + 1]; /* empty: the host that is connected to */
};

struct muster_live_sentinel_config {
    char master[MUSTER_STORE_TEXT_MAX + 1]; /* the primary's name there; empty: no Sentinels */
    struct muster_store_place place[MUSTER_STORE_PLACES_MAX];
    uint32_t places;
    char user[MUSTER_STORE_TEXT_MAX + 1]; /* login of the Sentinels, as below */
    char password[MUSTER_STORE_PASSWORD_MAX + 1];
    char password_file[MUSTER_STORE_FILE_MAX + 1];
    struct muster_store_tls_config tls;
};

/* Where Redis is: one of `places` is the primary, or it listens on the Unix socket `path`, or
 * Sentinels know its address. Exactly one of the three is set. */
struct muster_live_store_config {
    struct muster_store_place place[MUSTER_STORE_PLACES_MAX];
    uint32_t places;                      /* number of entries in `place` */
    char path[MUSTER_STORE_TEXT_MAX + 1]; /* empty: not used */
    struct muster_live_sentinel_config sentinel;
    char user[MUSTER_STORE_TEXT_MAX + 1];          /* empty: AUTH with the password alone */
    char password[MUSTER_STORE_PASSWORD_MAX + 1];  /* empty: no AUTH */
    char password_file[MUSTER_STORE_FILE_MAX + 1]; /* has the password; empty: not used */
    struct muster_store_tls_config tls;
    uint32_t database; /* SELECT, when not 0 */
};

/* ---- commands ---- */

#define MUSTER_LIVE_ACTIONS_MAX   16 /* as MUSTER_ACTIONS_MAX */
#define MUSTER_LIVE_ARGUMENTS_MAX 32

struct muster_live_command {
    char name[32]; /* the action's; "default": for every other action */
    /* Ends with null; owned by the caller. Empty: the application carries out this action. */
    char *argument[MUSTER_LIVE_ARGUMENTS_MAX + 1];
};

struct muster_live_executor_config {
    struct muster_live_command command[MUSTER_LIVE_ACTIONS_MAX];
    uint32_t count;
    const char *node, *cluster; /* owned by the caller */
    muster_dur stop_time;
    const char *guard; /* the path of muster-guard; null: beside the running executable */
};

/* Whether any action is a command. */
static inline bool muster_live_has_commands(const struct muster_live_executor_config *config)
{
    for (uint32_t i = 0; i < config->count; i++)
        if (config->command[i].argument[0])
            return true;
    return false;
}

/* Whether an action has an entry of its own. */
static inline bool muster_live_names_action(const struct muster_live_executor_config *config,
                                            const char *action)
{
    for (uint32_t i = 0; i < config->count; i++)
        if (strcmp(config->command[i].name, action) == 0)
            return true;
    return false;
}

/* The caller owns all strings. */
struct muster_live_duty_config {
    char *const *program;   /* `while_leading`, ends with null; null: there is none */
    char *const *on_change; /* likewise */
    const char *node, *cluster;
    const char *state; /* the folder for the guards' lock */
    muster_dur stop_timeout;
    bool has_terminal; /* the program gets the member's standard input and output (muster-lead) */
};

#endif
