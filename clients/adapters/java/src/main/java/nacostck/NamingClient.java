package nacostck;

import com.alibaba.nacos.api.NacosFactory;
import com.alibaba.nacos.api.exception.NacosException;
import com.alibaba.nacos.api.naming.NamingService;
import com.alibaba.nacos.api.naming.listener.EventListener;
import com.alibaba.nacos.api.naming.listener.NamingEvent;
import com.alibaba.nacos.api.naming.pojo.Instance;
import com.alibaba.nacos.api.naming.pojo.ServiceInfo;
import com.alibaba.nacos.client.naming.cache.DiskCache;
import com.alibaba.nacos.client.naming.utils.UtilAndComs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import nacostck.Command.Host;

/** The operations of a naming client. */
final class NamingClient implements Protocol.Client {

    private final NamingService sdk;
    private final String namespace;
    private final Map<String, EventListener> listeners = new ConcurrentHashMap<>();
    private final Map<String, Object> arguments = new ConcurrentHashMap<>();

    NamingClient(Properties settings) throws NacosException {
        namespace = settings.getProperty("namespace", "public");
        sdk = NacosFactory.createNamingService(settings);
    }

    @Override
    public Map<String, ?> perform(Command c) throws Exception {
        Map<String, ?> result = Protocol.DONE;
        switch (c.op()) {
            case "register" -> sdk.registerInstance(c.service(), c.group(), kept(c, c.instance().toInstance()));
            case "batchRegister" -> sdk.batchRegisterInstance(c.service(), c.group(), kept(c, toInstances(c.instances())));
            case "deregister" -> sdk.deregisterInstance(c.service(), c.group(), c.instance().toInstance());
            case "subscribe" -> subscribe(c);
            case "unsubscribe" -> sdk.unsubscribe(c.service(), c.group(), c.clusters(), listeners.get(c.listener()));
            case "instances" -> result = instances(c);
            case "select" -> result = listing(sdk.selectInstances(c.service(), c.group(), c.clusters(), true));
            case "pick" -> result = pick(c);
            case "namingFailover" -> writeFailoverFiles(c);
            case "fuzzyWatch" -> FuzzyWatches.watch(sdk, c);
            case "close" -> sdk.shutDown();
            default -> result = Protocol.UNSUPPORTED;
        }
        return result;
    }

    /** Returns the argument of an earlier command with the same name for its arguments, or else the new argument. */
    @SuppressWarnings("unchecked")
    private <T> T kept(Command c, T argument) {
        return c.arguments() == null ? argument : (T) arguments.computeIfAbsent(c.arguments(), name -> argument);
    }

    private void subscribe(Command c) throws NacosException {
        EventListener listener = event -> Protocol.notify(c, listing(((NamingEvent) event).getInstances()), this);
        listener = kept(c, listener);
        listeners.put(c.listener(), listener);
        sdk.subscribe(c.service(), c.group(), c.clusters(), listener);
    }

    private Map<String, ?> instances(Command c) throws NacosException {
        return listing(sdk.getAllInstances(c.service(), c.group(), c.clusters(), c.subscribe() == null || c.subscribe()));
    }

    private Map<String, ?> pick(Command c) throws NacosException {
        Map<String, Integer> counts = new HashMap<>();
        for (int i = 0; i < c.count(); i++) {
            counts.merge(sdk.selectOneHealthyInstance(c.service(), c.group(), c.clusters()).toInetAddr(), 1, Integer::sum);
        }
        return Map.of("counts", counts);
    }

    private void writeFailoverFiles(Command c) throws IOException {
        Path folder = Files.createDirectories(Path.of(System.getProperty("JM.SNAPSHOT.PATH"), "nacos", "naming", namespace, "failover"));
        boolean on = c.instances() != null;
        if (on) {
            ServiceInfo service = new ServiceInfo();
            service.setName(c.group() + "@@" + c.service());
            service.setHosts(toInstances(c.instances()));
            DiskCache.write(service, folder.toString());
        }
        Files.writeString(folder.resolve(UtilAndComs.FAILOVER_SWITCH), on ? "1" : "0");
    }

    /** Returns a list that the SDK may change. */
    private static List<Instance> toInstances(List<Host> hosts) {
        return hosts.stream().map(Host::toInstance).collect(Collectors.toList());
    }

    private static Map<String, ?> listing(List<Instance> instances) {
        return Map.of("instances", instances.stream().map(Host::of).toList());
    }
}
