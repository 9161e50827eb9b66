/* SPDX-License-Identifier: Apache-2.0 */
/* The keys of musterd's file beside those of a member's config. */
#ifndef MUSTER_CONFIG_NODE_DAEMON_FIELDS_H
#define MUSTER_CONFIG_NODE_DAEMON_FIELDS_H

#include "core/base/field.h"

extern const struct muster_field muster_health_source_fields[];
extern const struct muster_field muster_daemon_fields[];
extern const struct muster_field muster_redis_fields[]; /* its `store` */
extern const struct muster_field muster_tls_fields[];   /* `tls` in that */
extern const struct muster_field
    muster_electorate_fields[];                           /* its `electorate`, also a scenario's */
extern const struct muster_field muster_include_fields[]; /* of every config */
extern const char *const muster_log_levels[];             /* ends with null */

#endif
