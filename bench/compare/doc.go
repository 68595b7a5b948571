// Package compare finds out whether a server has become slower between two load tests.
//
// A figure is one measured quantity, such as the median latency of an operation. Every figure is defined so that smaller is
// better. A change is a fraction of the old value: 0.05 is 5 % more. A factor is the new value divided by the old one: 1.05.
//
// # Designs
//
// The way in which the servers were tested decides how much two equal servers can differ:
//
//   - separate: [Results] has one test of each server. The machine can change between the tests.
//   - paired: [InTurns] has many short turns, in which both servers ran close in time. A change of the machine affects both.
//     A [Set] joins several such tests, and corrects each for their number.
//   - repeated: [Series] has several whole tests of each server, from a history.
//
// # From results to a verdict
//
//  1. Tests with different scenarios, loads or machines are not compared at all. A test that was too short, or whose result is
//     not valid, is compared but adds a doubt (doubts.go).
//  2. The operations of the test determine the list of figures (definitions.go).
//  3. Most figures have a value in every second. For these, each test is cut into slices of equal length (intervals.go), and a
//     t-test compares the trimmed means of the slices (means.go, statistics.go). It works on logarithms, so that a difference
//     stands for a factor.
//  4. Equal servers can differ throughout a test, which no t-test notices. So the t-test does not ask whether the figure has
//     changed at all, but whether it has changed by more than a noise factor (noise.go). In separate tests, the change is also
//     estimated for an equally fast machine (machine.go).
//  5. Failures, stalls and memory have rules of their own, because their mean says little (failures.go, stalls.go, memory.go).
//     So has the work per request, such as pushes, which can be 0 and comes in bursts (work.go, work_noise.go).
//  6. Each figure now has a verdict. It is worse or better if the change is both significant and large enough. It is the same if
//     the confidence interval rules a regression out. Otherwise it is unresolved.
//  7. The verdicts of the figures give the outcome (verdict.go), and sentences that explain it (reasons.go). These also name
//     clear changes that are too small for a verdict (tolerated.go).
//
// The last step treats the two possible errors differently. Any figure that is worse makes the outcome [Worse], even if there
// are doubts. To pass as [Same] or [Better], a server needs much more: no doubts, a resolved verdict for each main figure (CPU
// time, median latency and throughput of all requests), and no other figure that is probably worse. All else is [Unresolved].
package compare
