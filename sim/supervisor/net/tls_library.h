/* SPDX-License-Identifier: Apache-2.0 */
/* An instance of OpenSSL whose random numbers come from a seed, so that handshakes repeat. */
#ifndef MUSTER_SIM_SUPERVISOR_NET_TLS_LIBRARY_H
#define MUSTER_SIM_SUPERVISOR_NET_TLS_LIBRARY_H

#include "core/random.h"

#include <openssl/types.h>

/* The instance of this process, which is never freed and reads no configuration. Null if OpenSSL
 * cannot start. */
OSSL_LIB_CTX *tls_library(void);
/* It draws from *random until the next call. Null: from a generator that no run depends on. */
void tls_library_draw_from(struct muster_random *random);

#endif
