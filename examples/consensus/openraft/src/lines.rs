// SPDX-License-Identifier: Apache-2.0
//! The `raft` lines of docs/reference/consensus.md. Their indexes begin at 1, and OpenRaft's at 0.
use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::Mutex;

use openraft::raft::{AppendEntriesRequest, VoteRequest};
use openraft::type_config::alias::{EntryOf, LogIdOf, VoteOf};
use openraft::{EntryPayload, LogIdOptionExt};

use crate::{state_machine::Meta, Types};

type Position = Option<LogIdOf<Types>>;

/// Prints a line, unless the last one of this kind and peer was the same.
fn changed(kind: &'static str, peer: u64, words: String) {
    static LAST: Mutex<BTreeMap<(&str, u64), String>> = Mutex::new(BTreeMap::new());
    let mut last = LAST.lock().unwrap();
    if last.insert((kind, peer), words.clone()).as_ref() != Some(&words) {
        println!("raft {kind} n{peer} {words}");
    }
}

/// "INDEX TERM".
pub fn position(id: Position) -> String {
    format!("{} {}", id.next_index(), id.map_or(0, |id| id.leader_id.term))
}

fn voters(joint: &[BTreeSet<u64>]) -> String {
    let names = |ids: &BTreeSet<u64>| ids.iter().map(|id| format!("n{id}")).collect::<Vec<_>>();
    joint.iter().map(|ids| names(ids).join(",")).collect::<Vec<_>>().join("|")
}

pub fn vote(vote: &VoteOf<Types>) {
    let (term, node) = (vote.leader_id.term, vote.leader_id.voted_for);
    println!("raft term {term}\nraft vote {term} n{node}");
}

pub fn entry(kind: &str, entry: &EntryOf<Types>) {
    let mut hasher = DefaultHasher::new();
    entry.payload.to_string().hash(&mut hasher);
    let change = match &entry.payload {
        EntryPayload::Membership(members) => voters(members.get_joint_config()),
        _ => "-".into(),
    };
    println!("raft {kind} {} {} {change}", position(Some(entry.log_id)), hasher.finish() as u32);
}

pub fn snapshot(meta: &Meta) {
    let voters = voters(meta.last_membership.membership().get_joint_config());
    println!("raft snapshot {} {voters}", position(meta.last_log_id));
}

pub fn request(kind: &str, to: u64, rpc: &VoteRequest<Types>) {
    println!("raft {kind} n{to} {} {}", rpc.vote.leader_id.term, position(rpc.last_log_id));
}

pub fn reply(kind: &str, to: &VoteOf<Types>) {
    println!("raft {kind} n{} {}", to.leader_id.voted_for, to.leader_id.term);
}

pub fn last_of(rpc: &AppendEntriesRequest<Types>) -> Position {
    rpc.entries.last().map(|entry| entry.log_id).or(rpc.prev_log_id)
}

pub fn append(to: u64, vote: &VoteOf<Types>, last: Position, commit: Position) {
    let (term, commit) = (vote.leader_id.term, commit.next_index());
    changed("append", to, format!("{term} {} {commit}", position(last)));
}

pub fn ack(to: &VoteOf<Types>, last: Position) {
    changed("ack", to.leader_id.voted_for, format!("{} {}", to.leader_id.term, last.next_index()));
}

/// The peers that have answered since the latest read began.
static HEARD: Mutex<BTreeSet<u64>> = Mutex::new(BTreeSet::new());

pub fn ask(id: &serde_json::Value) {
    let mut heard = HEARD.lock().unwrap();
    heard.clear();
    println!("raft ask {id}");
}

pub fn heard(from: u64) {
    let mut heard = HEARD.lock().unwrap();
    if heard.insert(from) {
        println!("raft heard n{from}");
    }
}
