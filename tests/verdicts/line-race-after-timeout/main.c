/* SPDX-License-Identifier: Apache-2.0 */
/* One thread renews a session that has timed out, while another uses it. The renewal runs only
 * after a fault, and makes no system call. */
#include <assert.h>
#include <pthread.h>
#include <stdio.h>
#include <time.h>
#include <unistd.h>

int FIXED = 0;

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static int session, token;

static void renew(void)
{
    if (FIXED)
        pthread_mutex_lock(&lock);
    session++;
    token = session;
    if (FIXED)
        pthread_mutex_unlock(&lock);
}

static void *keep_alive(void *unused)
{
    for (time_t before = time(NULL); usleep(200000) == 0; before = time(NULL))
        if (time(NULL) > before + 1)
            renew();
    return unused;
}

int main(void)
{
    pthread_t thread;
    pthread_create(&thread, NULL, keep_alive, NULL);
    fputs("ready\n", stderr);
    for (;;) {
        usleep(300000);
        pthread_mutex_lock(&lock);
        assert(token == session);
        pthread_mutex_unlock(&lock);
    }
}
