/* SPDX-License-Identifier: Apache-2.0 */
/* TLS for the connections of a store: see store_tls.h. */
#include "live/redis/store_tls.h"

#include "config/process.h"
#include "live/port_memory.h"

#include <assert.h>
#include <limits.h>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

struct store_tls_context {
    SSL_CTX *openssl;
    uint64_t stamp; /* of the files when they were read */
};

struct store_tls {
    SSL *ssl;
    BIO *input, *output; /* memory; `ssl` owns them */
    char name[MUSTER_STORE_TEXT_MAX + 1];
};

/* The first error of this thread, which is the cause of the others. Forgets all of them. */
static const char *take_error(void)
{
    const unsigned long error = ERR_peek_error();
    const char *reason = ERR_GET_LIB(error) == ERR_LIB_SYS ? strerror(ERR_GET_REASON(error))
                                                           : ERR_reason_error_string(error);
    ERR_clear_error();
    return reason ? reason : "an error without a name";
}

/* ---- the files ---- */

static uint64_t stamp_of(const struct muster_store_tls_config *config)
{
    const char *const paths[] = {config->ca_file, config->cert_file, config->key_file};
    struct muster_digest d = {0};
    for (size_t i = 0; i < sizeof paths / sizeof *paths; i++) {
        struct stat st;
        muster_digest_bytes(&d, paths[i], strlen(paths[i]));
        if (stat(paths[i], &st) != 0)
            continue;
        muster_digest_word(&d, (uint64_t)st.st_ino);
        muster_digest_word(&d, (uint64_t)st.st_size);
        muster_digest_word(&d, (uint64_t)st.st_ctim.tv_sec);
        muster_digest_word(&d, (uint64_t)st.st_ctim.tv_nsec);
    }
    return d.hash;
}

/* Without this OpenSSL asks at the terminal for the passphrase of a key. */
static int refuse_passphrase(char *room, int size, int writes, void *was_asked)
{
    (void)room, (void)size, (void)writes;
    *(bool *)was_asked = true;
    return -1;
}

static int use_ca_file(SSL_CTX *openssl, const char *path)
{
    return SSL_CTX_load_verify_locations(openssl, path, NULL);
}

static int use_key_file(SSL_CTX *openssl, const char *path)
{
    return SSL_CTX_use_PrivateKey_file(openssl, path, SSL_FILETYPE_PEM) == 1 &&
           SSL_CTX_check_private_key(openssl) == 1;
}

/* key: of the config. An empty path is no file, and no error. */
static bool use_file(SSL_CTX *openssl, int (*use)(SSL_CTX *, const char *), const char *key,
                     const char *path, char why[STORE_TLS_WHY_MAX])
{
    struct stat st;
    bool is_encrypted = false;
    if (!path[0])
        return true;
    const bool is_special = stat(path, &st) == 0 && !S_ISREG(st.st_mode); /* a FIFO would block */
    SSL_CTX_set_default_passwd_cb(openssl, refuse_passphrase);
    SSL_CTX_set_default_passwd_cb_userdata(openssl, &is_encrypted);
    const bool is_used = !is_special && use(openssl, path) == 1;
    SSL_CTX_set_default_passwd_cb_userdata(openssl, NULL);
    if (is_used)
        return true;
    const bool is_other_key = ERR_GET_REASON(ERR_peek_error()) == X509_R_KEY_VALUES_MISMATCH;
    const char *reason = take_error();
    (void)snprintf(why, STORE_TLS_WHY_MAX, "cannot use the %s '%.150s': %s", key, path,
                   is_special     ? "not a regular file"
                   : is_encrypted ? "it has a passphrase; store it without one"
                   : is_other_key ? "it is not the key of the cert_file"
                                  : reason);
    return false;
}

/* A higher minimum from openssl.cnf stays. */
static bool require_tls_1_2(SSL_CTX *openssl)
{
    return SSL_CTX_get_min_proto_version(openssl) >= TLS1_2_VERSION ||
           SSL_CTX_set_min_proto_version(openssl, TLS1_2_VERSION) == 1;
}

