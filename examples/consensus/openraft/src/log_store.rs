// SPDX-License-Identifier: Apache-2.0
//! Keeps the log and the vote in raft-log, the write-ahead log by OpenRaft's author.
use std::ops::{Bound, RangeBounds};
use std::sync::{Arc, Mutex, MutexGuard};
use std::{fs, io, path::Path};

use openraft::storage::{IOFlushed, RaftLogStorage};
use openraft::type_config::alias::{EntryOf, LogIdOf, VoteOf};
use openraft::type_config::TypeConfigExt;
use openraft::{LogIdOptionExt, LogState, RaftLogReader};
use raft_log::api::raft_log_writer::RaftLogWriter;
use raft_log::codeq::{Decode, Encode};
use raft_log::{Config, RaftLog};
use serde::{de::DeserializeOwned, Serialize};

use crate::{lines, Types};

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Json<T>(T);

impl<T: Serialize> Encode for Json<T> {
    fn encode<W: io::Write>(&self, writer: W) -> io::Result<usize> {
        serde_json::to_vec(&self.0)?.encode(writer)
    }
}

impl<T: DeserializeOwned> Decode for Json<T> {
    fn decode<R: io::Read>(reader: R) -> io::Result<Self> {
        Ok(Json(serde_json::from_slice(&Vec::decode(reader)?)?))
    }
}

/// The callback, and the last entry that it waits for.
pub struct Flushed(IOFlushed<Types>, Option<LogIdOf<Types>>);

impl raft_log::Callback for Flushed {
    fn send(self, result: io::Result<()>) {
        if result.is_ok() && self.1.is_some() {
            println!("raft synced {}", lines::position(self.1));
        }
        self.0.io_completed(result);
    }
}

impl raft_log::Types for Types {
    type LogId = Json<LogIdOf<Types>>;
    type LogPayload = Vec<u8>;
    type Vote = Json<VoteOf<Types>>;
    type UserData = ();
    type Callback = Flushed;

    fn log_index(id: &Self::LogId) -> u64 {
        id.0.index
    }

    fn payload_size(payload: &Vec<u8>) -> u64 {
        payload.len() as u64
    }
}

#[derive(Clone)]
pub struct LogStore(Arc<Mutex<RaftLog<Types>>>);

impl LogStore {
    pub async fn open(directory: &Path) -> io::Result<Self> {
        let mut config = Config::new(directory.join("log").display());
        // Small enough that a run removes chunks, and reads entries back from them.
        config.wal.chunk_max_records = Some(32);
        config.wal.read_buffer_size = Some(4096);
        config.log_cache_max_items = Some(4);
        fs::create_dir_all(&config.wal.dir)?;
        fs::File::open(directory)?.sync_all()?;
        let store = Self(Arc::new(Mutex::new(RaftLog::open(Arc::new(config))?)));
        store.sync().await?; // OpenRaft assumes that what a killed process left is durable
        Ok(store)
    }

    pub async fn report_loaded(&mut self) -> io::Result<()> {
        self.read_vote().await?.inspect(lines::vote);
        self.try_get_log_entries(..).await?.iter().for_each(|entry| lines::entry("entry", entry));
        println!("raft loaded");
        Ok(())
    }

    fn log(&self) -> MutexGuard<'_, RaftLog<Types>> {
        self.0.lock().unwrap()
    }

    async fn sync(&self) -> io::Result<()> {
        let (sender, receiver) = Types::oneshot();
        self.log().flush(true, Some(Flushed(IOFlushed::signal(sender), None)))?;
        receiver.await.map_err(io::Error::other)?
    }
}

impl RaftLogReader<Types> for LogStore {
    async fn try_get_log_entries<R>(&mut self, range: R) -> io::Result<Vec<EntryOf<Types>>>
    where
        R: RangeBounds<u64>,
    {
        let start = match range.start_bound() {
            Bound::Included(index) => *index,
            Bound::Excluded(index) => index + 1,
            Bound::Unbounded => 0,
        };
        let end = match range.end_bound() {
            Bound::Included(index) => index + 1,
            Bound::Excluded(index) => *index,
            Bound::Unbounded => u64::MAX,
        };
        self.log().read(start, end).map(|record| Ok(serde_json::from_slice(&record?.1)?)).collect()
    }

    async fn read_vote(&mut self) -> io::Result<Option<VoteOf<Types>>> {
        Ok(self.log().log_state().vote().map(|vote| vote.0))
    }
}

impl RaftLogStorage<Types> for LogStore {
    type LogReader = Self;

    async fn get_log_reader(&mut self) -> Self {
        self.clone()
    }

    async fn get_log_state(&mut self) -> io::Result<LogState<Types>> {
        let log = self.log();
        Ok(LogState {
            last_purged_log_id: log.log_state().purged().map(|id| id.0),
            last_log_id: log.log_state().last().map(|id| id.0),
        })
    }

    async fn save_vote(&mut self, vote: &VoteOf<Types>) -> io::Result<()> {
        self.log().save_vote(Json(*vote))?;
        self.sync().await.inspect(|()| lines::vote(vote))
    }

    /// Saving this is optional, so it can wait for the next sync.
    async fn save_committed(&mut self, committed: Option<LogIdOf<Types>>) -> io::Result<()> {
        println!("raft commit {}", committed.next_index());
        committed.map_or(Ok(()), |id| self.log().commit(Json(id)).map(drop))
    }

    async fn read_committed(&mut self) -> io::Result<Option<LogIdOf<Types>>> {
        Ok(self.log().log_state().committed().map(|id| id.0))
    }

    async fn append<I>(&mut self, entries: I, callback: IOFlushed<Types>) -> io::Result<()>
    where
        I: IntoIterator<Item = EntryOf<Types>>,
    {
        let mut log = self.log();
        for entry in entries {
            lines::entry("queued", &entry);
            log.append([(Json(entry.log_id), serde_json::to_vec(&entry)?)])?;
        }
        let last = log.log_state().last().map(|id| id.0);
        log.flush(true, Some(Flushed(callback, last)))
    }

    async fn truncate_after(&mut self, last: Option<LogIdOf<Types>>) -> io::Result<()> {
        println!("raft cut {} {}", last.next_index() + 1, u32::MAX);
        self.log().truncate(last.next_index())?;
        self.sync().await
    }

    async fn purge(&mut self, last: LogIdOf<Types>) -> io::Result<()> {
        println!("raft cut 1 {}", last.index + 1);
        self.log().purge(Json(last))?;
        self.sync().await
    }
}
