// SPDX-License-Identifier: Apache-2.0
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.thirdparty.com.google.gson.JsonParser;

/** Runs two servers on loopback, so that build-node can archive the classes that they load. */
final class LoadClasses
{
    static RaftPeer peer(String name, int priority) throws Exception
    {
        try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var peer = RaftPeer.newBuilder().setId(name).setPriority(priority);
            return peer.setAddress("127.0.0.1:" + free.getLocalPort()).build();
        }
    }

    public static void main(String[] arguments) throws Exception
    {
        Output.install();
        var peers = List.of(peer("n2", 0), peer("n1", 1)); // the last one leads and serves
        for (var peer : peers)
            RatisNode.start(peer, peers, arguments[0] + "/" + peer.getId());
        while (!RatisNode.server.getDivision(RatisNode.GROUP).getInfo().isLeaderReady())
            Thread.sleep(100);
        for (int id = 1; id <= 30; id++) {
            String f = id % 5 == 0 ? "read" : "write";
            String request = "{id: " + id + ", f: " + f + ", key: k, value: 1}";
            RatisNode.serve(JsonParser.parseString(request).getAsJsonObject());
        }
        System.exit(0);
    }
}
