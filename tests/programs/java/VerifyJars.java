// SPDX-License-Identifier: Apache-2.0
import java.util.Collections;
import java.util.jar.JarFile;

/** Links every class on the class path, which runs the verifier. Exits with 1 if that rejects any. */
public final class VerifyJars
{
    public static void main(String[] words) throws Exception
    {
        int verified = 0, incomplete = 0, rejected = 0;
        for (String path : System.getProperty("java.class.path").split(":")) {
            if (!path.endsWith(".jar"))
                continue;
            try (var jar = new JarFile(path)) {
                for (var entry : Collections.list(jar.entries())) {
                    String name = entry.getName().replace('/', '.');
                    if (!name.endsWith(".class") || name.contains("-"))
                        continue;
                    try {
                        Class.forName(name.replaceAll(".class$", ""), false,
                                      ClassLoader.getSystemClassLoader()).getDeclaredFields();
                        verified++;
                    } catch (VerifyError | ClassFormatError error) {
                        System.out.println(name + ": " + error);
                        rejected++;
                    } catch (LinkageError | ClassNotFoundException error) {
                        incomplete++;
                    }
                }
            }
        }
        System.out.printf("%d verified, %d rejected, %d lack a dependency%n", verified, rejected,
                          incomplete);
        System.exit(rejected > 0 ? 1 : 0);
    }
}
