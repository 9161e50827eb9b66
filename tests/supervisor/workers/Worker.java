// SPDX-License-Identifier: Apache-2.0
import java.io.*;
import java.net.Socket;

class Worker extends Thread
{
    public void run()
    {
        try (var store = new Socket("store", 6379)) {
            var replies = new BufferedReader(new InputStreamReader(store.getInputStream()));
            while (true) {
                store.getOutputStream().write("INCR jobs\r\n".getBytes());
                System.out.printf("job %s done %d %s%n", replies.readLine().substring(1),
                                  System.nanoTime(), new Object());
                sleep((long)(Math.random() * 500));
            }
        } catch (IOException | InterruptedException error) {
            System.exit(1);
        }
    }

    public static void main(String[] arguments) throws InterruptedException
    {
        for (int i = 0; i < 3; i++)
            new Worker().start();
        sleep(1000);
        System.gc();
    }
}
