/* SPDX-License-Identifier: Apache-2.0 */
/* Turns the JSON body of a command into the text that the core takes (enum muster_verb). The core
 * is lenient with that text; here every field is checked, so that none can pass for another. */
#ifndef MUSTER_LIVE_ADMIN_COMMAND_TEXT_H
#define MUSTER_LIVE_ADMIN_COMMAND_TEXT_H

#include "live/admin/admin_request.h"

/* Fill `text` and `subject` of a command from its body, which may be empty. Else fail it with 400
 * and the name of the field. */
void admin_command_read(struct admin_request *r);

#endif
