// Package suites defines how suites are written: as scenarios with their checks. The suites are in the folders below, one for
// each area. docs/writing-checks.md explains how to write one.
//
// A server must give the same symptoms in every run, so no suite may range over a map. internal/test/architecture tests that.
//
// # What you need not write
//
// In this list, s is the [client.Session] of a scenario.
//
//   - The version of the API. With [HTTP] as its APIs, a scenario runs over v1, v2 and v3. s.Register, s.Beat and s.List send the request
//     of the version, and matchers such as Succeeding know its responses. See also [NewCheck] and [Check.Over].
//   - HTTP beside gRPC. A scenario with [GRPC] or [AnyHTTP] registers, reads and cleans up over v1 or v3, whichever the server has.
//     Use s.Over only to test one version.
//   - Servers that lack a route. s.SetUp, s.PrepareService, s.PrepareNamespace and s.Publisher take any way that works. Use them for
//     each step that no check tests. Requests get the headers and parameters that the server needs, except after s.WithoutDefaults.
//   - Duration and features. A dry run without a server finds both.
//   - The function of a check that needs no names from the recording: [Expect]. A check for another area: [Check.Of].
//   - Windows. A matcher such as match.TurnUnhealthy uses the window of the requirement on the tested line.
//   - Clients of Nacos 1.x. After s.Receive("a"), pushes over UDP are events named a.push, like pushes over gRPC.
//   - Restarts, endpoints for health checks, and configurations: s.RestartServer, s.NewEndpoint and s.Configs.
//   - Applications. s.StartApplication runs nacos-sdk-go behind a proxy that can interrupt its connections. Such checks need
//     conformance.Options.SDK and never run in virtual time, so they are not for a "must".
//   - Nodes of a cluster. The area cluster has s.Nodes. Other areas test one node, which is responsible for the addresses and names of
//     s.NewInstance, s.NewNeighbour, s.NewService and s.ServiceBeside. After any other write, and after a write through Raft, the
//     session waits for the replication.
//   - Invalid requests. One more is a row in errors/table.go. Rejecting matches any error; the exact text needs a strict requirement.
//   - Requests of another client. One more form is an entry in compat/forms.go. The official clients are in internal/official/table.go.
//   - A field of Behaviour for each mutant. A mutant can rewrite requests and responses instead; see refserver/mutants/rewrite.go.
//   - The clean-up. What s.Register, s.NewService and s.SetSwitch change is undone at the end.
//
// # Waiting after a write
//
// [client.Session.AwaitVisible] reads until its conditions are true. Package until has the usual conditions.
//
//   - Cover everything that the next steps depend on, and read it as the check does. Nacos 2 updates the cached list of a service
//     0.5 s after a write, and pushes then. Other reads show the write at once.
//   - A condition must be false before the write takes effect.
//   - A condition must become true on every release. Otherwise the wait ends after 10 s with the event wait-expired. The tests of the
//     suites fail if that happens on a reference server.
//
// [client.Session.WaitOutVisibilityLimit] sleeps instead. Say in a comment which of these reasons holds:
//
//   - Nothing must change.
//   - The result is open, or differs between releases.
//   - A check counts or times pushes, so earlier pushes must be over. A list can show a write before its push is sent.
package suites
