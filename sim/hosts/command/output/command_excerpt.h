/* SPDX-License-Identifier: Apache-2.0 */
/* Prepares a program's output for a message. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_OUTPUT_COMMAND_EXCERPT_H
#define MUSTER_SIM_HOSTS_COMMAND_OUTPUT_COMMAND_EXCERPT_H

#include <string.h>

#define SERVICE_ESCAPE '\033'

/* What follows `prefix` at the start of `text`; null if it is not there. */
static inline const char *service_text_after(const char *text, const char *prefix)
{
    return strncmp(text, prefix, strlen(prefix)) == 0 ? text + strlen(prefix) : NULL;
}

/* The end of a terminal escape sequence (ECMA-48), which the end of the text may cut short. */
const char *service_skip_escape(const char *at);

/* Append to the string in a buffer of `size` bytes, without color codes and carriage returns. If it
 * does not fit, it is cut between two characters and ends in "…", and nothing more is appended. */
void service_text_append(char *buffer, size_t size, const char *text);

/* Decode the text of a JSON string into a buffer of `size` bytes, and cut what does not fit. It
 * ends with one line, or at `quote` unless that is 0. Returns the next line, or null. */
const char *service_text_unescape(char *buffer, size_t size, const char *text, char quote);

/* Whether a line is like "TypeError: …", "Error [ERR_X]: …" or "java.io.IOException". */
bool service_names_exception(const char *line);

#endif
