// SPDX-License-Identifier: Apache-2.0
//! A key-value node on OpenRaft. docs/reference/consensus.md describes what it reads and prints.
mod lines;
mod log_store;
mod network;
mod state_machine;
#[cfg(test)]
mod storage_test;

use std::collections::{BTreeMap, BTreeSet};
use std::{env, io, path::Path, process, sync::Arc};

use openraft::async_runtime::WatchReceiver;
use openraft::errors::{ClientWriteError, RaftError};
use openraft::{ChangeMembers, Config, EmptyNode, ReadPolicy, SnapshotPolicy};
use serde_json::{json, Value};

use log_store::LogStore;
use state_machine::{StateMachine, Write};

openraft::declare_raft_types!(
    pub Types:
        D = Write,
        R = (),
        Node = EmptyNode,
        // The default allows several leaders in a term, which the suite would report.
        LeaderId = openraft::impls::leader_id_std::LeaderId<u64, u64>,
);
type Raft = openraft::Raft<Types, StateMachine>;
type Error = Box<dyn std::error::Error + Send + Sync>;

fn node_id(name: &str) -> Result<u64, Error> {
    Ok(name.trim_start_matches('n').parse()?)
}

/// The number in an environment variable, which the fuzzer varies.
fn setting(name: &str, usual: u64) -> u64 {
    env::var(name).map_or(usual, |text| text.parse().expect(name))
}

/// Prints the voters if they have changed.
fn report_voters(joint: &[BTreeSet<u64>]) {
    static REPORTED: std::sync::Mutex<Vec<BTreeSet<u64>>> = std::sync::Mutex::new(Vec::new());
    let names = |ids: &BTreeSet<u64>| ids.iter().map(|id| format!(" n{id}")).collect::<String>();
    let mut reported = REPORTED.lock().unwrap();
    if *reported != joint && !joint.is_empty() {
        println!("voters{}", joint.iter().map(names).collect::<Vec<_>>().join(" |"));
        *reported = joint.to_vec();
    }
}

/// Returns the reply without its id. After an error, no write has taken effect or ever will.
async fn perform(raft: &Raft, machine: &StateMachine, request: &Value) -> Result<Value, Error> {
    // The latest membership is in force even before the state machine gets it.
    let members = raft.server_metrics().borrow_watched().membership_config.clone();
    report_voters(members.membership().get_joint_config());
    let text = |field: &str| request[field].as_str().ok_or(format!("no {field}"));
    match text("f")? {
        "write" => match raft.client_write(serde_json::from_value(request.clone())?).await {
            Ok(_) => {}
            Err(RaftError::APIError(ClientWriteError::ForwardToLeader(error))) => Err(error)?,
            Err(error) => return Ok(json!({"type": "info", "error": error.to_string()})),
        },
        "read" => {
            lines::ask(&request["id"]);
            let position = raft.ensure_linearizable(ReadPolicy::ReadIndex).await?;
            println!("raft read {} {}", request["id"], position.index() + 1);
            return Ok(json!({"type": "ok", "value": machine.get(text("key")?)}));
        }
        "add" => {
            let id = node_id(text("value")?)?;
            raft.add_learner(id, EmptyNode {}, true).await?;
            raft.change_membership(ChangeMembers::AddVoterIds([id].into()), false).await?;
        }
        "remove" => {
            let ids = BTreeSet::from([node_id(text("value")?)?]);
            let stays_learner = request["id"].as_u64().is_some_and(|id| id % 2 == 0);
            raft.change_membership(ChangeMembers::RemoveVoters(ids), stays_learner).await?;
        }
        "transfer" if !raft.is_leader() => Err("not the leader")?,
        "transfer" => raft.trigger().transfer_leader(node_id(text("value")?)?).await?,
        other => Err(format!("unknown request {other}"))?,
    }
    Ok(json!({"type": "ok"}))
}

/// Prints changes of leadership, and ends the process if OpenRaft stops.
async fn watch(raft: Raft) {
    let mut changes = raft.server_metrics();
    let mut printed = None;
    loop {
        let now = changes.borrow_watched().clone();
        let term = now.state.is_leader().then_some(now.vote.leader_id.term);
        match term {
            _ if term == printed => {}
            Some(term) => println!("leader {term}"),
            None => println!("follower"),
        }
        printed = term;
        if changes.changed().await.is_err() {
            eprintln!("fatal: {:?}", raft.is_initialized().await.map_err(|e| e.to_string()));
            process::exit(1);
        }
    }
}

async fn start() -> Result<(Raft, StateMachine), Error> {
    let config = Config {
        heartbeat_interval: 150,
        election_timeout_min: 500,
        election_timeout_max: 1000,
        enable_pre_vote: Some(setting("PRE_VOTE", 1) != 0),
        // Without this, a leader that has lost its quorum can block an election; see README.md.
        quorum_loss_probe_interval: (setting("QUORUM_PROBE", 1) != 0).then_some(2000),
        install_snapshot_timeout: 2000,
        snapshot_policy: SnapshotPolicy::LogsSinceLast(setting("SNAPSHOT_ENTRIES", 10)),
        max_in_snapshot_log_to_keep: setting("TRAILING_ENTRIES", 5),
        max_payload_entries: setting("BATCH_ENTRIES", 4),
        ..Config::default()
    };
    let (id, directory) = (node_id(&env::var("MUSTER_NODE")?)?, env::var("MUSTER_STATE")?);
    println!("raft start");
    let mut log = LogStore::open(Path::new(&directory)).await?;
    let machine = StateMachine::open(Path::new(&directory))?;
    log.report_loaded().await?;
    let raft = Raft::new(id, Arc::new(config), network::Network, log, machine.clone()).await?;
    if !raft.is_initialized().await? {
        let mut voters = BTreeMap::new();
        for name in env::var("MUSTER_PEERS")?.split_whitespace() {
            voters.insert(node_id(name)?, EmptyNode {});
        }
        raft.initialize(voters).await?;
    }
    tokio::spawn(network::listen(raft.clone()));
    tokio::spawn(watch(raft.clone()));
    Ok((raft, machine))
}

fn main() -> Result<(), Error> {
    let mut builder = tokio::runtime::Builder::new_multi_thread();
    let runtime = builder.worker_threads(2).enable_all().build()?;
    let (raft, machine) = runtime.block_on(start()).map_err(|error| error.to_string())?;
    println!("ready");
    for line in io::stdin().lines() {
        let request: Value = serde_json::from_str(&line?)?;
        let (raft, machine) = (raft.clone(), machine.clone());
        runtime.spawn(async move {
            let mut reply = perform(&raft, &machine, &request)
                .await
                .unwrap_or_else(|error| json!({"type": "fail", "error": error.to_string()}));
            reply["id"] = request["id"].clone();
            println!("{reply}");
        });
    }
    Ok(())
}
