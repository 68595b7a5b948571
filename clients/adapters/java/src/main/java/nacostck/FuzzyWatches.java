package nacostck;

import com.alibaba.nacos.api.config.ConfigService;
import com.alibaba.nacos.api.config.listener.ConfigFuzzyWatchChangeEvent;
import com.alibaba.nacos.api.exception.NacosException;
import com.alibaba.nacos.api.naming.NamingService;
import com.alibaba.nacos.api.naming.listener.AbstractFuzzyWatchEventWatcher;
import com.alibaba.nacos.api.naming.listener.FuzzyWatchChangeEvent;
import java.util.Map;

/** The only class that needs the types of nacos-client 3. With older clients, the JVM never loads it. */
final class FuzzyWatches {

    private FuzzyWatches() {
    }

    static void watch(NamingService sdk, Command c) throws NacosException {
        sdk.fuzzyWatch(c.pattern(), c.group(), new AbstractFuzzyWatchEventWatcher() {
            @Override
            public void onEvent(FuzzyWatchChangeEvent event) {
                report(c, event.getServiceName(), event.getChangeType());
            }
        });
    }

    static void watch(ConfigService sdk, Command c) throws NacosException {
        sdk.fuzzyWatch(c.pattern(), c.group(), new com.alibaba.nacos.api.config.listener.AbstractFuzzyWatchEventWatcher() {
            @Override
            public void onEvent(ConfigFuzzyWatchChangeEvent event) {
                report(c, event.getDataId(), event.getChangedType());
            }
        });
    }

    private static void report(Command c, String name, String change) {
        Protocol.send(Map.of("type", "event", "listener", c.listener()), Map.of("name", name, "deleted", change.startsWith("DELETE_")));
    }
}
