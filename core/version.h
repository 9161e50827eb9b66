/* SPDX-License-Identifier: Apache-2.0 */
/* The release's version, which tools/sync-version copies from meson.build. Only source files
 * include this, so that a new version recompiles few of them. */
#ifndef MUSTER_CORE_VERSION_H
#define MUSTER_CORE_VERSION_H

#define MUSTER_VERSION "0.11.0"

#endif
