// SPDX-License-Identifier: Apache-2.0
//! A map in memory. After a restart, OpenRaft rebuilds it from the snapshot file and the log.
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};
use std::{fmt, fs, io};

use futures_util::{Stream, TryStreamExt};
use openraft::storage::{EntryResponder, RaftStateMachine};
use openraft::type_config::alias::{LogIdOf, SnapshotMetaOf, SnapshotOf, StoredMembershipOf};
use openraft::{EntryPayload, RaftSnapshotBuilder, StoredMembership};
use serde::{Deserialize, Serialize};

use crate::{lines, report_voters, setting, Types};

pub type Meta = SnapshotMetaOf<Types>;
pub type Snapshot = SnapshotOf<Types, Data>;

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Write {
    key: String,
    value: u64,
}

impl fmt::Display for Write {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        write!(f, "{}={}", self.key, self.value)
    }
}

#[derive(Clone, Default, Serialize, Deserialize)]
pub struct Data {
    values: BTreeMap<String, u64>,
    count: u64,
    padding: String,
}

#[derive(Clone)]
pub struct StateMachine {
    directory: PathBuf,
    live: Arc<Mutex<(Meta, Data)>>,
    saved: Arc<tokio::sync::Mutex<Option<(Meta, Data)>>>,
}

impl StateMachine {
    pub fn open(directory: &Path) -> io::Result<Self> {
        let saved = match fs::read(directory.join("snapshot")) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => None,
            bytes => Some(serde_json::from_slice(&bytes?)?),
        };
        saved.iter().for_each(|(meta, _)| lines::snapshot(meta));
        let saved = Arc::new(tokio::sync::Mutex::new(saved));
        Ok(Self { directory: directory.into(), live: Arc::default(), saved })
    }

    pub fn get(&self, key: &str) -> Option<u64> {
        self.live.lock().unwrap().1.values.get(key).copied()
    }

    /// Replaces the snapshot durably, unless a newer one was installed while this one was built.
    async fn save(&self, meta: &Meta, data: &Data) -> io::Result<()> {
        let mut saved = self.saved.lock().await;
        if saved.as_ref().is_some_and(|(other, _)| other.last_log_id > meta.last_log_id) {
            return Ok(());
        }
        let (directory, bytes) = (self.directory.clone(), serde_json::to_vec(&(meta, data))?);
        let write = move || {
            let temporary = directory.join("snapshot.tmp");
            fs::write(&temporary, bytes)?;
            fs::File::open(&temporary)?.sync_all()?;
            fs::rename(temporary, directory.join("snapshot"))?;
            fs::File::open(directory)?.sync_all()
        };
        tokio::task::spawn_blocking(write).await??;
        lines::snapshot(meta);
        *saved = Some((meta.clone(), data.clone()));
        Ok(())
    }
}

impl RaftSnapshotBuilder<Types> for StateMachine {
    type SnapshotData = Data;

    async fn build_snapshot(&mut self) -> io::Result<Snapshot> {
        let (meta, mut data) = self.live.lock().unwrap().clone();
        data.padding = " ".repeat(setting("SNAPSHOT_PADDING", 0) as usize);
        println!("snapshot {}", data.count);
        self.save(&meta, &data).await?;
        Ok(Snapshot { meta, snapshot: data })
    }
}

impl RaftStateMachine<Types> for StateMachine {
    type SnapshotData = Data;
    type SnapshotBuilder = Self;

    async fn applied_state(
        &mut self,
    ) -> io::Result<(Option<LogIdOf<Types>>, StoredMembershipOf<Types>)> {
        let meta = self.live.lock().unwrap().0.clone();
        Ok((meta.last_log_id, meta.last_membership))
    }

    async fn apply<S>(&mut self, mut entries: S) -> io::Result<()>
    where
        S: Stream<Item = io::Result<EntryResponder<Types>>> + Unpin + Send,
    {
        while let Some((entry, responder)) = entries.try_next().await? {
            let (meta, data) = &mut *self.live.lock().unwrap();
            meta.last_log_id = Some(entry.log_id);
            println!("raft apply {}", lines::position(meta.last_log_id));
            match entry.payload {
                EntryPayload::Blank => {}
                EntryPayload::Membership(members) => {
                    report_voters(members.get_joint_config());
                    meta.last_membership = StoredMembership::new(meta.last_log_id, members);
                }
                EntryPayload::Normal(Write { key, value }) => {
                    data.values.insert(key, value);
                    data.count += 1;
                    println!("applied {} {value}", data.count);
                }
            }
            if let Some(responder) = responder {
                responder.send(());
            }
        }
        Ok(())
    }

    async fn get_snapshot_builder(&mut self) -> Self {
        self.clone()
    }

    async fn install_snapshot(&mut self, meta: &Meta, data: Data) -> io::Result<()> {
        self.save(meta, &data).await?;
        println!("restored {}", data.count);
        report_voters(meta.last_membership.membership().get_joint_config());
        *self.live.lock().unwrap() = (meta.clone(), data);
        Ok(())
    }

    async fn get_current_snapshot(&mut self) -> io::Result<Option<Snapshot>> {
        Ok(self.saved.lock().await.clone().map(|(meta, snapshot)| Snapshot { meta, snapshot }))
    }
}
