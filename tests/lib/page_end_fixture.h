/* SPDX-License-Identifier: Apache-2.0 */
/* Memory that ends where an unreadable page begins. Reading a byte too far crashes the test, also
 * in a build without a sanitizer. Use it with TESTS_SHARE(page_end_map, page_end_unmap). */
#ifndef MUSTER_TESTS_LIB_PAGE_END_FIXTURE_H
#define MUSTER_TESTS_LIB_PAGE_END_FIXTURE_H

#include "core/types.h"
#include "tests/lib/unit_test.h"

#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

static uint8_t *two_pages;
static size_t page_size;

static inline int page_end_map(void **state)
{
    page_size = (size_t)sysconf(_SC_PAGESIZE);
    two_pages =
        mmap(NULL, 2 * page_size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    return two_pages == MAP_FAILED ? -1 : mprotect(two_pages + page_size, page_size, PROT_NONE);
}

static inline int page_end_unmap(void **state)
{
    return munmap(two_pages, 2 * page_size);
}

/* Copy the data to the end of the readable page. The copy is valid until the next call. */
static inline struct muster_bytes at_page_end(const void *data, size_t size)
{
    assert_true(size <= page_size);
    return (struct muster_bytes){memcpy(two_pages + page_size - size, data, size), size};
}

static inline struct muster_bytes text_at_page_end(const char *text)
{
    return at_page_end(text, strlen(text));
}

#endif
