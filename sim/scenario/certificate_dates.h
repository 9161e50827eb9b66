/* SPDX-License-Identifier: Apache-2.0 */
/* Finds out when the X.509 certificates of a scenario's programs are valid. */
#ifndef MUSTER_SIM_SCENARIO_CERTIFICATE_DATES_H
#define MUSTER_SIM_SCENARIO_CERTIFICATE_DATES_H

#include "config/document.h"
#include "config/yaml/memory.h"

/* In seconds since 1970. Zeroed: there is no certificate. */
struct muster_validity {
    uint64_t from, until;
};

/* Both replace *newest with each certificate in PEM that begins later, but not after `latest`. */
void muster_certificates_read(struct muster_validity *newest, const char *text, uint64_t latest);
/* Reads the texts of a document whose directories are absolute, the files that those name, and the
 * files such as ca.pem and tls.crt in the directories, apart from those of other people's code. */
void muster_certificates_find(struct muster_validity *newest, const struct muster_doc *root,
                              uint64_t latest);

#endif
