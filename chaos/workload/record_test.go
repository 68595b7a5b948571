package workload_test

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/workload"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/inprocess"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Requests of line 2.5, and clients of the workload that send them.
const (
	publishConfig = "POST /nacos/v1/cs/configs"
	deleteConfig  = "DELETE /nacos/v1/cs/configs"
	register      = "POST /nacos/v1/ns/instance"
	deregister    = "DELETE /nacos/v1/ns/instance"
	listInstances = "GET /nacos/v1/ns/instance/list"
	createUser    = "POST /nacos/v1/auth/users"

	publisher        = "publisher 0"
	persistentWriter = "persistent writer 0"
)

// virtualRun is a workload on one server in virtual time, where a sleep lets the clients do exactly what is due.
type virtualRun struct {
	*WithT
	t        *testing.T
	options  workload.Options
	server   *refserver.Server
	undo     *undo.Log
	workload *workload.Workload

	// mu guards events while the workload runs.
	mu     sync.Mutex
	events []reports.Event
}

// withServer calls test with a running server. The test starts and closes the workload.
func withServer(t *testing.T, test func(*virtualRun)) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir()) // for the undo log
	synctest.Test(t, func(t *testing.T) {
		r := &virtualRun{WithT: NewWithT(t), t: t, undo: undo.NewLog("server")}
		servers, err := inprocess.Start(t.Context(), inprocess.Options{Nodes: 1, Line: "2.5"})
		r.Expect(err).To(Succeed())
		defer servers.Close()
		r.server = servers.Servers().Node(0)
		r.options = workload.Options{Nodes: servers.Nodes(), Period: 2 * time.Second}
		r.options.Nodes[0].Undo = r.undo
		test(r)
	})
}

func (r *virtualRun) start() (err error) {
	recorder := engine.NewRecorder("test", time.Now(), func(e reports.Event) {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.events = append(r.events, e)
	})
	r.workload, err = workload.Start(r.t.Context(), r.options, recorder)
	return err
}

// finish closes the workload and returns its history.
func (r *virtualRun) finish() *history.History {
	r.workload.Close()
	h, err := history.Decode(r.events)
	r.Expect(err).To(Succeed())
	return h
}

// fail answers all requests of an operation with a status, until the faults of the server are cleared.
func (r *virtualRun) fail(operation string, status int) {
	matches := func(request refserver.Request) bool { return request.Operation == operation }
	r.server.FailNext(1_000_000, matches, refserver.Failure{Status: status, Message: "injected failure"})
}

func writesOf(h *history.History, client string) []history.Entry {
	return slices.DeleteFunc(slices.Clone(h.Writes), func(w history.Entry) bool { return w.Client != client })
}

// response is what the event of an operation keeps of the answer.
type response struct {
	Status    int
	Body, Err string
}

func (r *virtualRun) responseOf(operation history.Entry) (found response) {
	r.Expect(json.Unmarshal(operation.Answer.Data, &found)).To(Succeed())
	return found
}

func TestTheAnswerDecidesTheOutcomeOfAWrite(t *testing.T) {
	for status, want := range map[int]history.Outcome{
		http.StatusInternalServerError: history.Failed,
		http.StatusServiceUnavailable:  history.Failed,
		http.StatusForbidden:           history.Refused,
		http.StatusGone:                history.Refused,
	} {
		t.Run(http.StatusText(status), func(t *testing.T) {
			withServer(t, func(r *virtualRun) {
				r.Expect(r.start()).To(Succeed())
				r.fail(publishConfig, status)
				time.Sleep(7 * time.Second) // the publisher writes every 5 s
				r.server.ClearFaults()
				time.Sleep(5 * time.Second)

				writes := writesOf(r.finish(), publisher)
				r.Expect(writes).To(HaveExactElements(HaveField("Outcome", want), HaveField("Outcome", history.OK)))
				r.Expect(r.responseOf(writes[0])).To(Equal(response{Status: status, Body: "injected failure"}))
				r.Expect(writes[0].Done).To(Equal(history.Never), "no read has shown the value")
				r.Expect(writes[1].Done).To(Equal(writes[1].End))
			})
		})
	}
}

func TestAWriteWithoutAnAnswerFailsAtItsTimeLimit(t *testing.T) {
	withServer(t, func(r *virtualRun) {
		r.Expect(r.start()).To(Succeed())
		time.Sleep(time.Second)
		r.server.Pause()
		time.Sleep(12 * time.Second)
		r.server.Resume()

		h := r.finish()
		for _, client := range []string{publisher, persistentWriter} {
			write := writesOf(h, client)[0]
			r.Expect(write.Outcome).To(Equal(history.Failed), "it may still take effect, so it does not count as refused")
			r.Expect(write.End - write.Start).To(Equal(6 * time.Second))
			r.Expect(r.responseOf(write).Err).NotTo(BeEmpty())
		}
		r.Expect(durableData(r.server)).NotTo(ContainSubstring("tck-chaos"))
	})
}

func TestAFailedReadIsNoEmptyList(t *testing.T) {
	// With the status 200, the body is no list of instances.
	for _, status := range []int{http.StatusInternalServerError, http.StatusOK} {
		withServer(t, func(r *virtualRun) {
			r.Expect(r.start()).To(Succeed())
			time.Sleep(5 * time.Second)
			r.fail(listInstances, status)
			time.Sleep(10 * time.Second)
			r.server.ClearFaults()

			lists := []history.Kind{history.HTTPInstances, history.GRPCInstances, history.PersistentInstances}
			var symptoms []history.Symptom
			for _, a := range r.finish().Anomalies {
				if a.First().Client == "" && slices.Contains(lists, a.First().Kind) {
					symptoms = append(symptoms, a.Symptom)
				}
			}
			r.Expect(symptoms).To(HaveExactElements(history.Unavailable, history.Unavailable, history.Unavailable), "status %d", status)
		})
	}
}

