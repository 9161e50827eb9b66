/* SPDX-License-Identifier: Apache-2.0 */
/* The header has moved; this path stays valid for programs that include it. */
#ifndef MUSTER_SIM_SHRINK_SHRINK_H
#define MUSTER_SIM_SHRINK_SHRINK_H

#include "sim/shrink/search.h"

#endif
