// SPDX-License-Identifier: Apache-2.0
import java.io.File;
import java.io.FileOutputStream;
import java.util.concurrent.locks.LockSupport;

/** After a restart, a thread rebuilds the index. It takes two locks in the wrong order. */
public class Main {
    static final int FIXED = 0;
    static final Object JOURNAL = new Object(), INDEX = new Object();

    static void withBoth(Object first, Object second) {
        synchronized (first) {
            LockSupport.parkNanos(500_000_000);
            synchronized (second) {
                System.out.println("updated");
            }
        }
    }

    public static void main(String[] arguments) throws Exception {
        if (new File("journal").exists()) {
            new Thread("rebuild") {
                public void run() {
                    withBoth(FIXED == 1 ? JOURNAL : INDEX, FIXED == 1 ? INDEX : JOURNAL);
                }
            }.start();
        }
        FileOutputStream journal = new FileOutputStream("journal", true);
        while (true) {
            withBoth(JOURNAL, INDEX);
            journal.write('x');
            journal.getFD().sync();
        }
    }
}
