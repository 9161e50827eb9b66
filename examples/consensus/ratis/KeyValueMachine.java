// SPDX-License-Identifier: Apache-2.0
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.*;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.*;
import org.apache.ratis.util.AtomicFileOutputStream;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.MD5FileUtil;

/** A map in memory. A snapshot has the count of writes, and then a line for each key. */
final class KeyValueMachine extends BaseStateMachine
{
    private static final String PADDING = " ".repeat(RatisNode.setting("SNAPSHOT_PADDING", 0));
    private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();
    private final Map<String, String> values = new TreeMap<>();
    private long count;
    private volatile LifeCycle.State state = LifeCycle.State.NEW;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private RaftServer.Division division;

    /** Applies "KEY VALUE", and returns the value. */
    private String put(String line)
    {
        String[] words = line.split(" ");
        values.put(words[0], words[1]);
        return words[1];
    }

    @Override public synchronized CompletableFuture<Message> applyTransaction(TransactionContext t)
    {
        var entry = t.getLogEntry();
        String value = put(entry.getStateMachineLogEntry().getLogData().toStringUtf8());
        Output.print("applied " + ++count + " " + value);
        updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
        return CompletableFuture.completedFuture(Message.EMPTY);
    }

    @Override public synchronized CompletableFuture<Message> query(Message key)
    {
        String value = values.getOrDefault(key.getContent().toStringUtf8(), "null");
        return CompletableFuture.completedFuture(Message.valueOf(value));
    }

    @Override public synchronized long takeSnapshot() throws IOException
    {
        if (state == LifeCycle.State.PAUSED)
            return RaftLog.INVALID_LOG_INDEX; // Ratis is replacing the directory
        var last = getLastAppliedTermIndex();
        var file = storage.getSnapshotFile(last.getTerm(), last.getIndex());
        var text = new StringBuilder(count + PADDING + "\n");
        values.forEach((key, value) -> text.append(key + " " + value + "\n"));
        var out = new AtomicFileOutputStream(file);
        out.write(text.toString().getBytes());
        out.close(); // renames the file, so it must not follow a failed write
        var info = new FileInfo(file.toPath(), MD5FileUtil.computeAndSaveMd5ForFile(file));
        try (var directory = FileChannel.open(file.toPath().getParent())) {
            directory.force(true);
        }
        storage.updateLatestSnapshot(new SingleFileSnapshotInfo(info, last));
        Output.print("snapshot " + count);
        return last.getIndex();
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId id, RaftStorage files) throws IOException
    {
        super.initialize(server, id, files);
        division = server.getDivision(id);
        storage.init(files);
        reinitialize();
    }

    @Override public synchronized void pause()
    {
        state = LifeCycle.State.PAUSED;
    }

    @Override public synchronized void reinitialize() throws IOException
    {
        var snapshot = storage.loadLatestSnapshot();
        if (snapshot != null) {
            var file = snapshot.getFile().getPath().toFile();
            if (snapshot.hasMd5())
                MD5FileUtil.verifySavedMD5(file, MD5FileUtil.computeMd5ForFile(file));
            var lines = Files.readAllLines(file.toPath());
            count = Long.parseLong(lines.get(0).trim());
            values.clear();
            lines.stream().skip(1).forEach(this::put);
            setLastAppliedTermIndex(snapshot.getTermIndex());
            Output.print("restored " + count);
        }
        state = LifeCycle.State.RUNNING;
    }

    @Override public LifeCycle.State getLifeCycleState()
    {
        return state;
    }

    @Override public SimpleStateMachineStorage getStateMachineStorage()
    {
        return storage;
    }

    /** Ratis holds the server's lock, so the term cannot change meanwhile. */
    @Override public void notifyLeaderChanged(RaftGroupMemberId self, RaftPeerId leader)
    {
        if (self.getPeerId().equals(leader))
            Output.print("leader " + division.getInfo().getCurrentTerm());
    }

    @Override public void notifyNotLeader(Collection<TransactionContext> pending)
    {
        Output.print("follower");
    }

    @Override public void notifyLogFailed(Throwable cause, LogEntryProto entry)
    {
        if (division.getInfo().isAlive()) // closing interrupts writes
            Output.exit(cause);
    }

    @Override public void close()
    {
        closed.complete(null);
    }

    /** Waits until Ratis has closed this state machine, and then its files. */
    void awaitClosed() throws InterruptedException
    {
        closed.join();
        while (division.getInfo().getLifeCycleState() != LifeCycle.State.CLOSED)
            Thread.sleep(100);
    }
}
