/* SPDX-License-Identifier: Apache-2.0 */
/* Describes a network payload in one line. The protocol is recognized from the bytes alone, so any
 * port works, and a payload that starts in the middle of a message gets no protocol. */
#ifndef MUSTER_REPORTS_TRAFFIC_PAYLOAD_LABEL_H
#define MUSTER_REPORTS_TRAFFIC_PAYLOAD_LABEL_H

#include "core/base/text.h"

#define MUSTER_LABEL_MAX 320 /* bytes; a longer label loses its middle */

/* Append the label, which is UTF-8 without control characters and may be empty. Returns "Redis",
 * "HTTP", "PostgreSQL", "DNS" or "TLS"; or "" if the label is just the printable bytes. */
const char *muster_payload_label(struct muster_text *label, struct muster_bytes payload);

#endif
