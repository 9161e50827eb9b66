/* SPDX-License-Identifier: Apache-2.0 */
/* How a trace says that its run has failed only together with the other seeds of its scenario. */
#ifndef MUSTER_SIM_TRACE_JOINT_FAILURE_H
#define MUSTER_SIM_TRACE_JOINT_FAILURE_H

/* The `detail` of that failure. A replay of the run alone has another verdict. */
#define MUSTER_DETAIL_OF_ALL_SEEDS "all_seeds"

#endif
