// Package refserver is a Nacos server for Go tests. It runs in the test's own process, starts in milliseconds on free
// ports, and behaves like the Nacos release line that the test chooses with [WithLine].
//
//	func TestOrders(t *testing.T) {
//		server := refserver.RunT(t)
//		client := connect(server.Host(), server.Port()) // any Nacos client
//
//		server.Register("orders", "10.0.0.1", 8080)  // the client sees a healthy instance
//		server.StopBeats("orders", "10.0.0.1", 8080) // its heartbeats end
//		server.Advance(21 * time.Second)             // the client sees it unhealthy, without waiting
//	}
//
// Outside of tests, use [New], [Server.Start] and [Server.Close].
//
// # State
//
// [Server.Register] adds an instance without a client. [Server.Apply] changes anything that a server stores: services,
// configurations, namespaces, users and more, as a [Seed]. [WithSeed] starts with one, [ReadSeed] reads one from a YAML
// file, and [Server.Dump] writes one. [WithDataDir] keeps the state in a directory.
//
// These methods return the state: [Server.Instances], [Server.Services], [Server.Clients], [Server.Subscribers],
// [Server.Connections], [Server.Configs], [Server.GrayConfigs], [Server.ConfigListeners], [Server.Namespaces],
// [Server.Users], [Server.Roles] and [Server.Permissions]. [Server.Requests] and [Server.RequestCount] return the requests of
// clients. A [Record] has all their traffic, and a test can wait on it.
//
// # Time
//
// [Server.Advance] moves the server's clock forward and does everything that is due until then. In a testing/synctest
// bubble, use [WithMemoryNetwork].
//
// # Faults
//
//   - Requests: [Server.FailNext], [Server.ChangeNext], [Server.RejectGRPC], [Server.Pause], [Server.RevokeTokens]
//   - Beats: [Server.DropBeats], [Server.SetBeatInterval]
//   - Pushes: [Server.DelayPushes], [Server.DropPushes], [Server.ChangePushes], [Server.Push], [Server.PushUDP]
//   - gRPC connections: [Server.CloseConnection], [Server.BlackHole], [Server.ResetConnection], [Server.EndStream],
//     [Server.ForgetConnection]
//   - All connections: [Server.CloseConnections], [Server.RefuseConnections]
//   - The server: [Server.Restart], [Server.RestartKeepingState], [WithStartupDelay]
//   - The list of servers: [StartAddressServer]
//
// [Always] in place of a count makes a fault last until [Server.ClearFaults]. A restart closes all connections, so call
// CloseIdleConnections on your HTTP client before its next POST.
//
// # Clusters
//
// [RunCluster] starts several servers, and [Cluster] has their faults. A write of persistent data succeeds once a majority has it.
// Without a majority, writes fail with the errors of Nacos, and reads return what the node knows. Ephemeral instances reach the other
// nodes after a second or two. Requests that remove members or spread connections evenly have no effect.
//
// # Options
//
//   - Behaviour: [WithLine], [WithBehaviour], [WithConfigSettings]
//   - Ports: [WithHost], [WithHostPerNode], [WithPort], [WithConsolePort], [WithHTTPS], [WithTLS], [WithClusterTLS]
//   - State: [WithSeed], [WithDataDir]
//   - Access: [WithAuthentication], [WithRequestFilter]
//   - Limits: [WithHTTPLimits], [WithConnectionLimits]
//   - Logs: [WithLogger], [WithAccessLog], [WithRequestLogSize], [WithRecord]
//   - Network and time of the test: [WithListeners], [WithClusterListener], [WithConsoleListener], [WithPacketListener],
//     [WithDialer], [WithClock]
//
// # The same test against a real server
//
// With NACOS_TCK_EXISTING=host:port (or host:port,grpc-port) in the environment, [RunT] returns the server at that address.
// It supports only addresses, [Server.Register], [Server.StopBeats] and [Server.Deregister]. Other methods fail the test, so
// check [Server.External] first.
package refserver
