/* SPDX-License-Identifier: Apache-2.0 */
/* The header has moved; this path stays valid for programs that include it. */
#ifndef MUSTER_SIM_SCENARIO_SCENARIO_H
#define MUSTER_SIM_SCENARIO_SCENARIO_H

#include "sim/scenario.h"

#endif
