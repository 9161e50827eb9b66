/* SPDX-License-Identifier: Apache-2.0 */
/* The key `image` of a program's config, and those that go with it. Loading reads no image. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_CONFIG_COMMAND_IMAGE_H
#define MUSTER_SIM_HOSTS_COMMAND_CONFIG_COMMAND_IMAGE_H

#include "sim/hosts/command/command_process.h"

/* Call it after `run` and `root` are loaded. */
void muster_service_image_load(struct muster_service_config *c, const struct muster_doc *mapping,
                               struct muster_diagnostics *d);

#endif
