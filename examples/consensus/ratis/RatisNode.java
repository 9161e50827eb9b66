// SPDX-License-Identifier: Apache-2.0
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.Executors;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.*;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.thirdparty.com.google.gson.JsonObject;
import org.apache.ratis.thirdparty.com.google.gson.JsonParser;

/** A key-value node on Ratis. docs/reference/consensus.md describes what it reads and prints. */
final class RatisNode
{
    static final RaftGroupId GROUP = RaftGroupId.valueOf(new UUID(0, 1));
    static final RaftPeerId SELF = RaftPeerId.valueOf(System.getenv("MUSTER_NODE"));
    static final ClientId CLIENT = ClientId.randomId();
    static volatile RaftServer server;
    private static String reportedVoters = "";

    /** The number in an environment variable, which the fuzzer varies. */
    static int setting(String name, int usual)
    {
        return System.getenv(name) == null ? usual : Integer.parseInt(System.getenv(name));
    }

    static String names(List<RaftPeer> peers)
    {
        return String.join(" ", peers.stream().map(p -> p.getId().toString()).sorted().toList());
    }

    /** Returns the voters, and prints them if they have changed. */
    static List<RaftPeer> pollVoters() throws IOException
    {
        var members = server.getDivision(GROUP).getRaftConf();
        var peers = List.copyOf(members.getCurrentPeers());
        var old = List.copyOf(members.getPreviousPeers());
        String names = (old.isEmpty() ? "" : names(old) + " | ") + names(peers);
        synchronized (RatisNode.class) {
            if (!names.isEmpty() && !names.equals(reportedVoters)) {
                Output.print("voters " + names);
                reportedVoters = names;
            }
        }
        return peers;
    }

    static RaftPeer peer(String name)
    {
        return RaftPeer.newBuilder().setId(name).setAddress(name + ":7000").build();
    }

    static RaftClientReply submit(long id, RaftClientRequest.Type type, String text)
        throws IOException
    {
        var request = RaftClientRequest.newBuilder().setClientId(CLIENT).setCallId(id);
        request.setServerId(SELF).setGroupId(GROUP).setType(type).setMessage(Message.valueOf(text));
        return server.submitClientRequest(request.build());
    }

    static RaftClientReply setVoter(long id, RaftPeer peer, boolean votes) throws IOException
    {
        var before = pollVoters();
        var after = new ArrayList<>(before);
        after.remove(peer);
        if (votes)
            after.add(peer);
        if (after.isEmpty())
            throw new IOException("it is the last voter");
        var change = SetConfigurationRequest.Arguments.newBuilder();
        change.setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET);
        change.setServersInCurrentConf(before).setServersInNewConf(after);
        var reply = server.setConfiguration(
            new SetConfigurationRequest(CLIENT, SELF, GROUP, id, change.build()));
        pollVoters();
        return reply;
    }

    static RaftClientReply perform(String f, JsonObject request) throws IOException
    {
        long id = request.get("id").getAsLong();
        String key = request.get("key").getAsString();
        if (f.equals("read"))
            return submit(id, RaftClientRequest.readRequestType(), key);
        String value = request.get("value").getAsString();
        return switch (f) {
            case "write" -> submit(id, RaftClientRequest.writeRequestType(), key + " " + value);
            case "add", "remove" -> setVoter(id, peer(value), f.equals("add"));
            case "transfer" -> server.transferLeadership(new TransferLeadershipRequest(
                CLIENT, SELF, GROUP, id, RaftPeerId.valueOf(value), 1000));
            default -> throw new IOException("unknown request " + f);
        };
    }

    static void serve(JsonObject request)
    {
        String f = request.get("f").getAsString(), outcome = "fail";
        var reply = new JsonObject();
        try {
            pollVoters();
            if (!f.equals("read") && !server.getDivision(GROUP).getInfo().isLeader())
                throw new IOException("not the leader");
            if (f.equals("write"))
                outcome = "info"; // even NotLeaderException can follow the append
            var result = perform(f, request);
            if (!result.isSuccess())
                throw new IOException(result.getException());
            if (f.equals("read")) {
                String value = result.getMessage().getContent().toStringUtf8();
                reply.add("value", JsonParser.parseString(value));
            }
            outcome = "ok";
        } catch (IOException | RuntimeException error) {
            reply.addProperty("error", error.getMessage());
        }
        reply.add("id", request.get("id"));
        reply.addProperty("type", outcome);
        Output.print(reply.toString());
    }

    static KeyValueMachine start(RaftPeer self, List<RaftPeer> peers, String directory)
        throws IOException
    {
        var settings = new Properties();
        settings.load(RatisNode.class.getResourceAsStream("ratis.properties"));
        var properties = new RaftProperties();
        settings.forEach((name, value) -> properties.set((String)name, (String)value));
        properties.setInt("raft.server.snapshot.auto.trigger.threshold",
                          2 * setting("SNAPSHOT_ENTRIES", 10)); // each commit adds an entry
        properties.setInt("raft.server.log.purge.preservation.log.num",
                          setting("TRAILING_ENTRIES", 5));
        properties.setBoolean("raft.server.leaderelection.pre-vote", setting("PRE_VOTE", 1) != 0);
        properties.set("raft.server.storage.dir", directory);
        properties.set("raft.grpc.server.host", self.getAddress().split(":")[0]);
        properties.set("raft.grpc.server.port", self.getAddress().split(":")[1]);
        var machine = new KeyValueMachine();
        server = RaftServer.newBuilder()
                     .setServerId(self.getId())
                     .setGroup(RaftGroup.valueOf(GROUP, peers))
                     .setOption(RaftStorage.StartupOption.RECOVER)
                     .setProperties(properties)
                     .setStateMachine(machine)
                     .build();
        server.start();
        return machine;
    }

    static void readRequests()
    {
        var threads = Executors.newCachedThreadPool();
        Output.print("ready");
        new BufferedReader(new InputStreamReader(System.in)).lines().forEach(
            line -> threads.execute(() -> serve(JsonParser.parseString(line).getAsJsonObject())));
        System.exit(0);
    }

    public static void main(String[] arguments) throws IOException, InterruptedException
    {
        Output.install();
        String[] names = System.getenv("MUSTER_PEERS").split(" ");
        var peers = Arrays.stream(names).map(RatisNode::peer).toList();
        var self = peer(SELF.toString());
        String directory = System.getenv("MUSTER_STATE");
        var machine = start(self, peers, directory);
        new Thread(RatisNode::readRequests).start();
        // Ratis closes a server that was removed. Start it again, so that it can be added back.
        for (;; machine = start(self, peers, directory)) {
            machine.awaitClosed();
            server.close();
        }
    }
}
