/* SPDX-License-Identifier: Apache-2.0 */
/* A node's environment, and references to it in commands, `env` and templates.
 *
 *   $(NAME)          the value of an upper-case variable
 *   $(NAME:FORMAT)   FORMAT for each word of the value, with the word for `%`, joined by commas
 *   $$(NAME)         the text "$(NAME)"
 *
 * Any other text stays as it is, also a reference to a variable that is not set, so that the
 * $(command) of a shell keeps working. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_CONFIG_COMMAND_VARIABLES_H
#define MUSTER_SIM_HOSTS_COMMAND_CONFIG_COMMAND_VARIABLES_H

#include "sim/document/mentioned_variables.h"
#include "sim/hosts/command/command_process.h"

#define SERVICE_TOO_LONG "variables make a command, value or template grow by more than 1 MiB"

/* Empty when zeroed. All results live in `memory`, which the caller frees. */
struct service_environment {
    struct muster_memory memory;
    const char **variable; /* NAME=VALUE, null-terminated; null while there is none */
    size_t count, capacity;
    bool is_too_long; /* SERVICE_TOO_LONG has happened, and that text was not expanded */
};

/* Both copy their arguments, and replace an earlier value. */
void service_environment_put(struct service_environment *e, const char *assignment);
void service_environment_set(struct service_environment *e, const char *name, const char *value);
/* Null if it is not set. */
const char *service_environment_get(const struct service_environment *e, const char *name);
/* Set MUSTER_NODE, MUSTER_PEERS and the like, and then the config's `env`. Its values may refer
 * to each other in any order; in its own value, a name means the value that it replaces. */
void service_environment_finish(struct service_environment *e, const struct muster_scenario *s,
                                const struct muster_service_config *c, uint32_t node);

const char *service_expand(struct service_environment *e, const char *text);
/* The result is null-terminated. */
const char *const *service_expand_command(struct service_environment *e,
                                          const struct muster_service_command *command);

/* Lists of words are null-terminated; null counts as empty. Joining copies only the pointers. */
size_t service_count_words(const char *const *words);
const char **service_join_words(const char *const *a, const char *const *b,
                                struct muster_memory *m);

/* Report references in a document, which may be null, that look misspelled. */
void service_check_references(const struct muster_scenario *s, const struct muster_doc *node,
                              struct muster_diagnostics *d);

#endif
