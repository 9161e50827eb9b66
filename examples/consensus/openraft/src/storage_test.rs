// SPDX-License-Identifier: Apache-2.0
//! Checks the log store and the state machine with OpenRaft's own suite: `cargo test`.
use std::sync::atomic::{AtomicU32, Ordering};
use std::{env, fs, path::PathBuf, process};

use openraft::testing::log::{StoreBuilder, Suite};
use openraft::type_config::TypeConfigExt;
use openraft::StorageError;

use crate::{LogStore, StateMachine, Types};

struct Stores {
    root: PathBuf,
    count: AtomicU32,
}

impl StoreBuilder<Types, LogStore, StateMachine> for Stores {
    async fn build(&self) -> Result<((), LogStore, StateMachine), StorageError<Types>> {
        let directory = self.root.join(self.count.fetch_add(1, Ordering::Relaxed).to_string());
        Ok(((), LogStore::open(&directory).await.unwrap(), StateMachine::open(&directory).unwrap()))
    }
}

#[test]
fn storage_conforms() {
    let root = env::temp_dir().join(format!("openraft-node-{}", process::id()));
    fs::create_dir(&root).unwrap();
    Types::run(Suite::test_all(Stores { root: root.clone(), count: 0.into() })).unwrap();
    fs::remove_dir_all(root).unwrap();
}
