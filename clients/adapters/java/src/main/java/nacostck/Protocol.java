package nacostck;

import com.google.gson.Gson;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/** What the naming client and the configuration client share. */
final class Protocol {

    /** A client of the SDK. */
    interface Client {

        /** Returns the fields of the answer. */
        Map<String, ?> perform(Command command) throws Exception;
    }

    static final Gson JSON = new Gson();
    static final Map<String, ?> DONE = Map.of();
    static final Map<String, ?> UNSUPPORTED = Map.of("unsupported", true);

    private static final PrintStream OUT = new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);

    private Protocol() {
    }

    /** Writes one message with the fields of both maps. */
    static void send(Map<String, ?> head, Map<String, ?> fields) {
        Map<String, Object> message = new HashMap<>(head);
        message.putAll(fields);
        OUT.print("@nacos-tck " + JSON.toJson(message) + "\n");
    }

    /** The body of every listener. A listener with the behaviour "call" calls the client. */
    static void notify(Command command, Map<String, ?> event, Client client) {
        send(Map.of("type", "event", "listener", command.listener()), event);
        if ("throw".equals(command.behaviour())) {
            throw new IllegalStateException("this listener was told to throw");
        }
        if ("call".equals(command.behaviour())) {
            Map<String, ?> outcome = DONE;
            try {
                client.perform(command.call());
            } catch (Exception e) {
                outcome = Map.of("error", e.toString());
            }
            send(Map.of("type", "returned", "listener", command.listener()), outcome);
        }
    }
}
