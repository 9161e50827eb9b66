/* SPDX-License-Identifier: Apache-2.0 */
/* Configs from texts, one after the other, as reloads bring them. For tests that cannot include the
 * loader's headers: these and the coordinator's both have a tag muster_decision. */
#ifndef MUSTER_TESTS_LIB_NEXT_CONFIG_H
#define MUSTER_TESTS_LIB_NEXT_CONFIG_H

#include "core/config.h"

/* Load a config; the test fails unless it may follow `running` (null: it is the first). What it
 * points to is valid until the call after the next. */
struct muster_config next_config(const char *text, const struct muster_config *running);

#endif
