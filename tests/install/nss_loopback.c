/* SPDX-License-Identifier: Apache-2.0 */
/* An NSS module that resolves every name to 127.0.0.1. It stands for LDAP, SSSD or mDNS. */
#include <netdb.h>
#include <nss.h>
#include <stddef.h>

enum nss_status _nss_loopback_gethostbyname4_r(const char *name, struct gaih_addrtuple **ret,
                                               char *buffer, size_t size, int *error,
                                               int *host_error, int32_t *ttl)
{
    static _Thread_local struct gaih_addrtuple address;
    (void)name, (void)buffer, (void)size, (void)error, (void)host_error, (void)ttl;
    if (!*ret)
        *ret = &address;
    **ret = (struct gaih_addrtuple){.family = AF_INET};
    (*ret)->addr[0] = htonl(INADDR_LOOPBACK);
    return NSS_STATUS_SUCCESS;
}