/* A context with the files that the config names, and no other CA. Null on failure. */
static SSL_CTX *read_files(const struct muster_store_tls_config *config,
                           char why[STORE_TLS_WHY_MAX])
{
    ERR_clear_error();
    SSL_CTX *openssl = SSL_CTX_new(TLS_client_method());
    if (!openssl || !require_tls_1_2(openssl))
        (void)snprintf(why, STORE_TLS_WHY_MAX, "cannot set OpenSSL up: %s", take_error());
    else if (use_file(openssl, use_ca_file, "ca_file", config->ca_file, why) &&
             use_file(openssl, SSL_CTX_use_certificate_chain_file, "cert_file", config->cert_file,
                      why) &&
             use_file(openssl, use_key_file, "key_file", config->key_file, why))
        return openssl;
    SSL_CTX_free(openssl);
    return NULL;
}

bool store_tls_check_files(const struct muster_store_tls_config *config,
                           char why[STORE_TLS_WHY_MAX])
{
    SSL_CTX *openssl = read_files(config, why);
    const bool is_usable = openssl != NULL;
    SSL_CTX_free(openssl);
    return is_usable;
}

struct store_tls_context *store_tls_context_new(const struct muster_store_tls_config *config,
                                                char why[STORE_TLS_WHY_MAX])
{
    const uint64_t stamp = stamp_of(config); /* first, so that a change meanwhile is seen later */
    SSL_CTX *openssl = read_files(config, why);
    if (!openssl)
        return NULL;
    if (!config->ca_file[0]) /* if this fails, no server is trusted, and the handshake says so */
        (void)SSL_CTX_set_default_verify_paths(openssl);
    SSL_CTX_set_verify(openssl, SSL_VERIFY_PEER, NULL);
    SSL_CTX_set_options(openssl, SSL_OP_NO_RENEGOTIATION);
    /* Trust what the CA file has, even if it is an intermediate or the server's own certificate. */
    X509_VERIFY_PARAM_set_flags(SSL_CTX_get0_param(openssl), X509_V_FLAG_PARTIAL_CHAIN);
    struct store_tls_context *context = live_alloc(sizeof *context);
    *context = (struct store_tls_context){openssl, stamp};
    return context;
}

bool store_tls_context_is_stale(const struct store_tls_context *context,
                                const struct muster_store_tls_config *config)
{
    return context->stamp != stamp_of(config);
}

void store_tls_context_free(struct store_tls_context *context)
{
    if (context)
        SSL_CTX_free(context->openssl);
    free(context);
}

/* ---- a connection ---- */

/* An IP address is verified as one, and is not sent as the server's name (RFC 6066). */
static bool expect_name(SSL *ssl, const char *name)
{
    if (X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(ssl), name) == 1)
        return true;
    SSL_set_hostflags(ssl, X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS);
    return SSL_set1_host(ssl, name) == 1 && SSL_set_tlsext_host_name(ssl, name) == 1;
}

struct store_tls *store_tls_new(const struct store_tls_context *context, const char *name,
                                char why[STORE_TLS_WHY_MAX])
{
    assert(name[0]); /* OpenSSL would accept every name */
    struct store_tls *t = live_alloc(sizeof *t);
    (void)snprintf(t->name, sizeof t->name, "%s", name);
    t->ssl = SSL_new(context->openssl);
    t->input = BIO_new(BIO_s_mem());
    t->output = BIO_new(BIO_s_mem());
    if (!t->ssl || !t->input || !t->output) {
        (void)snprintf(why, STORE_TLS_WHY_MAX, "TLS: %s", take_error());
        BIO_free(t->input);
        BIO_free(t->output);
        store_tls_free(t);
        return NULL;
    }
    SSL_set_bio(t->ssl, t->input, t->output);
    SSL_set_connect_state(t->ssl);
    if (expect_name(t->ssl, t->name))
        return t;
    (void)snprintf(why, STORE_TLS_WHY_MAX, "TLS: '%.100s' is no name of a server: %s", name,
                   take_error());
    store_tls_free(t);
    return NULL;
}

void store_tls_free(struct store_tls *t)
{
    if (t)
        SSL_free(t->ssl);
    free(t);
}

