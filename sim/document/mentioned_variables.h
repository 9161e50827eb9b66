/* SPDX-License-Identifier: Apache-2.0 */
/* Finds variables that the commands of a scenario use. */
#ifndef MUSTER_SIM_DOCUMENT_MENTIONED_VARIABLES_H
#define MUSTER_SIM_DOCUMENT_MENTIONED_VARIABLES_H

#include "config/document.h"

/* Whether any text in a document, which may be null, has $(NAME), ${NAME} or $NAME. */
bool service_mentions_variable(const struct muster_doc *node, const char *name);

#endif
