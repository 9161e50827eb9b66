/* SPDX-License-Identifier: Apache-2.0 */
/* Texts in JSON. */
#ifndef MUSTER_REPORTS_JSON_TEXT_H
#define MUSTER_REPORTS_JSON_TEXT_H

#include "reports/output_buffer.h"

/* Print any text as a JSON string, in ASCII. Bytes that are not UTF-8 are read as Latin-1. */
void muster_json_text(FILE *out, const char *text);
void muster_json_add_text(struct muster_output *o, const char *text);

#endif
