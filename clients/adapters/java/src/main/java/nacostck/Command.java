package nacostck;

import com.alibaba.nacos.api.naming.pojo.Instance;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A line of standard input. Each operation has only the fields that it needs; the others are null. */
record Command(
        int id, String op, String client,
        String kind, List<String> servers, String addressServer, String contextPath, String namespace, String username, String password,
        String cacheDir, Boolean emptyProtection, Boolean loadCacheAtStart,
        String group, String service, List<String> clusters, Host instance, List<Host> instances, Boolean subscribe, int count,
        String dataId, String content, String type, String casMd5,
        String arguments, String listener, String behaviour, Command call, String pattern) {

    Command {
        clusters = clusters == null ? new ArrayList<>() : clusters;
    }

    /** An instance as the protocol writes it. */
    record Host(String ip, int port, String cluster, double weight, boolean healthy, boolean enabled, boolean ephemeral,
            Map<String, String> metadata) {

        static Host of(Instance i) {
            return new Host(i.getIp(), i.getPort(), i.getClusterName(), i.getWeight(), i.isHealthy(), i.isEnabled(), i.isEphemeral(),
                    i.getMetadata());
        }

        Instance toInstance() {
            Instance instance = new Instance();
            instance.setIp(ip);
            instance.setPort(port);
            instance.setClusterName(cluster);
            instance.setWeight(weight);
            instance.setHealthy(healthy);
            instance.setEnabled(enabled);
            instance.setEphemeral(ephemeral);
            instance.setMetadata(metadata == null ? new HashMap<>() : metadata);
            return instance;
        }
    }
}
