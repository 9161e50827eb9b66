/* SPDX-License-Identifier: Apache-2.0 */
/* Loads muster's hooks, the modules in python/, into the Python interpreters of a node. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_NATIVE_PYTHON_H
#define MUSTER_SIM_HOSTS_NATIVE_NATIVE_PYTHON_H

#include "sim/hosts/command/config/command_variables.h"
#include "sim/hosts/native/native_run.h"

/* Have each interpreter that starts with the finished environment *e import a module, unless it
 * ignores PYTHONPATH. Fails the run if the module cannot be written. */
void native_python_hook(struct native_node *n, struct service_environment *e, const char *name,
                        const char *source);
/* Only write the module, or any file beside it. Both return the directory, a constant. */
const char *native_python_install(struct native_node *n, const char *name, const char *source);
const char *native_write_hook(struct native_node *n, const char *file, const char *source);

#endif
