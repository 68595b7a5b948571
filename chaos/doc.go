// Package chaos tests whether a cluster stays correct when things break. A scenario injects faults while a workload records a
// history, and invariants evaluate that history. It all runs on the engine of the conformance suites, with their verdicts and
// reports. An upgrade is one more fault.
//
// A scenario has these steps:
//
//  1. It writes durable data, and waits until every node shows it. If that fails, its checks are untestable, and it injects no fault.
//  2. It starts clients of HTTP and gRPC at each node, and one client of nacos-sdk-go. They write, subscribe, listen and read.
//  3. It injects and undoes its faults. At the first fault, some providers end without deregistering, so the cluster has dead instances.
//  4. It goes on reading until the cluster must have recovered, and a little longer. Then it reads all its data at every node.
//  5. It removes its data.
//
// A run with a control has three further steps. base.go runs the failed scenarios on the old build, and stores the symptoms that both
// builds show as excuses at the end of the event log. copies.go repeats each finding on its own. again.go repeats whole scenarios.
package chaos
