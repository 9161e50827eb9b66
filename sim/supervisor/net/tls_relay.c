/* SPDX-License-Identifier: Apache-2.0 */
/* See tls_relay.h. Each handshake pauses until the other has shown what it needs: that with the
 * client for the server's certificate, and that with the server for the client's. */
#include "sim/supervisor/net/tls_relay.h"

#include "sim/supervisor/net/tls_library.h"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/ssl.h>
#include <string.h>

#define HTTP_1 "\x08http/1.1"
/* OpenSSL's defaults differ between its builds, and would change the bytes of a run. */
#define SUITES  "TLS_AES_256_GCM_SHA384:TLS_CHACHA20_POLY1305_SHA256:TLS_AES_128_GCM_SHA256"
#define CIPHERS "ECDHE+AESGCM:ECDHE+CHACHA20:ECDHE+AES+SHA:kRSA+AESGCM:kRSA+AES+SHA"
#define GROUPS  "X25519:P-256:P-384:P-521"
#define SIGNATURES                                                                                 \
    "ECDSA+SHA256:ECDSA+SHA384:ECDSA+SHA512:ed25519:ed448:rsa_pss_rsae_sha256:"                    \
    "rsa_pss_rsae_sha384:rsa_pss_rsae_sha512:rsa_pss_pss_sha256:RSA+SHA256:RSA+SHA384:RSA+SHA512"

struct tls_relay {
    SSL *with[2]; /* by enum tls_end; each owns its two buffers */
    struct muster_random random;
    tls_key_source *keys;
    void *cookie;
    bool has_hello;       /* of the client */
    bool has_identity[2]; /* of that end, to present to the other */
    bool lacks_key[2];
    bool has_failed;
};

static enum tls_end other(enum tls_end end)
{
    return end == TLS_CLIENT ? TLS_SERVER : TLS_CLIENT;
}

/* ---- what the client asks for ---- */

/* The list in an extension, after its length of so many bytes. Null if there is none. */
static const uint8_t *find_list(SSL *hello, unsigned type, size_t skipped, size_t *ret_size)
{
    const uint8_t *at;
    if (!SSL_client_hello_get0_ext(hello, type, &at, ret_size) || *ret_size <= skipped)
        return NULL;
    *ret_size -= skipped;
    return at + skipped;
}

static void copy_hello(SSL *hello, SSL *to)
{
    char name[TLSEXT_MAXLEN_host_name + 1] = "";
    size_t size;
    const uint8_t *at = find_list(hello, TLSEXT_TYPE_server_name, 5, &size);
    if (at && size < sizeof name)
        (void)SSL_set_tlsext_host_name(to, memcpy(name, at, size));
    at = find_list(hello, TLSEXT_TYPE_application_layer_protocol_negotiation, 2, &size);
    if (at && memmem(at, size, HTTP_1, strlen(HTTP_1)))
        (void)SSL_set_alpn_protos(to, (const uint8_t *)HTTP_1, strlen(HTTP_1));
    else if (at)
        (void)SSL_set_alpn_protos(to, at, (unsigned)size);
    at = find_list(hello, TLSEXT_TYPE_supported_versions, 1, &size);
    if (!at || !memmem(at, size, "\3\4", 2))
        (void)SSL_set_max_proto_version(to, TLS1_2_VERSION);
}

static int on_hello(SSL *hello, int *, void *)
{
    struct tls_relay *r = SSL_get_app_data(hello);
    if (!r->has_hello)
        copy_hello(hello, r->with[TLS_SERVER]);
    r->has_hello = true;
    return r->has_identity[TLS_SERVER] ? SSL_CLIENT_HELLO_SUCCESS : SSL_CLIENT_HELLO_RETRY;
}

static int choose_protocol(SSL *s, const uint8_t **ret, uint8_t *ret_size, const uint8_t *,
                           unsigned, void *)
{
    const struct tls_relay *r = SSL_get_app_data(s);
    unsigned size;
    SSL_get0_alpn_selected(r->with[TLS_SERVER], ret, &size);
    *ret_size = (uint8_t)size;
    return size > 0 ? SSL_TLSEXT_ERR_OK : SSL_TLSEXT_ERR_NOACK;
}

/* ---- certificates ---- */

static int accept_any(X509_STORE_CTX *, void *)
{
    return 1;
}

static int await_client(SSL *s, void *)
{
    const struct tls_relay *r = SSL_get_app_data(s);
    return r->has_identity[TLS_CLIENT] ? 1 : -1;
}

static int refuse_password(char *, int, int, void *)
{
    return -1;
}

