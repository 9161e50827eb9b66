/* SPDX-License-Identifier: Apache-2.0 */
/* MUSTER_LEGACY_WIRE: 1 if the build includes the legacy protocol, else 0. Meson puts it in a
 * header, so that changing it rebuilds only a few files. Other build systems can use -D. */
#ifndef MUSTER_CORE_BASE_CONFIGURED_H
#define MUSTER_CORE_BASE_CONFIGURED_H

#ifndef MUSTER_LEGACY_WIRE
#include <core/build_options.h>
#endif

#endif
