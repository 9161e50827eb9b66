/* SPDX-License-Identifier: Apache-2.0 */
/* Sends requests to members with libcurl. */
#include "tools/musterctl/api_client.h"

#include "live/admin/socket_path.h"
#include "live/port_memory.h"
#include "tools/musterctl/terminal_text.h"

#include <curl/curl.h>
#include <errno.h>
#include <string.h>

#define ANSWER_MAX (8 << 20) /* bytes */
#define POLL_MS    1000

struct transfer {
    struct ctl_exchange *exchange;
    CURL *curl; /* null: it could not begin */
    struct muster_socket_path socket;
    char *text;
    size_t size;
};

static size_t on_data(char *data, size_t one, size_t count, void *transfer)
{
    struct transfer *t = transfer;
    const size_t size = one * count;
    if (t->size + size > ANSWER_MAX)
        return 0;
    t->text = live_need(realloc(t->text, t->size + size + 1));
    memcpy(t->text + t->size, data, size);
    t->size += size;
    return size;
}

/* CURLINFO_REQUEST_SIZE would not do, because libcurl 8.7 leaves it at 0. */
static int on_activity(CURL *curl, curl_infotype type, char *data, size_t size, void *exchange)
{
    struct ctl_exchange *x = exchange;
    (void)curl, (void)data, (void)size;
    x->was_sent |= type == CURLINFO_HEADER_OUT || type == CURLINFO_DATA_OUT;
    return 0;
}

static void begin_transfer(struct transfer *t, const struct ctl_request *r,
                           struct curl_slist *headers)
{
    char url[2 * CTL_ADDRESS_ROOM];
    struct ctl_exchange *x = t->exchange;
    const bool is_url = strstr(x->address, "://") != NULL;
    t->socket.folder_fd = -1;
    if (!is_url && !muster_socket_path_open(&t->socket, x->address)) {
        (void)snprintf(x->trouble, sizeof x->trouble, "%s", strerror(errno));
        return;
    }
    (void)snprintf(url, sizeof url, "%s%s", is_url ? x->address : "http://localhost", r->path);
    CURL *curl = t->curl = live_need(curl_easy_init());
    (void)curl_easy_setopt(curl, CURLOPT_URL, url);
    (void)curl_easy_setopt(curl, CURLOPT_USERAGENT, "musterctl");
    (void)curl_easy_setopt(curl, CURLOPT_PROXY, ""); /* a proxy would see the token */
    (void)curl_easy_setopt(curl, CURLOPT_TIMEOUT, r->timeout_s);
    /* Do not wait for a name lookup after the timeout. */
    (void)curl_easy_setopt(curl, CURLOPT_QUICK_EXIT, 1L);
    (void)curl_easy_setopt(curl, CURLOPT_HTTPHEADER, headers);
    (void)curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, on_data);
    (void)curl_easy_setopt(curl, CURLOPT_WRITEDATA, t);
    (void)curl_easy_setopt(curl, CURLOPT_DEBUGFUNCTION, on_activity);
    (void)curl_easy_setopt(curl, CURLOPT_DEBUGDATA, x);
    (void)curl_easy_setopt(curl, CURLOPT_VERBOSE, 1L); /* only calls that function */
    (void)curl_easy_setopt(curl, CURLOPT_PRIVATE, t);
    if (r->body)
        (void)curl_easy_setopt(curl, CURLOPT_POSTFIELDS, r->body);
    if (!is_url) {
        (void)curl_easy_setopt(curl, CURLOPT_UNIX_SOCKET_PATH, t->socket.address.sun_path);
    } else if (r->token[0]) {
        (void)curl_easy_setopt(curl, CURLOPT_HTTPAUTH, CURLAUTH_BEARER);
        (void)curl_easy_setopt(curl, CURLOPT_XOAUTH2_BEARER, r->token);
    }
}

