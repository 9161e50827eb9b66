/* SPDX-License-Identifier: Apache-2.0 */
/* xxHash as inline functions, usable under core/banned.h. It is slow to compile, so include it only
 * where needed. */
#ifndef MUSTER_TRACE_INLINE_XXHASH_H
#define MUSTER_TRACE_INLINE_XXHASH_H

/* Some of its functions allocate, but nobody here calls them. */
#pragma push_macro("malloc")
#pragma push_macro("free")
#undef malloc
#undef free
#ifdef __clang_analyzer__
#define XXH_DEBUGLEVEL 1 /* its asserts tell the analyzer that null input has no length */
#endif
#define XXH_INLINE_ALL
#include <xxhash.h>
#pragma pop_macro("free")
#pragma pop_macro("malloc")

#endif
