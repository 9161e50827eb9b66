// SPDX-License-Identifier: Apache-2.0
import java.io.FileOutputStream;
import org.jacoco.agent.rt.RT;

/** Runs the node, and saves its coverage as it goes, because a crash skips JaCoCo's exit hook. */
final class Coverage
{
    static void saveForever()
    {
        // All nodes and runs append to this file. None reads it, so runs stay deterministic.
        try (var out = new FileOutputStream("/coverage/jacoco.exec", true)) {
            for (;; Thread.sleep(200))
                out.write(RT.getAgent().getExecutionData(true));
        } catch (Exception error) {
            Output.exit(error);
        }
    }

    public static void main(String[] arguments) throws Exception
    {
        Class.forName("org.apache.ratis.server.impl.RaftServerImpl"); // starts JaCoCo
        new Thread(Coverage::saveForever).start();
        RatisNode.main(arguments);
    }
}
