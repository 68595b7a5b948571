package nacostck;

import com.alibaba.nacos.api.NacosFactory;
import com.alibaba.nacos.api.config.ConfigService;
import com.alibaba.nacos.api.config.listener.AbstractListener;
import com.alibaba.nacos.api.config.listener.Listener;
import com.alibaba.nacos.api.exception.NacosException;
import com.alibaba.nacos.client.config.impl.LocalConfigInfoProcessor;
import java.io.File;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;

/** The operations of a configuration client. */
final class ConfigClient implements Protocol.Client {

    private static final int TIMEOUT_MILLIS = 3_000;

    private final ConfigService sdk;
    private final Map<String, Listener> listeners = new ConcurrentHashMap<>();

    ConfigClient(Properties settings) throws NacosException {
        sdk = NacosFactory.createConfigService(settings);
    }

    @Override
    public Map<String, ?> perform(Command c) throws Exception {
        Map<String, ?> result = Protocol.DONE;
        switch (c.op()) {
            case "get" -> result = get(c);
            case "publish" -> result = written(publish(c));
            case "remove" -> result = written(sdk.removeConfig(c.dataId(), c.group()));
            case "listen" -> listen(c);
            case "unlisten" -> sdk.removeListener(c.dataId(), c.group(), listeners.get(c.listener()));
            case "configFailover" -> writeFailoverFile(c);
            case "fuzzyWatch" -> FuzzyWatches.watch(sdk, c);
            case "close" -> sdk.shutDown();
            default -> result = Protocol.UNSUPPORTED;
        }
        return result;
    }

    private Map<String, ?> get(Command c) throws NacosException {
        return Collections.singletonMap("content", sdk.getConfig(c.dataId(), c.group(), TIMEOUT_MILLIS));
    }

    private boolean publish(Command c) throws NacosException {
        String type = c.type() == null ? "text" : c.type();
        if (c.casMd5() == null) {
            return sdk.publishConfig(c.dataId(), c.group(), c.content(), type);
        }
        return sdk.publishConfigCas(c.dataId(), c.group(), c.content(), c.casMd5(), type);
    }

    private void listen(Command c) throws NacosException {
        Listener listener = new AbstractListener() {
            @Override
            public void receiveConfigInfo(String content) {
                Protocol.notify(c, Collections.singletonMap("content", content), ConfigClient.this);
            }
        };
        listeners.put(c.listener(), listener);
        sdk.addListener(c.dataId(), c.group(), listener);
    }

    /** Asks the SDK for the path, which has the servers and the namespace in an order that differs between its versions. */
    private void writeFailoverFile(Command c) throws Exception {
        Object agent = field(field(sdk, "worker"), "agent");
        Object servers = agent.getClass().getMethod("getName").invoke(agent);
        Method locate = LocalConfigInfoProcessor.class
                .getDeclaredMethod("getFailoverFile", String.class, String.class, String.class, String.class);
        locate.setAccessible(true);
        Path file = ((File) locate.invoke(null, servers, c.dataId(), c.group(), field(sdk, "namespace"))).toPath();
        if (c.content() == null) {
            Files.deleteIfExists(file);
        } else {
            Files.createDirectories(file.getParent());
            Files.writeString(file, c.content());
        }
    }

    private static Object field(Object owner, String name) throws ReflectiveOperationException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }

    private static Map<String, ?> written(boolean succeeded) {
        return succeeded ? Protocol.DONE : Map.of("error", "the SDK returned false");
    }
}
