// SPDX-License-Identifier: Apache-2.0
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Prints the log of Ratis, and ends the process on its fatal errors. */
final class Output extends Handler
{
    /** Logs changes of roles and members. Set LOG=INFO to see the rest. */
    private static final Logger ROLES =
        Logger.getLogger("org.apache.ratis.server.RaftServer$Division");

    static void install()
    {
        LogManager.getLogManager().reset();
        Logger.getLogger("").addHandler(new Output());
        Logger.getLogger("").setLevel(Level.parse(System.getenv().getOrDefault("LOG", "WARNING")));
        ROLES.setLevel(Level.INFO);
        Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> exit(error));
    }

    /** Unlike println, this is always one write. */
    static void print(String line)
    {
        System.out.print(line + "\n");
    }

    static void exit(Throwable error)
    {
        error.printStackTrace();
        while (error.getCause() != null)
            error = error.getCause();
        print("fatal: " + error);
        Runtime.getRuntime().halt(1);
    }

    @Override public void publish(LogRecord entry)
    {
        Throwable error = entry.getThrown();
        print(entry.getLevel() + " " + entry.getMessage() + (error == null ? "" : " " + error));
        // If applying fails, Ratis closes the server as if it was removed, except for this line.
        if (entry.getLevel() == Level.SEVERE && entry.getMessage().endsWith("caught a Throwable."))
            exit(error);
    }

    @Override public void flush() {}

    @Override public void close() {}
}
