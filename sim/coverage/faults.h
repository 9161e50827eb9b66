/* SPDX-License-Identifier: Apache-2.0 */
/* The header has moved; this path stays valid for programs that include it. */
#ifndef MUSTER_SIM_COVERAGE_FAULTS_H
#define MUSTER_SIM_COVERAGE_FAULTS_H

#include "sim/fault_kinds.h"

#endif
