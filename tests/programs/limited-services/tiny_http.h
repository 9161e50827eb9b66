/* SPDX-License-Identifier: Apache-2.0 */
/* A threaded HTTP server, its client and durable files, for the services in this directory.
 * A request is GET /VERB/ARGUMENT. One lock protects all state: a thread holds it except while it
 * is in http_call or sleep_unlocked. */
#ifndef TESTS_PROGRAMS_LIMITED_SERVICES_TINY_HTTP_H
#define TESTS_PROGRAMS_LIMITED_SERVICES_TINY_HTTP_H

#include <stdbool.h>

#define TEXT_SIZE 65536 /* of a body, a file or a list */

/* Returns the status. The body starts out empty. */
typedef int http_handler(const char *verb, const char *argument, char *body);

/* Takes the lock for the main thread. Call it first. */
void http_init(void);

/* Serves port 8000 for ever. Another thread repeats `background`, unless that is NULL. */
void http_serve(http_handler *handler, void (*background)(void));

/* Returns the status, or zero without a complete reply. `body` may be NULL. */
int http_call(const char *host, const char *verb, const char *argument, char *body);

void sleep_unlocked(int milliseconds);

/* Replaces a file atomically and durably, and retries until that succeeds. */
void file_save(const char *path, const char *text);

/* Returns whether the file exists. If it does not, `text` stays as it is. */
bool file_load(const char *path, char *text);

#endif
