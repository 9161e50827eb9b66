/* SPDX-License-Identifier: Apache-2.0 */
/* The header has moved; this path stays valid for programs that include it. */
#ifndef MUSTER_CONFIG_MEMORY_H
#define MUSTER_CONFIG_MEMORY_H

#include "config/yaml/memory.h"

#endif
