/* SPDX-License-Identifier: Apache-2.0 */
/* The signals that `stop` can send. command_process.h declares the functions for them. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_CONFIG_STOP_SIGNALS_H
#define MUSTER_SIM_HOSTS_COMMAND_CONFIG_STOP_SIGNALS_H

extern const char *const service_stop_signals[]; /* their names; ends with null */

#endif
