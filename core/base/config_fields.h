/* SPDX-License-Identifier: Apache-2.0 */
/* The keys of core/config.h's structs in files. */
#ifndef MUSTER_CORE_BASE_CONFIG_FIELDS_H
#define MUSTER_CORE_BASE_CONFIG_FIELDS_H

#include "core/base/field.h"

extern const struct muster_field muster_config_fields[]; /* of struct muster_config */
extern const struct muster_field muster_duty_fields[];   /* likewise */
extern const struct muster_field muster_action_fields[]; /* of struct muster_action_config */

/* Regular expressions of the names of actions and types of anomalies. */
#define MUSTER_ACTION_NAME "[a-z0-9_]{1,31}"

#endif
