/* SPDX-License-Identifier: Apache-2.0 */
/* Short names for functions, and the line between the user's code and the language's runtime. */
#ifndef MUSTER_SIM_SUPERVISOR_SYMBOLS_CODE_NAMES_H
#define MUSTER_SIM_SUPERVISOR_SYMBOLS_CODE_NAMES_H

#include <stddef.h>

#define SV_NAME_BYTES 256 /* a longer name is cut */

/* These leave out import paths, type arguments, parameters and the suffixes of clones. */
void sv_name_of_go(const char *symbol, char name[SV_NAME_BYTES]);
void sv_name_of_symbol(const char *symbol, char name[SV_NAME_BYTES]); /* C, C++ or Rust */
/* Append a name from DWARF to its qualifier, which may be empty. */
void sv_name_append(char name[SV_NAME_BYTES], const char *part, size_t size);

/* An interpreter, a shell or a standard library, by its file name. */
bool sv_is_runtime_binary(const char *name);
/* A module of Python's standard library, or a library that such a module needs and that is
 * installed with it, as by conda. It looks at the file's directory. */
bool sv_is_part_of_python(const char *path);
bool sv_is_runtime_function(const char *name); /* for code without lines */
bool sv_is_runtime_source(const char *path);
bool sv_is_dependency_source(const char *path);
/* `root`: the part of the standard library's paths before "runtime/"; empty with -trimpath. */
bool sv_is_go_runtime_source(const char *path, const char *root, size_t root_size);
/* Whether a function of a runtime leaves other threads alone, as one that allocates does. */
bool sv_is_private_helper(const char *name);

#endif
