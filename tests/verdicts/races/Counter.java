// SPDX-License-Identifier: Apache-2.0
/** Bug: two threads increment a field without a lock. */
public final class Counter
{
    static final int FIXED = 0;
    int count;

    void add()
    {
        synchronized (FIXED == 1 ? this : new Object()) {
            count++; // the race
        }
    }

    public static void main(String[] words) throws InterruptedException
    {
        Counter counter = new Counter();
        Thread first = new Thread(counter::add), second = new Thread(counter::add);
        first.start();
        second.start();
        first.join();
        second.join();
        if (counter.count != 2)
            throw new AssertionError("lost an update");
    }
}
