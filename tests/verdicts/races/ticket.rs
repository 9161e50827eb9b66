// SPDX-License-Identifier: Apache-2.0
//! A counter is read under a lock, and written after taking the lock again.
use std::sync::Mutex;

enum Version {
    FIXED = 0,
}

fn take_ticket(last: &Mutex<u32>) -> u32 {
    let seen = *last.lock().unwrap();
    let mut guard = last.lock().unwrap(); // the race
    *guard = 1 + if Version::FIXED as u8 == 1 { *guard } else { seen };
    *guard
}

#[test]
fn tickets_start_at_one() {
    assert_eq!(take_ticket(&Mutex::new(0)), 1);
}

#[test]
fn tickets_differ() {
    static LAST: Mutex<u32> = Mutex::new(0);
    let other = std::thread::spawn(|| take_ticket(&LAST));
    assert_ne!(take_ticket(&LAST), other.join().unwrap());
}
