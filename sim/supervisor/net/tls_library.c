/* SPDX-License-Identifier: Apache-2.0 */
/* See tls_library.h. The generator is a provider of OpenSSL with one algorithm. */
#include "sim/supervisor/net/tls_library.h"

#include <openssl/core_dispatch.h>
#include <openssl/core_names.h>
#include <openssl/evp.h>
#include <openssl/provider.h>
#include <openssl/rand.h>

#define NAME        "muster-seeded"
#define STRENGTH    1024 /* bits that it claims */
#define REQUEST_MAX (1 << 16)

static struct muster_random spare, *current;

void tls_library_draw_from(struct muster_random *random)
{
    current = random;
}

static void *create(void *, void *, const OSSL_DISPATCH *)
{
    return &spare;
}

static void destroy(void *)
{
}

static int instantiate(void *, unsigned, int, const unsigned char *, size_t, const OSSL_PARAM *)
{
    return 1;
}

static int succeed(void *)
{
    return 1;
}

static int generate(void *, unsigned char *out, size_t size, unsigned, int, const unsigned char *,
                    size_t)
{
    for (size_t i = 0; i < size; i++)
        out[i] = (unsigned char)muster_random_next(current ? current : &spare);
    return 1;
}

static int describe(void *, OSSL_PARAM all[])
{
    OSSL_PARAM *state = OSSL_PARAM_locate(all, OSSL_RAND_PARAM_STATE);
    OSSL_PARAM *strength = OSSL_PARAM_locate(all, OSSL_RAND_PARAM_STRENGTH);
    OSSL_PARAM *most = OSSL_PARAM_locate(all, OSSL_RAND_PARAM_MAX_REQUEST);
    return (!state || OSSL_PARAM_set_int(state, EVP_RAND_STATE_READY)) &&
           (!strength || OSSL_PARAM_set_uint(strength, STRENGTH)) &&
           (!most || OSSL_PARAM_set_size_t(most, REQUEST_MAX));
}

#define FUNCTION(id, function) {OSSL_FUNC_##id, (void (*)(void))(function)}

static const OSSL_ALGORITHM *list_algorithms(void *, int operation, int *ret_may_change)
{
    static const OSSL_DISPATCH functions[] = {FUNCTION(RAND_NEWCTX, create),
                                              FUNCTION(RAND_FREECTX, destroy),
                                              FUNCTION(RAND_INSTANTIATE, instantiate),
                                              FUNCTION(RAND_UNINSTANTIATE, succeed),
                                              FUNCTION(RAND_GENERATE, generate),
                                              FUNCTION(RAND_ENABLE_LOCKING, succeed),
                                              FUNCTION(RAND_GET_CTX_PARAMS, describe),
                                              {0}};
    static const OSSL_ALGORITHM generators[] = {{NAME, "provider=" NAME, functions}, {0}};
    *ret_may_change = 0;
    return operation == OSSL_OP_RAND ? generators : NULL;
}

static int start_provider(const OSSL_CORE_HANDLE *, const OSSL_DISPATCH *,
                          const OSSL_DISPATCH **ret_functions, void **ret_context)
{
    static const OSSL_DISPATCH functions[] = {FUNCTION(PROVIDER_QUERY_OPERATION, list_algorithms),
                                              {0}};
    *ret_functions = functions;
    *ret_context = NULL;
    return 1;
}

OSSL_LIB_CTX *tls_library(void)
{
    static OSSL_LIB_CTX *library;
    if (library || !OPENSSL_init_crypto(OPENSSL_INIT_NO_LOAD_CONFIG, NULL))
        return library;
    OSSL_LIB_CTX *new = OSSL_LIB_CTX_new();
    if (new && OSSL_PROVIDER_add_builtin(new, NAME, start_provider) &&
        OSSL_PROVIDER_load(new, NAME) && OSSL_PROVIDER_load(new, "default") &&
        RAND_set_DRBG_type(new, NAME, NULL, NULL, NULL) &&
        RAND_set_seed_source_type(new, NAME, NULL))
        library = new;
    else
        OSSL_LIB_CTX_free(new);
    return library;
}
