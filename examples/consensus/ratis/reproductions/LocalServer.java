// SPDX-License-Identifier: Apache-2.0
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.protocol.*;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.CodeInjectionForTesting;

/** A server on loopback, with the state machine and the settings of the node. */
final class LocalServer
{
    /** Requests from and to these servers fail, through hooks that Ratis has for its own tests. */
    static final Set<Object> ISOLATED = ConcurrentHashMap.newKeySet();
    /** This server's requests for votes pass nevertheless. */
    static volatile RaftPeerId candidate;

    final RaftPeer peer;
    final List<RaftPeer> peers;
    Path directory;
    RaftServer server;
    KeyValueMachine machine;

    private LocalServer(RaftPeer peer, List<RaftPeer> peers)
    {
        this.peer = peer;
        this.peers = peers;
        directory = Path.of(peer.getId().toString()).toAbsolutePath();
    }

    private static RaftPeer peerOnFreePort(String name) throws IOException
    {
        try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + free.getLocalPort();
            return RaftPeer.newBuilder().setId(name).setAddress(address).build();
        }
    }

    /** Returns servers that have not started. */
    static List<LocalServer> group(int size) throws Exception
    {
        for (String call : List.of("requestVote", "appendEntries", "installSnapshot"))
            CodeInjectionForTesting.put("RaftServerImpl." + call, (local, remote, rest) -> {
                if (call.equals("requestVote") && remote.equals(candidate))
                    return true;
                if (ISOLATED.contains(local) || ISOLATED.contains(remote))
                    throw new IllegalStateException("partitioned");
                return true;
            });
        var peers = new ArrayList<RaftPeer>();
        for (int number = 1; number <= size; number++)
            peers.add(peerOnFreePort("n" + number));
        return peers.stream().map(peer -> new LocalServer(peer, peers)).toList();
    }

    static boolean within(int seconds, Callable<Boolean> condition) throws Exception
    {
        for (int round = 0; round < seconds * 100; round++, Thread.sleep(10))
            if (condition.call())
                return true;
        return false;
    }

    static void await(String what, Callable<Boolean> condition) throws Exception
    {
        if (!within(60, condition))
            throw new IllegalStateException("timed out waiting for " + what);
    }

    /** Waits for a leader that is not isolated. */
    static LocalServer leader(List<LocalServer> group) throws Exception
    {
        var leaders = new ArrayList<LocalServer>();
        await("a leader", () -> {
            for (var each : group)
                if (!ISOLATED.contains(each.peer.getId()) && each.info().isLeaderReady())
                    leaders.add(each);
            return !leaders.isEmpty();
        });
        return leaders.get(0);
    }

    void start() throws IOException
    {
        machine = RatisNode.start(peer, peers, directory.toString());
        server = RatisNode.server;
    }

    DivisionInfo info() throws IOException
    {
        return server.getDivision(RatisNode.GROUP).getInfo();
    }

    private String submit(RaftClientRequest.Type type, String text) throws IOException
    {
        var request = RaftClientRequest.newBuilder().setClientId(ClientId.randomId());
        request.setServerId(peer.getId()).setGroupId(RatisNode.GROUP).setType(type);
        var reply = server.submitClientRequest(request.setMessage(Message.valueOf(text)).build());
        if (!reply.isSuccess())
            throw new IOException(reply.getException());
        return reply.getMessage().getContent().toStringUtf8();
    }

    void write(int value) throws IOException
    {
        submit(RaftClientRequest.writeRequestType(), "k " + value);
    }

    int read() throws IOException
    {
        return Integer.parseInt(submit(RaftClientRequest.readRequestType(), "k"));
    }

    boolean setVoters(List<RaftPeer> voters) throws IOException
    {
        return server.setConfiguration(new SetConfigurationRequest(
            ClientId.randomId(), peer.getId(), RatisNode.GROUP, 0, voters)).isSuccess();
    }

    /** Asks this leader to remove all other voters, in a partition that makes it step down. */
    void failToShrinkTo(List<RaftPeer> rest) throws Exception
    {
        if (setVoters(rest) || !isJoint())
            throw new IllegalStateException("the removal did not stop halfway");
        await("the end of its leadership", () -> !info().isLeader());
    }

    boolean isJoint()
    {
        try {
            return !server.getDivision(RatisNode.GROUP).getRaftConf().getPreviousPeers().isEmpty();
        } catch (IOException error) {
            throw new UncheckedIOException(error);
        }
    }

    /** Whether its own state machine has this value. */
    boolean has(int value)
    {
        var stored = machine.query(Message.valueOf("k")).join().getContent().toStringUtf8();
        return stored.equals(Integer.toString(value));
    }

    /** Copies the files as a kill would leave them now. The server must not be writing. */
    Path copyFiles()
    {
        try (var files = Files.walk(directory)) {
            var copy = Files.createTempDirectory(directory.getParent(), "copy").resolve("files");
            for (var file : files.toList())
                Files.copy(file, copy.resolve(directory.relativize(file)));
            return copy;
        } catch (IOException error) {
            throw new UncheckedIOException(error);
        }
    }

    void restartFrom(Path copy) throws IOException
    {
        server.close();
        directory = copy;
        start();
    }
}
