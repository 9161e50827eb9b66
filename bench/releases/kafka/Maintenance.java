// SPDX-License-Identifier: Apache-2.0
import java.util.*;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Uuid;

/** Takes each server in turn out of the partition and the controller quorum, and puts it back. */
record Maintenance(Admin admin) implements Runnable
{
    static void await(String step, KafkaFuture<?> result) throws InterruptedException
    {
        try {
            result.get();
            System.out.println("done: " + step);
        } catch (ExecutionException error) {
            System.out.println(step + ": " + error.getMessage());
        }
        Thread.sleep(4000);
    }

    KafkaFuture<Void> assign(Integer... replicas)
    {
        var target = Optional.of(new NewPartitionReassignment(List.of(replicas)));
        return admin.alterPartitionReassignments(Map.of(SetClient.ITEMS, target)).all();
    }

    void cycle(int id) throws InterruptedException
    {
        int second = id % 3 + 1, third = second % 3 + 1;
        var directory = Uuid.fromString("directory" + id + "AAAAAAAAAAAA"); // as formatted
        var endpoints = Set.of(new RaftVoterEndpoint("CONTROLLER", "kafka" + id, 9093));
        var partitions = Set.of(SetClient.ITEMS);
        await("remove replica", assign(second, third));
        await("add replica", assign(id, second, third));
        await("elect", admin.electLeaders(ElectionType.PREFERRED, partitions).all());
        await("remove voter", admin.removeRaftVoter(id, directory).all());
        await("add voter", admin.addRaftVoter(id, directory, endpoints).all());
    }

    @Override public void run()
    {
        try {
            Thread.sleep(5000);
            for (int id : List.of(1, 2, 3))
                cycle(id);
        } catch (InterruptedException error) {
            throw new IllegalStateException(error);
        }
    }
}
