// SPDX-License-Identifier: Apache-2.0
// Behaves like journal.c.
use std::{fs::File, io::Write, path::Path, thread, time::Duration};

struct Log {
    file: File,
    entries: u32,
}

impl Log {
    fn flush(&self) {
        self.file.sync_all().unwrap(); // syncs
    }

    fn cut(&self) {
        println!("cut"); // cuts
        self.flush();
        println!("done");
    }

    fn append(&mut self) {
        self.file.write_all(b"entry\n").unwrap();
        self.flush();
        self.entries += 1;
        if self.entries % 3 == 0 {
            self.cut();
        }
    }
}

fn repair() {
    println!("repair"); // repairs
}

fn compact() {
    println!("compact"); // compacts
}

fn main() {
    if Path::new("journal").exists() {
        repair();
    }
    if std::env::args().count() > 1 {
        compact();
    }
    let mut log = Log { file: File::create("journal").unwrap(), entries: 0 };
    loop {
        thread::sleep(Duration::from_secs(1));
        log.append();
    }
}
