/* SPDX-License-Identifier: Apache-2.0 */
/* The header has moved; this path stays valid for programs that include it. */
#ifndef MUSTER_CONFIG_DOCUMENT_WRITE_H
#define MUSTER_CONFIG_DOCUMENT_WRITE_H

#include "config/yaml/document_write.h"

#endif
