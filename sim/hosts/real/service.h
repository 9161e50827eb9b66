/* SPDX-License-Identifier: Apache-2.0 */
/* Members that are programs of the user's (`process: command`). */
#ifndef MUSTER_REAL_SERVICE_H
#define MUSTER_REAL_SERVICE_H

#include "sim/hosts/real/real_run.h"

extern const struct member_kind service_members;

/* Write which patterns of the config have matched no line so far; leaves `text` empty if all have.
 * `self` is what service_members.open has returned. */
void service_name_unmatched(const void *self, char *text, size_t size);

#endif
