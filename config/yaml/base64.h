/* SPDX-License-Identifier: Apache-2.0 */
/* Base64 as in RFC 4648, with padding. */
#ifndef MUSTER_CONFIG_YAML_BASE64_H
#define MUSTER_CONFIG_YAML_BASE64_H

#include "config/yaml/memory.h"

/* The encoded bytes as one line, which lives in *m. */
const char *muster_base64_encode(struct muster_bytes bytes, struct muster_memory *m);

/* Decode a text, in which blanks and line ends are ignored. The bytes live in *m, and a 0 follows
 * them. If the text is not base64, `at` is null. */
struct muster_bytes muster_base64_decode(const char *text, struct muster_memory *m);

#endif
