// SPDX-License-Identifier: Apache-2.0
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.logging.Level;
import java.util.logging.Logger;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.apache.ratis.proto.RaftProtos.*;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.apache.ratis.util.ProtoUtils;

/** The bugs in ../README.md. Each method returns "bug: ..." or "correct: ...". */
final class Reproductions
{
    private static List<LocalServer> group;
    private static int written;

    /** Returns the leader of a new group. */
    static LocalServer start(int size) throws Exception
    {
        group = LocalServer.group(size);
        for (var each : group)
            each.start();
        Thread.sleep(4000); // until the JVM is warm, heartbeats can be late
        return LocalServer.leader(group);
    }

    /** Reads from a deposed leader. In the control, it has served no read since its last write. */
    static String staleRead(boolean control) throws Exception
    {
        start(3);
        for (int attempt = 0; attempt < 20; attempt++, LocalServer.ISOLATED.clear()) {
            Thread.sleep(2000);
            var old = LocalServer.leader(group);
            old.write(++written);
            Thread.sleep(300); // Ratis commits one more entry, with the commit index
            if (!control)
                old.read();
            LocalServer.ISOLATED.add(old.peer.getId());
            LocalServer.leader(group).write(++written);
            if (!old.info().isLeader())
                continue; // it has noticed the partition
            try {
                int value = old.read();
                return (value < written ? "bug" : "correct") + ": read " + value + " after " +
                    written + " was acknowledged";
            } catch (IOException error) {
                return "correct: the old leader refuses the read";
            }
        }
        throw new IllegalStateException("the old leader always stepped down first");
    }

    static Recording recordSyncs()
    {
        var recording = new Recording();
        recording.enable("jdk.FileForce").withoutThreshold();
        recording.start();
        return recording;
    }

    /** The names of the files and directories that one server has synced; never none. */
    static List<String> synced(Recording recording, LocalServer server) throws IOException
    {
        recording.dump(Path.of("syncs.jfr"));
        var names = RecordingFile.readAllEvents(Path.of("syncs.jfr")).stream()
            .map(event -> Path.of(event.getString("path")))
            .filter(path -> path.startsWith(server.directory))
            .map(path -> path.getFileName().toString()).toList();
        if (names.isEmpty())
            throw new IllegalStateException("no sync was recorded");
        return names;
    }

    /** Returns an isolated follower that has purged its log once, and now needs a snapshot. */
    static LocalServer laggingFollower() throws Exception
    {
        var leader = start(3);
        var follower = group.get((group.indexOf(leader) + 1) % group.size());
        while (written < 40)
            leader.write(++written);
        LocalServer.await("the first writes", () -> follower.has(written));
        LocalServer.ISOLATED.add(follower.peer.getId());
        while (written < 100)
            leader.write(++written);
        return follower;
    }

    static void catchUp(LocalServer follower) throws Exception
    {
        LocalServer.ISOLATED.clear();
        LocalServer.await("the snapshot", () -> follower.has(written));
        Thread.sleep(1000);
    }

    static String restart(LocalServer follower, Path files) throws Exception
    {
        try {
            follower.restartFrom(files);
        } catch (CompletionException error) {
            return "bug: the follower cannot start: " + error.getCause();
        }
        return replicateTo(follower);
    }

    static String replicateTo(LocalServer follower) throws Exception
    {
        LocalServer.leader(group).write(++written);
        if (LocalServer.within(30, () -> follower.has(written)))
            return "correct: the follower catches up";
        return "bug: the follower does not catch up, and is " + follower.info().getLifeCycleState();
    }

    /** Empties the snapshot unless it was synced, as a power failure can. The control is a kill. */
    static String snapshotNotSynced(boolean control) throws Exception
    {
        var recording = recordSyncs();
        var follower = laggingFollower();
        catchUp(follower);
        var files = follower.copyFiles();
        var snapshot = follower.machine.getLatestSnapshot().getFiles().get(0).getPath();
        var names = synced(recording, follower);
        String name = snapshot.getFileName().toString();
        if (!control && !names.contains(name) && !names.contains(name + ".tmp"))
            Files.write(files.resolve(follower.directory.relativize(snapshot)), new byte[0]);
        return restart(follower, files);
    }

    /** Holds a follower's log thread until after a snapshot arrives; in the control, before. */
    static String snapshotDropsAppend(boolean control) throws Exception
    {
        var leader = start(3);
        var follower = group.get((group.indexOf(leader) + 1) % group.size());
        var released = new CompletableFuture<Boolean>();
        CodeInjectionForTesting.put("SegmentedRaftLogWorker.runWorker",
                                    (local, remote, rest) -> released.join());
        follower.restartFrom(follower.directory); // the thread passes that hook only at its start
        var log = follower.server.getDivision(RatisNode.GROUP).getRaftLog();
        long next = log.getNextIndex();
        leader.write(++written);
        LocalServer.await("a queued write", () -> log.getNextIndex() > next);
        LocalServer.ISOLATED.add(follower.peer.getId());
        if (control)
            released.complete(true);
        while (written < 100)
            leader.write(++written);
        LocalServer.ISOLATED.clear();
        LocalServer.await("the snapshot", () -> follower.info().getLastAppliedIndex() > written);
        Thread.sleep(1000);
        released.complete(true);
        return replicateTo(follower);
    }

