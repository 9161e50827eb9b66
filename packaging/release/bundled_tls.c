/* SPDX-License-Identifier: Apache-2.0 */
/* Makes Debian's OpenSSL and libcurl, which the release archive bundles, work on any distribution.
 * Linked with --wrap. It sets no environment variable, because actions would inherit it. */
#include <curl/curl.h>
#include <openssl/conf.h>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <sysexits.h>
#include <unistd.h>

int __real_SSL_CTX_set_default_verify_paths(SSL_CTX *context);
CURL *__real_curl_easy_init(void);

/* The host's configuration is written for the host's OpenSSL, and may name providers and
 * algorithms that ours lacks. */
__attribute__((constructor)) static void configure_openssl(void)
{
    const char *path = getenv("MUSTER_OPENSSL_CONF");
    (void)OPENSSL_init_crypto(OPENSSL_INIT_NO_LOAD_CONFIG, NULL);
    if (path && path[0] && CONF_modules_load_file(path, NULL, 0) <= 0) {
        fprintf(stderr, "cannot use MUSTER_OPENSSL_CONF '%s':\n", path);
        ERR_print_errors_fp(stderr);
        exit(EX_DATAERR);
    }
}

/* The file of the CAs that this host trusts; null if it has none. */
static const char *system_ca_file(void)
{
    static const char *const paths[] = {
        "/etc/ssl/certs/ca-certificates.crt",                /* Debian, Ubuntu, Arch */
        "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem", /* Fedora, RHEL */
        "/etc/pki/tls/certs/ca-bundle.crt",
        "/etc/ssl/ca-bundle.pem", /* SUSE */
        "/etc/ssl/cert.pem",
    };
    for (size_t i = 0; i < sizeof paths / sizeof *paths; i++)
        if (access(paths[i], F_OK) == 0)
            return paths[i];
    return NULL;
}

int __wrap_SSL_CTX_set_default_verify_paths(SSL_CTX *context)
{
    const bool has_file = getenv(X509_get_default_cert_file_env()) ||
                          access(X509_get_default_cert_file(), F_OK) == 0;
    const char *path = has_file ? NULL : system_ca_file();
    if (path && SSL_CTX_load_verify_locations(context, path, NULL) != 1)
        ERR_clear_error(); /* as OpenSSL does for its own file: the handshake reports it */
    return __real_SSL_CTX_set_default_verify_paths(context);
}

CURL *__wrap_curl_easy_init(void)
{
    CURL *curl = __real_curl_easy_init();
    const char *path = system_ca_file();
    if (curl && path)
        (void)curl_easy_setopt(curl, CURLOPT_CAINFO, path);
    return curl;
}
