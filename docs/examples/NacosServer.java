// Open a NacosServer in a try block, or before all tests. It passes its flags to "nacos-tck serve", which must be on the PATH.
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A server that runs until it is closed. */
public final class NacosServer implements AutoCloseable {
    private final Process process;
    private final String address;

    public NacosServer(String... flags) throws IOException, InterruptedException {
        Path ready = Files.createTempDirectory("nacos").resolve("ready");
        List<String> command = new ArrayList<>(List.of("nacos-tck", "serve", "--port", "0", "--ready-file", ready.toString()));
        command.addAll(List.of(flags));
        process = new ProcessBuilder(command).inheritIO().start();
        while (!Files.exists(ready)) {
            if (!process.isAlive()) {
                throw new IOException("nacos-tck has ended, see its output");
            }
            Thread.sleep(20);
        }
        address = Files.readAllLines(ready).get(0).replace("http=", "");
    }

    /** The value for the property serverAddr of Nacos clients: host:port. */
    public String address() {
        return address;
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }
}
