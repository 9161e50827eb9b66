// SPDX-License-Identifier: Apache-2.0
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;

/** Runs a server and a client on loopback, so that build-driver can archive their classes. */
final class LoadKafka
{
    static String freeAddress() throws Exception
    {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return "127.0.0.1:" + socket.getLocalPort();
        }
    }

    public static void main(String[] arguments) throws Exception
    {
        String broker = freeAddress(), controller = freeAddress(), file = arguments[0] + "/config";
        Files.writeString(Path.of(file), Files.readString(Path.of("server.properties"))
                                             .replace("$(MUSTER_INDEX)", "1")
                                             .replace("$(MUSTER_STATE)", arguments[0])
                                             .replace("$(MUSTER_NODE):9092", broker)
                                             .replace("$(MUSTER_NODE):9093", controller)
                                             .replace("$(MUSTER_PEERS:%:9093)", controller));
        StorageTool.execute(new String[] {"format", "-s", "-t", "test", "-c", file}, System.out);
        new KafkaRaftServer(KafkaConfig.fromProps(Utils.loadProps(file)), Time.SYSTEM).startup();
        var client = new SetClient(broker, "all");
        client.createTopic(List.of(1));
        for (String f : List.of("add", "add", "add", "read", "read"))
            client.serve("{\"id\": 1, \"f\": \"" + f + "\", \"value\": 1}");
        System.exit(0);
    }
}
