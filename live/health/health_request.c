/* SPDX-License-Identifier: Apache-2.0 */
/* An HTTP or TCP probe with libcurl: see health_request.h. */
#include "live/health/health_request.h"

#include "live/forks.h"
#include "live/health/health_json.h"
#include "live/port_memory.h"

#include <curl/curl.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <string.h>

struct muster_health_request {
    struct muster_live_health_config config;
    muster_health_request_done *done;
    void *owner;
    uv_async_t ended;
    uv_thread_t thread;
    bool has_thread;
    atomic_bool is_cancelled;

    /* The thread owns these until it has been joined. */
    char error[CURL_ERROR_SIZE];
    uint8_t *body;
    size_t size;
    bool is_too_large;
};

/* ---- on the thread ---- */

static size_t on_data(char *data, size_t size, size_t count, void *cookie)
{
    struct muster_health_request *r = cookie;
    const size_t room = MUSTER_HEALTH_FILE_MAX + 1 - r->size;
    const size_t more = size * count < room ? size * count : room;
    r->is_too_large = r->size + more > MUSTER_HEALTH_FILE_MAX;
    uint8_t *body = realloc(r->body, r->size + more + 1);
    if (!body)
        return 0;
    memcpy(body + r->size, data, more);
    r->body = body;
    r->size += more;
    return r->is_too_large ? 0 : more;
}

static int on_progress(void *cookie, curl_off_t to_get, curl_off_t got, curl_off_t to_send,
                       curl_off_t sent)
{
    struct muster_health_request *r = cookie;
    (void)to_get, (void)got, (void)to_send, (void)sent;
    return atomic_load(&r->is_cancelled);
}

/* A command that starts meanwhile must not inherit the socket. */
static curl_socket_t open_socket(void *cookie, curlsocktype purpose, struct curl_sockaddr *address)
{
    (void)cookie, (void)purpose;
    return live_own(socket(address->family, address->socktype | SOCK_CLOEXEC, address->protocol));
}

static void perform(struct muster_health_request *r, CURL *curl)
{
    const bool is_tcp = r->config.source == MUSTER_HEALTH_FROM_TCP;
    long status = 0;
    curl_easy_setopt(curl, CURLOPT_URL, r->config.url);
    curl_easy_setopt(curl, CURLOPT_CONNECT_ONLY, (long)is_tcp);
    curl_easy_setopt(curl, CURLOPT_TIMEOUT_MS, (long)(r->config.timeout / MUSTER_MILLISECOND));
    curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L);
    /* Do not wait for a name lookup after the timeout. */
    curl_easy_setopt(curl, CURLOPT_QUICK_EXIT, 1L);
    curl_easy_setopt(curl, CURLOPT_PROXY, "");
    curl_easy_setopt(curl, CURLOPT_USERAGENT, "musterd");
    curl_easy_setopt(curl, CURLOPT_OPENSOCKETFUNCTION, open_socket);
    curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, on_data);
    curl_easy_setopt(curl, CURLOPT_WRITEDATA, r);
    curl_easy_setopt(curl, CURLOPT_NOPROGRESS, 0L);
    curl_easy_setopt(curl, CURLOPT_XFERINFOFUNCTION, on_progress);
    curl_easy_setopt(curl, CURLOPT_XFERINFODATA, r);
    const CURLcode code = curl_easy_perform(curl);
    curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &status);
    if (code != CURLE_OK && !r->is_too_large)
        r->size = 0;
    if (code != CURLE_OK && !r->is_too_large)
        (void)snprintf(r->error, sizeof r->error, "%s",
                       code == CURLE_OPERATION_TIMEDOUT ? "timed out" : curl_easy_strerror(code));
    else if (!is_tcp && (status < 200 || status > 399))
        (void)snprintf(r->error, sizeof r->error, "HTTP status %ld", status);
}

static void run(void *cookie)
{
    struct muster_health_request *r = cookie;
    sigset_t all;
    sigfillset(&all);
    pthread_sigmask(SIG_BLOCK, &all, NULL);
    CURL *curl = curl_easy_init();
    if (curl)
        perform(r, curl);
    else
        (void)snprintf(r->error, sizeof r->error, "libcurl cannot be initialized");
    curl_easy_cleanup(curl);
    uv_async_send(&r->ended);
}

/* ---- on the loop ---- */

static void on_closed(uv_handle_t *handle)
{
    struct muster_health_request *r = handle->data;
    r->done(r->owner, r->error, (struct muster_bytes){r->body, r->size});
    free(r->body);
    free(r);
}

static void on_ended(uv_async_t *ended)
{
    struct muster_health_request *r = ended->data;
    if (r->has_thread)
        uv_thread_join(&r->thread);
    uv_close((uv_handle_t *)ended, on_closed);
}

static void init_curl(void)
{
    (void)curl_global_init(CURL_GLOBAL_DEFAULT); /* curl_easy_init reports a failure */
}

struct muster_health_request *muster_health_request_start(
    uv_loop_t *loop, const struct muster_live_health_config *config,
    muster_health_request_done *done, void *owner)
{
    static uv_once_t once = UV_ONCE_INIT;
    uv_once(&once, init_curl);
    struct muster_health_request *r = live_alloc(sizeof *r);
    r->config = *config;
    r->done = done;
    r->owner = owner;
    uv_async_init(loop, &r->ended, on_ended);
    r->ended.data = r;
    const int error = uv_thread_create(&r->thread, run, r);
    r->has_thread = error == 0;
    if (error != 0) {
        (void)snprintf(r->error, sizeof r->error, "cannot start a thread: %s", uv_strerror(error));
        uv_async_send(&r->ended);
    }
    return r;
}

void muster_health_request_cancel(struct muster_health_request *r)
{
    atomic_store(&r->is_cancelled, true);
}