static void explain_certificate(const struct store_tls *t, long result, char why[STORE_TLS_WHY_MAX])
{
    if (result == X509_V_ERR_HOSTNAME_MISMATCH || result == X509_V_ERR_IP_ADDRESS_MISMATCH) {
        (void)snprintf(why, STORE_TLS_WHY_MAX,
                       "TLS: the server's certificate is not for '%.100s'; set 'server_name' to a "
                       "name that it has",
                       t->name);
        return;
    }
    const bool is_of_time =
        result == X509_V_ERR_CERT_HAS_EXPIRED || result == X509_V_ERR_CERT_NOT_YET_VALID;
    (void)snprintf(why, STORE_TLS_WHY_MAX, "TLS: the server's certificate is not trusted: %s; %s",
                   X509_verify_cert_error_string(result),
                   is_of_time ? "renew it, or set this machine's clock"
                              : "set 'ca_file' to the CA that has signed it");
}

static const char *advice_for(int reason)
{
    switch (reason) {
    case SSL_R_WRONG_VERSION_NUMBER:
        return "; the server does not speak TLS on this port";
    case SSL_R_TLSV13_ALERT_CERTIFICATE_REQUIRED:
    case SSL_R_SSLV3_ALERT_HANDSHAKE_FAILURE:
        return "; if the server wants a client certificate, set 'cert_file' and 'key_file'";
    case SSL_R_TLSV1_ALERT_UNKNOWN_CA:
    case SSL_R_SSLV3_ALERT_BAD_CERTIFICATE:
    case SSL_R_SSLV3_ALERT_CERTIFICATE_EXPIRED:
        return "; the server does not accept the 'cert_file'";
    default:
        return "";
    }
}

/* What a call of OpenSSL has come to that did not succeed. 0: it needs more input; else -1. */
static int explain(const struct store_tls *t, int returned, char why[STORE_TLS_WHY_MAX])
{
    const int error = SSL_get_error(t->ssl, returned);
    const long certificate = SSL_get_verify_result(t->ssl);
    if (error == SSL_ERROR_WANT_READ)
        return 0;
    const char *advice = advice_for(ERR_GET_REASON(ERR_peek_error()));
    const char *reason = take_error();
    if (error == SSL_ERROR_ZERO_RETURN)
        (void)snprintf(why, STORE_TLS_WHY_MAX, "closed by the store");
    else if (certificate != X509_V_OK)
        explain_certificate(t, certificate, why);
    else
        (void)snprintf(why, STORE_TLS_WHY_MAX, "TLS: %s%s", reason, advice);
    return -1;
}

bool store_tls_input(struct store_tls *t, const char *bytes, size_t size)
{
    assert(size <= INT_MAX);
    return size == 0 || BIO_write(t->input, bytes, (int)size) == (int)size;
}

int store_tls_handshake(struct store_tls *t, char why[STORE_TLS_WHY_MAX])
{
    ERR_clear_error();
    const int returned = SSL_do_handshake(t->ssl);
    return returned == 1 ? 1 : explain(t, returned, why);
}

int store_tls_read(struct store_tls *t, char *room, size_t size, char why[STORE_TLS_WHY_MAX])
{
    assert(size > 0 && size <= INT_MAX);
    ERR_clear_error();
    const int returned = SSL_read(t->ssl, room, (int)size);
    return returned > 0 ? returned : explain(t, returned, why);
}

bool store_tls_write(struct store_tls *t, const char *bytes, size_t size,
                     char why[STORE_TLS_WHY_MAX])
{
    assert(size > 0 && size <= INT_MAX);
    ERR_clear_error();
    const int returned = SSL_write(t->ssl, bytes, (int)size);
    if (returned <= 0 && explain(t, returned, why) == 0)
        (void)snprintf(why, STORE_TLS_WHY_MAX, "TLS: the server has begun another handshake");
    return returned > 0;
}

char *store_tls_output(struct store_tls *t, size_t *ret_size)
{
    *ret_size = BIO_ctrl_pending(t->output);
    if (*ret_size == 0)
        return NULL;
    char *bytes = live_alloc(*ret_size);
    const int size = BIO_read(t->output, bytes, (int)*ret_size);
    assert(size == (int)*ret_size);
    (void)size;
    return bytes;
}