func TestACrashedProviderMayStayUntilItExpires(t *testing.T) {
	withServer(t, func(r *virtualRun) {
		r.Expect(r.start()).To(Succeed())
		time.Sleep(time.Second)
		r.workload.Disturbed()
		time.Sleep(time.Second)
		r.Expect(r.server.RequestCount(deregister)).To(BeZero())

		h := r.finish()
		for client, delay := range map[string]time.Duration{
			"v1 leaving test provider 0":   35 * time.Second,
			"grpc leaving test provider 0": 0, // the end of its connection removes the instance
			"v1 provider 0":                0, // it deregisters at the end
		} {
			writes := writesOf(h, client)
			r.Expect(writes).To(HaveExactElements(HaveField("Value", Not(Equal(history.Absent))), HaveField("Value", history.Absent)), client)
			r.Expect(writes[1].Delay).To(Equal(delay), client)
		}
	})
}

func TestOnlyAnAcknowledgedInstanceIsDeregisteredDuringTheRun(t *testing.T) {
	withServer(t, func(r *virtualRun) {
		r.Expect(r.start()).To(Succeed())
		time.Sleep(time.Second)
		r.fail(register, http.StatusInternalServerError)
		time.Sleep(6 * time.Second)
		r.server.ClearFaults()
		time.Sleep(15 * time.Second)

		writes := writesOf(r.finish(), persistentWriter)
		r.Expect(writes).To(HaveLen(4), "a failed registration, two successful ones and a deregistration")
		r.Expect(writes[0].Outcome).To(Equal(history.Failed))
		r.Expect(writes[3].Operation).To(And(HaveField("Key", writes[1].Key), HaveField("Value", history.Absent)))
	})
}

func TestRequiredDataThatIsRefusedEndsTheStart(t *testing.T) {
	withServer(t, func(r *virtualRun) {
		r.fail(publishConfig, http.StatusForbidden)
		r.Expect(r.start()).To(MatchError(And(ContainSubstring("changing configuration"), ContainSubstring("status 403"))))
		r.Expect(r.server.RequestCount(register)).To(Equal(1), "the persistent instance comes first")
		r.Expect(durableData(r.server)).NotTo(ContainSubstring("tck-chaos"))
	})
}

func TestOptionalDataThatIsRefusedIsNamedAndNotWatched(t *testing.T) {
	withServer(t, func(r *virtualRun) {
		r.options.Extras = []workload.Extra{workload.AllData}
		r.fail(createUser, http.StatusForbidden)
		r.Expect(r.start()).To(Succeed())
		time.Sleep(time.Second)

		h := r.finish()
		r.Expect(h.Notes).To(ContainElement(HavePrefix("Not tested: user, because")))
		r.Expect(h.Reads).To(ContainElement(HaveField("Name", "namespace")))
		r.Expect(h.Reads).NotTo(ContainElement(HaveField("Name", "user")))
	})
}

func TestCloseLeavesNothingToUndo(t *testing.T) {
	withServer(t, func(r *virtualRun) {
		r.options.Extras = []workload.Extra{workload.AllData}
		r.Expect(r.start()).To(Succeed())
		time.Sleep(17 * time.Second)
		r.Expect(r.undo.Pending()).To(BeNumerically(">", 0), "a killed run must be able to clean up later")
		r.Expect(durableData(r.server)).To(ContainSubstring("tck-chaos"))

		r.finish()
		r.Expect(r.undo.Changes()).To(BeEmpty())
		r.Expect(durableData(r.server)).NotTo(ContainSubstring("tck-chaos"))
	})
}

func TestWhatCloseCannotRemoveStaysInTheUndoLog(t *testing.T) {
	withServer(t, func(r *virtualRun) {
		r.Expect(r.start()).To(Succeed())
		r.fail(deleteConfig, http.StatusInternalServerError)

		r.finish()
		r.Expect(r.undo.Changes()).To(HaveEach(HaveField("Description", ContainSubstring("configuration"))))
		r.Expect(r.undo.Changes()).To(HaveLen(len(r.server.Configs())))
	})
}

func TestAReadOnlyWorkloadWritesNothing(t *testing.T) {
	withServer(t, func(r *virtualRun) {
		r.options.ReadOnly = true
		r.Expect(r.start()).To(Succeed())
		time.Sleep(12 * time.Second)

		h := r.finish()
		r.Expect(h.Writes).To(BeEmpty())
		r.Expect(h.Reads).To(HaveEach(And(HaveField("Kind", history.Requests), HaveField("Outcome", history.OK))))
		r.Expect(r.server.Requests()).To(HaveEach(HaveField("Operation", Not(MatchRegexp("^(POST|PUT|DELETE) |^(Instance|ConfigPublish)")))))
	})
}

func TestManyInstancesAreRegisteredBeforeTheClientsStart(t *testing.T) {
	withServer(t, func(r *virtualRun) {
		r.options.Extras = []workload.Extra{workload.ManyInstances}
		r.Expect(r.start()).To(Succeed())
		defer r.workload.Close()
		instances := 0
		for _, service := range r.server.Services() {
			if strings.Contains(service.Key.Name, "-many-") {
				instances += len(r.server.Instances(service.Key))
			}
		}
		r.Expect(instances).To(Equal(4000))
	})
}