    static boolean grantsVote(LocalServer voter, LocalServer candidate) throws IOException
    {
        var header = RaftRpcRequestProto.newBuilder()
            .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(RatisNode.GROUP))
            .setRequestorId(candidate.peer.getId().toByteString())
            .setReplyId(voter.peer.getId().toByteString());
        var request = RequestVoteRequestProto.newBuilder().setServerRequest(header);
        var reply = voter.server.requestVote(request.setCandidateTerm(1).build());
        return reply.getServerReply().getSuccess();
    }

    /** Undoes a rename that no sync followed, as a power failure can. The control is a kill. */
    static String voteNotSynced(boolean control) throws Exception
    {
        group = LocalServer.group(3);
        var voter = group.get(0);
        voter.start();
        var before = voter.copyFiles();
        var recording = recordSyncs();
        if (!grantsVote(voter, group.get(1)))
            throw new IllegalStateException("the first vote was refused");
        boolean isDurable = !synced(recording, voter).equals(List.of("raft-meta.tmp"));
        voter.restartFrom(control || isDurable ? voter.copyFiles() : before);
        return grantsVote(voter, group.get(2)) ? "bug: n1 votes for both n2 and n3 in term 1"
                                               : "correct: n1 refuses a second vote in term 1";
    }

    static String healAndElect() throws Exception
    {
        Thread.sleep(1000);
        LocalServer.ISOLATED.clear();
        boolean elects = LocalServer.within(30, () -> group.get(0).info().isLeaderReady() ||
                                                      group.get(1).info().isLeaderReady());
        return elects ? "correct: a leader is elected" : "bug: no leader for 30 s";
    }

    /** Restarts one of two servers halfway through its removal. The control leaves it running. */
    static String restartDuringRemoval(boolean control) throws Exception
    {
        var leader = start(2);
        var follower = group.get(1 - group.indexOf(leader));
        String appended = "RaftServerImpl.appendEntries.logComplete";
        CodeInjectionForTesting.put(appended, (local, remote, rest) -> {
            if (!follower.isJoint())
                return true;
            LocalServer.ISOLATED.add(local);
            throw new IllegalStateException("the acknowledgment is lost");
        });
        leader.failToShrinkTo(List.of(leader.peer));
        CodeInjectionForTesting.remove(appended);
        if (!control)
            follower.restartFrom(follower.directory);
        return healAndElect();
    }

    /** Isolates all servers, and lets the leader win again with an uncommitted joint entry. */
    static void reelectDuringChange(LocalServer leader, List<RaftPeer> voters) throws Exception
    {
        group.forEach(each -> LocalServer.ISOLATED.add(each.peer.getId()));
        leader.failToShrinkTo(voters);
        LocalServer.candidate = leader.peer.getId();
        LocalServer.await("its reelection", () -> leader.info().isLeader());
        LocalServer.candidate = null;
    }

    /** Shrinks three voters to one. The control keeps two, so all old and new quorums overlap. */
    static String splitBrain(boolean control) throws Exception
    {
        var old = start(3);
        var next = group.get((group.indexOf(old) + 1) % group.size());
        old.write(++written);
        reelectDuringChange(old, control ? List.of(old.peer, next.peer) : List.of(old.peer));
        LocalServer.ISOLATED.retainAll(List.of(old.peer.getId()));
        var other = LocalServer.leader(group);
        if (!LocalServer.within(5, () -> old.info().isLeaderReady()))
            return "correct: the isolated server cannot commit";
        old.write(2);
        other.write(3);
        return "bug: two leaders acknowledge writes, and read " + old.read() + " and " +
            other.read();
    }

    /** Removes a server across an election, and adds it again. The control has no election. */
    static String cannotAddAgain(boolean control) throws Exception
    {
        var leader = start(2);
        if (control)
            leader.setVoters(List.of(leader.peer));
        else
            reelectDuringChange(leader, List.of(leader.peer));
        LocalServer.await("the removal", () -> leader.info().isLeaderReady() && !leader.isJoint());
        var removed = group.get(1 - group.indexOf(leader));
        removed.restartFrom(removed.directory);
        LocalServer.ISOLATED.clear();
        try {
            LocalServer.await("the addition", () -> leader.setVoters(leader.peers));
        } catch (IllegalStateException error) {
            if (!String.valueOf(error.getMessage()).contains("duplicated"))
                throw error;
            return "bug: " + error;
        }
        return "correct: the server is added again";
    }

    public static void main(String[] arguments) throws Exception
    {
        var result = System.out;
        System.setOut(System.err);
        Logger.getLogger("").setLevel(Level.SEVERE);
        Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> Output.exit(error));
        String words = String.join(" ", arguments);
        boolean control = words.endsWith(" --control");
        result.println(switch (words.replaceFirst(" --control$", "")) {
            case "stale_read" -> staleRead(control);
            case "snapshot_not_synced" -> snapshotNotSynced(control);
            case "snapshot_drops_append" -> snapshotDropsAppend(control);
            case "vote_not_synced" -> voteNotSynced(control);
            case "restart_during_removal" -> restartDuringRemoval(control);
            case "split_brain" -> splitBrain(control);
            case "cannot_add_again" -> cannotAddAgain(control);
            default -> throw new IllegalArgumentException("expected NAME [--control]");
        });
        Runtime.getRuntime().halt(0);
    }
}
