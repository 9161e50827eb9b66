// SPDX-License-Identifier: Apache-2.0

// A balance is checked and then changed, in two atomic steps.
package overdraft

import (
    "sync/atomic"
    "testing"
)

const FIXED = 0

func withdraw(balance *int32, done chan bool) {
    if FIXED == 1 {
        atomic.CompareAndSwapInt32(balance, 1, 0)
    } else if atomic.LoadInt32(balance) > 0 {
        atomic.AddInt32(balance, -1) // the race
    }
    done <- true
}

func check(t *testing.T, customers int) {
    balance, done := int32(1), make(chan bool)
    for i := 0; i < customers; i++ {
        go withdraw(&balance, done)
    }
    for i := 0; i < customers; i++ {
        <-done
    }
    if balance != 0 {
        t.Fatal("overdrawn")
    }
}

func TestOneCustomer(t *testing.T)  { check(t, 1) }
func TestTwoCustomers(t *testing.T) { check(t, 2) }
