/* SPDX-License-Identifier: Apache-2.0 */
/* Two transfers in opposite directions lock their accounts in opposite orders. */
#include <pthread.h>

enum { FIXED = 0 };

static struct account {
    pthread_mutex_t lock;
    int balance;
} accounts[2] = {{PTHREAD_MUTEX_INITIALIZER, 5}, {PTHREAD_MUTEX_INITIALIZER, 5}};

static void *transfer(void *payer)
{
    struct account *from = payer, *to = &accounts[from == accounts];
    pthread_mutex_lock(FIXED ? &accounts[0].lock : &from->lock);
    pthread_mutex_lock(FIXED ? &accounts[1].lock : &to->lock); /* the race */
    from->balance--;
    to->balance++;
    pthread_mutex_unlock(&to->lock);
    pthread_mutex_unlock(&from->lock);
    return NULL;
}

int main(void)
{
    pthread_t other;
    pthread_create(&other, NULL, transfer, &accounts[1]);
    transfer(&accounts[0]);
    pthread_join(other, NULL);
    return accounts[0].balance != accounts[1].balance;
}