/* The caller frees it. Null if the end has none for this certificate. */
static EVP_PKEY *find_key(const struct tls_relay *r, enum tls_end end, const X509 *certificate)
{
    EVP_PKEY *key = NULL;
    const char *text;
    for (size_t i = 0; !key && (text = r->keys(r->cookie, end, i)); i++) {
        BIO *file = BIO_new_mem_buf(text, -1);
        while (file &&
               (key = PEM_read_bio_PrivateKey_ex(file, NULL, refuse_password, NULL, tls_library(),
                                                 NULL)) &&
               !X509_check_private_key(certificate, key))
            EVP_PKEY_free(key);
        BIO_free(file);
    }
    ERR_clear_error();
    return key;
}

/* Present an end's certificates, if it has sent any, to the other. */
static void take_identity(struct tls_relay *r, enum tls_end end)
{
    X509 *own = SSL_get0_peer_certificate(r->with[end]);
    r->has_identity[end] = true;
    if (!own)
        return;
    STACK_OF(X509) *issuers = sk_X509_dup(SSL_get_peer_cert_chain(r->with[end]));
    EVP_PKEY *key = find_key(r, end, own);
    if (end == TLS_SERVER) /* only a server's chain begins with its own */
        (void)sk_X509_shift(issuers);
    r->lacks_key[end] = !key;
    r->has_failed |= !key || !SSL_use_cert_and_key(r->with[other(end)], own, key, issuers, 1);
    EVP_PKEY_free(key);
    sk_X509_free(issuers);
}

static void take_server(struct tls_relay *r)
{
    SSL *client = r->with[TLS_CLIENT], *server = r->with[TLS_SERVER];
    const STACK_OF(X509_NAME) *authorities = SSL_get0_peer_CA_list(server);
    (void)SSL_set_max_proto_version(client, SSL_version(server));
    if (SSL_want_x509_lookup(server))
        SSL_set_verify(client, SSL_VERIFY_PEER, NULL);
    if (authorities)
        SSL_set0_CA_list(client, SSL_dup_CA_list(authorities));
    take_identity(r, TLS_SERVER);
}

/* ---- sessions ---- */

static void check(struct tls_relay *r, enum tls_end end, int result)
{
    const int error = SSL_get_error(r->with[end], result);
    r->has_failed |= error == SSL_ERROR_SSL || error == SSL_ERROR_SYSCALL;
    ERR_clear_error();
}

static void shake_hands(struct tls_relay *r, enum tls_end end)
{
    if (tls_relay_is_shaking_hands(r, end))
        check(r, end, SSL_do_handshake(r->with[end]));
}

static void advance(struct tls_relay *r)
{
    SSL *server = r->with[TLS_SERVER];
    shake_hands(r, TLS_CLIENT);
    if (!r->has_hello)
        return;
    if (!r->has_failed && !r->has_identity[TLS_CLIENT] && SSL_is_init_finished(r->with[TLS_CLIENT]))
        take_identity(r, TLS_CLIENT);
    const size_t pending = tls_relay_pending(r, TLS_SERVER);
    shake_hands(r, TLS_SERVER);
    const bool has_flight =
        SSL_want_x509_lookup(server) || tls_relay_pending(r, TLS_SERVER) > pending;
    if (r->has_failed || r->has_identity[TLS_SERVER] || !has_flight ||
        !SSL_get0_peer_certificate(server))
        return;
    take_server(r);
    shake_hands(r, TLS_CLIENT);
}

static SSL_CTX *shared_context(void)
{
    static SSL_CTX *context;
    tls_library_draw_from(NULL);
    if (context || !tls_library() || !(context = SSL_CTX_new_ex(tls_library(), NULL, TLS_method())))
        return context;
    SSL_CTX_set_security_level(context, 0);
    (void)SSL_CTX_set_min_proto_version(context, TLS1_VERSION);
    (void)SSL_CTX_set_ciphersuites(context, SUITES);
    (void)SSL_CTX_set_cipher_list(context, CIPHERS);
    (void)SSL_CTX_set1_groups_list(context, GROUPS);
    (void)SSL_CTX_set1_sigalgs_list(context, SIGNATURES);
    (void)SSL_CTX_set_options(context, SSL_OP_NO_TICKET | SSL_OP_LEGACY_SERVER_CONNECT);
    (void)SSL_CTX_set_num_tickets(context, 0);
    (void)SSL_CTX_set_session_cache_mode(context, SSL_SESS_CACHE_OFF);
    (void)SSL_CTX_set_mode(context, SSL_MODE_NO_AUTO_CHAIN);
    SSL_CTX_set_cert_verify_callback(context, accept_any, NULL);
    SSL_CTX_set_client_hello_cb(context, on_hello, NULL);
    SSL_CTX_set_alpn_select_cb(context, choose_protocol, NULL);
    return context;
}

