package nacostck;

import com.alibaba.nacos.api.PropertyKeyConst;
import com.alibaba.nacos.api.config.ConfigService;
import com.alibaba.nacos.api.exception.NacosException;
import com.alibaba.nacos.api.naming.NamingService;
import com.alibaba.nacos.common.utils.VersionUtils;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.reflect.Member;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The adapter of nacos-client. docs/reference/adapter-protocol.md describes the protocol that it speaks.
 * It is compiled with the newest client, and runs
 * with each since 1.4: the JVM looks for a method only when it is called, and the capabilities say which ones exist.
 */
public final class Adapter {

    private static final Map<String, Protocol.Client> CLIENTS = new ConcurrentHashMap<>();

    private Adapter() {
    }

    public static void main(String[] arguments) throws IOException {
        System.setProperty("user.home", System.getenv("NACOS_TCK_HOME"));
        Protocol.send(Map.of("type", "hello", "protocol", 1),
                Map.of("sdk", "nacos-client", "version", VersionUtils.version, "capabilities", capabilities()));

        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            Command command = Protocol.JSON.fromJson(line, Command.class);
            new Thread(() -> answer(command)).start();
            if (command.op().equals("exit")) {
                return; // the JVM ends with its last thread that is no daemon
            }
        }
        Runtime.getRuntime().halt(0); // the shutdown hooks of the SDK would close the clients
    }

    private static List<String> capabilities() {
        List<String> all = new ArrayList<>(List.of("naming", "config", "persistent", "clusters", "select", "pick", "disk-cache",
                "naming-failover", "config-failover", "snapshot", "address-server", "login", "throwing-listener", "cpu-time",
                "kept-arguments", "address-forms", "exit"));
        all.addAll(VersionUtils.version.startsWith("1.") ? List.of("http", "udp") : List.of("grpc"));
        if (has(PropertyKeyConst.class.getFields(), "NAMING_PUSH_EMPTY_PROTECTION")) {
            all.add("empty-protection");
        }
        if (has(ConfigService.class.getMethods(), "publishConfigCas")) {
            all.add("cas");
        }
        if (has(NamingService.class.getMethods(), "batchRegisterInstance")) {
            all.add("batch");
        }
        if (has(NamingService.class.getMethods(), "fuzzyWatch")) {
            all.add("fuzzy-watch");
        }
        return all;
    }

    private static boolean has(Member[] members, String name) {
        return Arrays.stream(members).anyMatch(member -> member.getName().equals(name));
    }

    private static void answer(Command command) {
        Map<String, ?> result;
        try {
            result = perform(command);
        } catch (NacosException e) {
            result = Map.of("error", e.toString(), "code", e.getErrCode());
        } catch (Exception | LinkageError e) {
            result = Map.of("error", e.toString());
        }
        Protocol.send(Map.of("type", "answer", "id", command.id()), result);
    }

    private static Map<String, ?> perform(Command c) throws Exception {
        return switch (c.op()) {
            case "ping", "exit" -> Protocol.DONE;
            case "cpuTime" -> Map.of("millis", ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis());
            case "create" -> create(c);
            default -> CLIENTS.get(c.client()).perform(c);
        };
    }

    private static Map<String, ?> create(Command c) throws NacosException {
        System.setProperty("JM.SNAPSHOT.PATH", c.cacheDir()); // all clients of a process share it
        Properties settings = new Properties();
        if (c.addressServer() == null) {
            set(settings, "serverAddr", String.join(",", c.servers()));
        } else {
            String[] hostAndPort = c.addressServer().split(":");
            set(settings, "endpoint", hostAndPort[0]);
            set(settings, "endpointPort", hostAndPort[1]);
        }
        set(settings, "contextPath", c.contextPath());
        set(settings, "namespace", c.namespace());
        set(settings, "username", c.username());
        set(settings, "password", c.password());
        set(settings, "namingPushEmptyProtection", c.emptyProtection());
        set(settings, "namingLoadCacheAtStart", c.loadCacheAtStart());
        CLIENTS.put(c.client(), c.kind().equals("naming") ? new NamingClient(settings) : new ConfigClient(settings));
        return Protocol.DONE;
    }

    private static void set(Properties settings, String name, Object value) {
        if (value != null) {
            settings.setProperty(name, value.toString());
        }
    }
}
