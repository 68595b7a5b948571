// Package invariant has what must hold in every chaos run, as pure functions of its history.
//
// Each invariant is a row in invariant.go, and has a mutant in chaos/mutants_test.go. During is the one table of what must work during
// each fault; a new call there needs its defect in chaos/generated_test.go. A part of the workload has its name in fixtures/parts.go,
// and its invariants in parts.go.
//
// Each violation gets a reports.Signature (signature*.go). A known defect is a rule over those signatures in the catalogue, so it needs
// code only for a circumstance that no word names yet.
//
// # Reason codes without a signature
//
// The invariants give these codes themselves. Each code excuses only an official release that has its defect.
//
//   - [LoserServed], for cas-loser-served: nodes serve the content of a compare-and-set that failed.
//     Successful writes that conflict still fail, and so does any cluster with an external database.
//   - [DeadlockInStart], for start-ends-in-deadlock: a thread dump shows the deadlock. With --dist on Linux, such a node writes a Raft
//     snapshot of its configurations, and gets up to two further starts. A third deadlock still fails, and so do any other start
//     that hangs and any cluster with an external database.
//   - [LostWakeupInStart], for start-ends-in-lost-wakeup: two thread dumps show a node that has a leader, and does not load its
//     configurations. It shares the two further starts with a deadlock.
//   - [NoLeaderInStart], for start-ends-without-leader: a node ends because Raft cannot answer its first query. With --dist, it gets up to two
//     further starts. A third such end still fails, and so do any other end and any cluster with an external database.
//   - [EmptyAfterStart], for grpc-instances-late-after-start, and for large-snapshot-not-loaded in the scenario large-snapshot: a node
//     that has just started lists no instance of a service. An empty list still fails at a node that kept running, or after the time
//     for recovery.
package invariant
