/* SPDX-License-Identifier: Apache-2.0 */
/* What a scalar without quotes stands for where no key says what it must be: the core schema of
 * YAML 1.2, which editors follow, too. */
#ifndef MUSTER_CONFIG_YAML_PLAIN_SCALAR_H
#define MUSTER_CONFIG_YAML_PLAIN_SCALAR_H

#include "config/document.h"
#include "core/base/text.h"

/* "true" or "false" if a node is one of these without quotes, also as True or TRUE; else null. */
const char *muster_doc_truth(const struct muster_doc *node);
/* If a node is a decimal number without quotes, such as 5, +5, .5 or 1e3: append it as JSON has it,
 * and return true. */
bool muster_doc_write_number(const struct muster_doc *node, struct muster_text *t);
/* Warn of a scalar that is passed on as a text although other readers of YAML take it for a number
 * or a boolean: no, off, 007, 0x1f. */
void muster_doc_warn_of_text(const struct muster_doc *node, struct muster_diagnostics *d);

#endif
