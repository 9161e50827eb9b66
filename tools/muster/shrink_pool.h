/* SPDX-License-Identifier: Apache-2.0 */
/* The header has moved; this path stays valid for programs that include it. */
#ifndef MUSTER_TOOLS_MUSTER_SHRINK_POOL_H
#define MUSTER_TOOLS_MUSTER_SHRINK_POOL_H

#include "sim/runner/shrink_pool.h"

#endif
