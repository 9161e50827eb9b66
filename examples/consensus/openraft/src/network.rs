// SPDX-License-Identifier: Apache-2.0
//! OpenRaft has no transport of its own. This one exchanges lines of JSON over TCP.
use std::io;

use openraft::errors::{RPCError, ReplicationClosed, StreamingError, Unreachable};
use openraft::network::{RPCOption, RaftNetworkFactory, RaftNetworkV2};
use openraft::raft::{
    AppendEntriesRequest, AppendError, AppendResult, ConflictHint, SnapshotResponse,
    TransferLeaderRequest, TransferLeaderResponse, VoteRequest, VoteResponse,
};
use openraft::type_config::alias::{LogIdOf, VoteOf};
use serde::{de::DeserializeOwned, Deserialize, Serialize};
use serde_json::to_string;
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::net::{TcpListener, TcpStream};

use crate::state_machine::{Data, Meta, Snapshot};
use crate::{lines, Error, Raft, Types};

const PORT: u16 = 7000;
type Reply<T> = Result<T, RPCError<Types>>;

#[derive(Serialize, Deserialize)]
enum Request {
    Append(AppendEntriesRequest<Types>),
    Vote(VoteRequest<Types>),
    PreVote(VoteRequest<Types>),
    Snapshot(VoteOf<Types>, Meta, Data),
    Transfer(TransferLeaderRequest<Types>),
}

/// The wire format of `AppendError`.
#[derive(Serialize, Deserialize)]
enum Rejection {
    Conflict(LogIdOf<Types>, Option<Vec<LogIdOf<Types>>>),
    HigherVote(VoteOf<Types>),
}

async fn answer(raft: &Raft, request: Request) -> Result<String, Error> {
    let encode = |error: AppendError<Types>| match error {
        AppendError::Conflict { log_id, hint } => {
            Rejection::Conflict(log_id, hint.map(|h| h.log_ids))
        }
        AppendError::HigherVote(vote) => Rejection::HigherVote(vote),
    };
    Ok(match request {
        Request::Append(rpc) => {
            let (leader, last) = (rpc.vote, lines::last_of(&rpc));
            let reply = raft.append_entries(rpc).await?;
            to_string(&reply.inspect(|_| lines::ack(&leader, last)).map_err(encode))?
        }
        Request::Vote(rpc) => {
            let reply = raft.vote(rpc.clone()).await?;
            lines::reply(if reply.vote_granted { "grant" } else { "deny" }, &rpc.vote);
            to_string(&reply)?
        }
        Request::PreVote(rpc) => {
            let reply = raft.pre_vote(rpc.clone()).await?;
            if reply.vote_granted {
                lines::reply("pregrant", &rpc.vote);
            }
            to_string(&reply)?
        }
        Request::Transfer(rpc) => to_string(&raft.handle_transfer_leader(rpc).await?)?,
        Request::Snapshot(vote, meta, snapshot) => {
            let last = meta.last_log_id;
            let reply = raft.install_full_snapshot(vote, Snapshot { meta, snapshot }).await?;
            if reply.vote == vote {
                lines::ack(&vote, last);
            }
            to_string(&reply)?
        }
    })
}

/// An error only closes the connection.
async fn serve(raft: Raft, stream: TcpStream) -> Result<(), Error> {
    let mut lines = BufReader::new(stream).lines();
    while let Some(line) = lines.next_line().await? {
        let reply = answer(&raft, serde_json::from_str(&line)?).await? + "\n";
        lines.get_mut().write_all(reply.as_bytes()).await?;
    }
    Ok(())
}

pub async fn listen(raft: Raft) {
    let listener = TcpListener::bind(("0.0.0.0", PORT)).await.expect("cannot listen");
    loop {
        if let Ok((stream, _)) = listener.accept().await {
            tokio::spawn(serve(raft.clone(), stream));
        }
    }
}

pub struct Network;

impl RaftNetworkFactory<Types> for Network {
    type Network = Peer;

    async fn new_client(&mut self, id: u64, _: &openraft::EmptyNode) -> Peer {
        Peer { id, idle: None }
    }
}

pub struct Peer {
    id: u64,
    /// A call takes this out, so that a late reply cannot be taken for that of the next call.
    idle: Option<BufReader<TcpStream>>,
}

impl Peer {
    async fn exchange(&mut self, request: Request) -> io::Result<String> {
        let mut stream = match self.idle.take() {
            Some(stream) => stream,
            None => BufReader::new(TcpStream::connect((format!("n{}", self.id), PORT)).await?),
        };
        stream.write_all((to_string(&request)? + "\n").as_bytes()).await?;
        let mut line = String::new();
        stream.read_line(&mut line).await?;
        self.idle = line.ends_with('\n').then_some(stream);
        Ok(line)
    }

    async fn call<T: DeserializeOwned>(&mut self, request: Request, option: RPCOption) -> Reply<T> {
        let line = tokio::time::timeout(option.soft_ttl(), self.exchange(request)).await;
        let decode = || -> io::Result<T> { Ok(serde_json::from_str(&line??)?) };
        decode().map_err(|error| RPCError::Unreachable(Unreachable::new(&error)))
    }
}

impl RaftNetworkV2<Types> for Peer {
    type SnapshotData = Data;

    async fn append_entries(
        &mut self,
        rpc: AppendEntriesRequest<Types>,
        option: RPCOption,
    ) -> Reply<AppendResult<Types>> {
        lines::append(self.id, &rpc.vote, lines::last_of(&rpc), rpc.leader_commit);
        let result: Result<_, Rejection> = self.call(Request::Append(rpc), option).await?;
        if !matches!(result, Err(Rejection::HigherVote(_))) {
            lines::heard(self.id);
        }
        Ok(result.map_err(|rejection| match rejection {
            Rejection::Conflict(log_id, ids) => {
                AppendError::Conflict { log_id, hint: ids.map(ConflictHint::new) }
            }
            Rejection::HigherVote(vote) => AppendError::HigherVote(vote),
        }))
    }

    async fn vote(
        &mut self,
        rpc: VoteRequest<Types>,
        option: RPCOption,
    ) -> Reply<VoteResponse<Types>> {
        lines::request("request", self.id, &rpc);
        self.call(Request::Vote(rpc), option).await
    }

    async fn pre_vote(
        &mut self,
        rpc: VoteRequest<Types>,
        option: RPCOption,
    ) -> Reply<VoteResponse<Types>> {
        lines::request("prerequest", self.id, &rpc);
        self.call(Request::PreVote(rpc), option).await
    }

    async fn transfer_leader(
        &mut self,
        rpc: TransferLeaderRequest<Types>,
        option: RPCOption,
    ) -> Reply<TransferLeaderResponse<Types>> {
        self.call(Request::Transfer(rpc), option).await
    }

    async fn full_snapshot(
        &mut self,
        vote: VoteOf<Types>,
        snapshot: Snapshot,
        _cancel: impl Future<Output = ReplicationClosed> + Send + 'static,
        option: RPCOption,
    ) -> Result<SnapshotResponse<Types>, StreamingError<Types>> {
        lines::append(self.id, &vote, snapshot.meta.last_log_id, None);
        let request = Request::Snapshot(vote, snapshot.meta, snapshot.snapshot);
        let reply: SnapshotResponse<Types> = self.call(request, option).await?;
        if reply.vote == vote {
            lines::heard(self.id);
        }
        Ok(reply)
    }
}
