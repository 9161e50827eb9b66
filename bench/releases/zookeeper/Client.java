// SPDX-License-Identifier: Apache-2.0
import java.util.Scanner;
import java.util.regex.Pattern;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderLatchListener;
import org.apache.curator.retry.RetryForever;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/** Takes part in a LeaderLatch, and performs a `register` workload on the root node. */
public class Client implements LeaderLatchListener
{
    public void isLeader()
    {
        System.out.println("latch true");
    }
    public void notLeader()
    {
        System.out.println("latch false");
    }

    static String field(String json, String name)
    {
        var pattern = Pattern.compile('"' + name + "\": *[\"\\[]?(\\w+(, *\\d+)?)");
        return pattern.matcher(json).results().findFirst().orElseThrow().group(1);
    }

    /** Returns the outcome. Plain reads may be stale, so a read writes back what it saw. */
    static String perform(ZooKeeper zk, String f, String[] values) throws Exception
    {
        if (f.equals("write")) {
            zk.setData("/", values[0].getBytes(), -1);
            return "\"ok\"";
        }
        var stat = new Stat();
        var seen = new String(zk.getData("/", false, stat));
        if (f.equals("read")) {
            zk.setData("/", seen.getBytes(), stat.getVersion());
            return "\"ok\", \"value\": " + (seen.isEmpty() ? "null" : seen);
        }
        if (!seen.equals(values[0]))
            return "\"fail\"";
        zk.setData("/", values[1].getBytes(), stat.getVersion());
        return "\"ok\"";
    }

    public static void main(String[] arguments) throws Exception
    {
        System.out.println("latch false");
        var curator =
            CuratorFrameworkFactory.newClient("zk1,zk2,zk3", 6000, 2000, new RetryForever(500));
        curator.start();
        var latch = new LeaderLatch(curator, "/latch");
        latch.addListener(new Client());
        latch.start();
        System.out.println("ready");
        for (var input = new Scanner(System.in); input.hasNextLine();) {
            String op = input.nextLine(), outcome;
            try {
                // Curator would retry, and so could apply a write twice.
                var zk = curator.getZookeeperClient().getZooKeeper();
                outcome = perform(zk, field(op, "f"), field(op, "value").split(", *"));
            } catch (KeeperException.BadVersionException error) {
                outcome = "\"fail\"";
            } catch (KeeperException error) {
                outcome = "\"info\", \"error\": \"" + error.code() + '"';
                if (System.getenv("IGNORE_WRITE_ERRORS") != null && !field(op, "f").equals("read"))
                    outcome = "\"ok\"";
            }
            System.out.println("{\"id\": " + field(op, "id") + ", \"type\": " + outcome + "}");
        }
    }
}