struct tls_relay *tls_relay_open(uint64_t seed, tls_key_source *keys, void *cookie)
{
    SSL_CTX *context = shared_context();
    struct tls_relay *r = context ? OPENSSL_zalloc(sizeof *r) : NULL;
    if (!r)
        return NULL;
    *r = (struct tls_relay){.random = {seed}, .keys = keys, .cookie = cookie};
    for (int end = TLS_CLIENT; end <= TLS_SERVER; end++) {
        SSL *s = r->with[end] = SSL_new(context);
        if (s)
            SSL_set_bio(s, BIO_new(BIO_s_mem()), BIO_new(BIO_s_mem()));
        if (!s || !SSL_get_rbio(s) || !SSL_get_wbio(s) || !SSL_set_app_data(s, r)) {
            tls_relay_close(r);
            return NULL;
        }
    }
    SSL_set_accept_state(r->with[TLS_CLIENT]);
    SSL_set_connect_state(r->with[TLS_SERVER]);
    SSL_set_cert_cb(r->with[TLS_SERVER], await_client, NULL);
    return r;
}

void tls_relay_close(struct tls_relay *r)
{
    tls_library_draw_from(NULL);
    if (!r)
        return;
    SSL_free(r->with[TLS_CLIENT]);
    SSL_free(r->with[TLS_SERVER]);
    OPENSSL_free(r);
}

/* ---- data ---- */

static void append(BIO *buffer, const void *data, size_t size)
{
    (void)BIO_write_ex(buffer, data, size, &(size_t){0});
}

void tls_relay_take(struct tls_relay *r, enum tls_end from, const void *data, size_t size)
{
    BIO *onward = SSL_get_wbio(r->with[other(from)]);
    const bool had_failed = r->has_failed;
    tls_library_draw_from(&r->random);
    if (!had_failed) {
        append(SSL_get_rbio(r->with[from]), data, size);
        advance(r);
    }
    if (r->has_failed && !had_failed && from == TLS_CLIENT) /* the server must not finish */
        (void)BIO_reset(onward);
    if (r->has_failed)
        append(onward, data, size);
}

static bool is_established(const struct tls_relay *r)
{
    return !r->has_failed && r->has_identity[TLS_CLIENT] &&
           !tls_relay_is_shaking_hands(r, TLS_SERVER);
}

size_t tls_relay_decrypt(struct tls_relay *r, enum tls_end from, void *room, size_t size)
{
    static const char bad_record[] = "\x15\3\3\0\2\2\x14"; /* an alert that is not encrypted */
    size_t done = 0;
    tls_library_draw_from(&r->random);
    if (!is_established(r))
        return 0;
    check(r, from, SSL_read_ex(r->with[from], room, size, &done));
    if (r->has_failed)
        append(SSL_get_wbio(r->with[other(from)]), bad_record, sizeof bad_record - 1);
    return done;
}

void tls_relay_encrypt(struct tls_relay *r, enum tls_end to, const void *data, size_t size)
{
    tls_library_draw_from(&r->random);
    if (SSL_is_init_finished(r->with[to]))
        check(r, to, SSL_write_ex(r->with[to], data, size, &(size_t){0}));
}

void tls_relay_finish(struct tls_relay *r, enum tls_end to)
{
    tls_library_draw_from(&r->random);
    if (is_established(r) && !(SSL_get_shutdown(r->with[to]) & SSL_SENT_SHUTDOWN))
        (void)SSL_shutdown(r->with[to]);
    ERR_clear_error();
}

size_t tls_relay_pending(const struct tls_relay *r, enum tls_end to)
{
    return BIO_ctrl_pending(SSL_get_wbio(r->with[to]));
}

void tls_relay_give(struct tls_relay *r, enum tls_end to, void *room)
{
    (void)BIO_read_ex(SSL_get_wbio(r->with[to]), room, tls_relay_pending(r, to), &(size_t){0});
}

bool tls_relay_is_shaking_hands(const struct tls_relay *r, enum tls_end with)
{
    return !r->has_failed && !SSL_is_init_finished(r->with[with]);
}

bool tls_relay_has_ended(const struct tls_relay *r, enum tls_end end)
{
    return SSL_get_shutdown(r->with[end]) & SSL_RECEIVED_SHUTDOWN;
}

bool tls_relay_lacks_key(const struct tls_relay *r, enum tls_end end)
{
    return r->lacks_key[end];
}