/* Whether an error says that the request had no effect. A gateway may answer with a 5xx after it
 * has passed the request on. musterd's only such error is a 503 with a code and a message. */
static bool is_refusal(const json_t *answer, long status)
{
    const char *code = json_string_value(json_object_get(answer, "error"));
    if (!code || status < 500)
        return code != NULL;
    return status == 503 && json_is_string(json_object_get(answer, "message")) &&
           code[strspn(code, "abcdefghijklmnopqrstuvwxyz_")] == 0;
}

static void read_answer(const struct transfer *t, CURLcode code)
{
    struct ctl_exchange *x = t->exchange;
    long error = 0, status = 0;
    if (code != CURLE_OK) {
        (void)curl_easy_getinfo(t->curl, CURLINFO_OS_ERRNO, &error);
        (void)snprintf(x->trouble, sizeof x->trouble, "%s",
                       error != 0 ? strerror((int)error) : curl_easy_strerror(code));
        return;
    }
    (void)curl_easy_getinfo(t->curl, CURLINFO_RESPONSE_CODE, &status);
    json_t *answer = json_loadb(t->text, t->size, 0, NULL);
    if (json_is_string(json_object_get(answer, "member")) || is_refusal(answer, status)) {
        x->status = status;
        x->answer = answer;
        return;
    }
    json_decref(answer);
    (void)snprintf(x->trouble, sizeof x->trouble, "the answer (status %ld) is not musterd's",
                   status);
}

static void run_transfers(CURLM *multi)
{
    int running, left;
    while (curl_multi_perform(multi, &running) == CURLM_OK && running > 0)
        (void)curl_multi_poll(multi, NULL, 0, POLL_MS, NULL);
    for (const CURLMsg *done; (done = curl_multi_info_read(multi, &left));) {
        char *transfer;
        (void)curl_easy_getinfo(done->easy_handle, CURLINFO_PRIVATE, &transfer);
        read_answer((void *)transfer, done->data.result);
    }
}

void ctl_send(const struct ctl_request *request, struct ctl_exchange *exchanges, size_t count)
{
    struct transfer *transfers = live_alloc(count * sizeof *transfers);
    struct curl_slist *headers = curl_slist_append(NULL, "Content-Type: application/json");
    CURLM *multi = live_need(curl_multi_init());
    for (size_t i = 0; i < count; i++) {
        exchanges[i].status = 0;
        exchanges[i].was_sent = false;
        exchanges[i].answer = NULL;
        transfers[i].exchange = &exchanges[i];
        begin_transfer(&transfers[i], request, request->body ? headers : NULL);
        if (transfers[i].curl)
            (void)curl_multi_add_handle(multi, transfers[i].curl);
    }
    run_transfers(multi);
    for (struct transfer *t = transfers; t < transfers + count; t++) {
        if (t->curl)
            (void)curl_multi_remove_handle(multi, t->curl);
        curl_easy_cleanup(t->curl);
        muster_socket_path_close(&t->socket);
        free(t->text);
    }
    (void)curl_multi_cleanup(multi);
    curl_slist_free_all(headers);
    free(transfers);
}

enum ctl_exit ctl_report_trouble(const struct ctl_exchange *x)
{
    if (x->status == 0) {
        ctl_complain("no answer from %s: %s", x->address, x->trouble);
        return strcmp(x->trouble, strerror(EACCES)) == 0 ? CTL_FORBIDDEN : CTL_UNREACHABLE;
    }
    if (!json_object_get(x->answer, "error"))
        return CTL_OK;
    if (x->status == 401) {
        ctl_complain("%s needs the token of its token_file; name that with --token-file",
                     x->address);
        return CTL_FORBIDDEN;
    }
    ctl_complain("%s", ctl_text(x->answer, "message"));
    return x->status == 403                       ? CTL_FORBIDDEN
           : x->status == 400 || x->status == 413 ? CTL_USAGE
                                                  : CTL_UNREACHABLE;
}
