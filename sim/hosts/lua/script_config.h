/* SPDX-License-Identifier: Apache-2.0 */
/* Reading the config of a script: the slot config_load of its process. */
#ifndef MUSTER_SIM_SCRIPT_SCRIPT_CONFIG_H
#define MUSTER_SIM_SCRIPT_SCRIPT_CONFIG_H

#include "sim/hosts/lua/script.h"

int script_config_load(void *config, const struct muster_doc *mapping,
                       struct muster_diagnostics *d);

extern const struct muster_field_tables script_config_keys;

#endif
