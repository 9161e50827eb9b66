// SPDX-License-Identifier: Apache-2.0
import java.io.FileOutputStream;
import java.io.IOException;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/** Saves once a second. With an argument it ends in a deadlock, or computes. */
public final class Ledger
{
    static void save(int round) throws IOException
    {
        System.out.println("debit");
        try (var out = new FileOutputStream("ledger")) { // between
            out.write(round);
            out.getFD().sync();
        }
        System.out.println("credit");
        if (round < 0)
            System.out.println("negative"); // never
    }

    static void deadlock()
    {
        var lock = new ReentrantLock();
        lock.lock();
        new Thread(() -> { synchronized (Ledger.class) { lock.lock(); } }, "auditor").start();
        LockSupport.parkNanos(50_000_000);
        synchronized (Ledger.class) {
            lock.unlock();
        }
    }

    static void waitWithTimeout() throws InterruptedException
    {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> System.out.println("closed")));
        var lock = new ReentrantLock();
        synchronized (Ledger.class) {
            new Thread(() -> { lock.lock(); synchronized (Ledger.class) { lock.unlock(); } }).start();
            Thread.sleep(50);
            lock.tryLock(1, java.util.concurrent.TimeUnit.HOURS);
        }
    }

    static void compute()
    {
        int x = 0;
        for (int i = 0; i < 60_000_000; i++)
            x = Integer.rotateLeft(x, 3) ^ Math.max(i, 7);
        System.out.println(x);
    }

    public static void main(String[] words) throws Exception
    {
        for (int round = 0; words.length == 0; round++) {
            save(round);
            Thread.sleep(1000);
        }
        switch (words[0]) {
            case "deadlock" -> deadlock();
            case "timed" -> waitWithTimeout();
            case "compute" -> compute();
            default -> System.out.println("nothing");
        }
    }
}
