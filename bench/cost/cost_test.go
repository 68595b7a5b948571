package cost

import (
	"context"
	"math"
	"net/http"
	"sync"
	"syscall"
	"testing"
	"time"

	"fortio.org/fortio/fhttp"
	vegeta "github.com/tsenart/vegeta/v12/lib"

	"github.com/nacos-tck/nacos-tck/bench/client"
	"github.com/nacos-tck/nacos-tck/bench/load"
	"github.com/nacos-tck/nacos-tck/bench/plan"
	"github.com/nacos-tck/nacos-tck/bench/record"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
	"github.com/nacos-tck/nacos-tck/wire/grpcpb"
)

// Each client sends this many requests in a turn, from several workers.
const workers, each = 8, 1000

// contender is a client whose CPU time is measured.
type contender struct {
	name string
	// most is the largest allowed ratio of our CPU time to that of this client, 0 for our own.
	most float64
	// send sends all requests of a turn.
	send func()
}

// compare lets the clients take turns, ours first, and reports the CPU time of each request.
func compare(b *testing.B, clients ...contender) {
	spent := make([]time.Duration, len(clients))
	for _, c := range clients {
		c.send()
	}
	turns := 0
	for b.Loop() {
		for i, c := range clients {
			before := cpu(b)
			c.send()
			spent[i] += cpu(b) - before
		}
		turns++
	}
	b.ReportMetric(0, "ns/op")
	for i, c := range clients {
		b.ReportMetric(math.Round(float64(spent[i].Nanoseconds())/float64(turns*workers*each)), "ns-CPU/"+c.name)
		if i > 0 {
			b.ReportMetric(float64(spent[0])/float64(spent[i]), "ratio/"+c.name)
			b.ReportMetric(c.most, "max:ratio/"+c.name)
		}
	}
}

func cpu(b *testing.B) time.Duration {
	var u syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
		b.Fatal(err)
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}

// generate sends the requests with the load generator: with its plan, its checks of the time, and its recordings.
func generate(b *testing.B, send func(ctx context.Context, worker int) error) func() {
	p, err := plan.New(plan.Options{Shares: []int{1}})
	if err != nil {
		b.Fatal(err)
	}
	r := record.New("x")
	return func() {
		left := make([]int, workers)
		ctx, cancel := context.WithCancel(b.Context())
		defer cancel()
		var done sync.WaitGroup
		done.Add(workers)
		go func() {
			done.Wait()
			cancel()
		}()
		load.Run(ctx, load.Options{
			Plan: p, Duration: time.Hour, Workers: workers, Timeout: time.Minute, Record: r.Add,
			Send: func(ctx context.Context, worker int, _ plan.Arrival) (load.Traffic, error) {
				if left[worker]++; left[worker] > each {
					done.Done()
					<-ctx.Done()
					return load.Traffic{}, nil
				}
				err := send(ctx, worker)
				if err != nil {
					b.Error(err)
				}
				return load.Traffic{}, err
			},
		})
	}
}

// inParallel calls send from all workers.
func inParallel(send func(worker int)) func() {
	return func() {
		var group sync.WaitGroup
		for worker := range workers {
			group.Go(func() {
				for range each {
					send(worker)
				}
			})
		}
		group.Wait()
	}
}

// unpaced is a vegeta pacer that lets its workers send a number of requests at once.
type unpaced uint64

func (u unpaced) Pace(_ time.Duration, hits uint64) (time.Duration, bool) {
	return 0, hits >= uint64(u)
}
func (u unpaced) Rate(time.Duration) float64 { return 0 }

func BenchmarkHTTP(b *testing.B) {
	web, _ := start(b, bare)
	o := wire.HTTPOptions{Address: web}
	request, err := client.EncodeHTTP(o, wire.HTTPRequest{Method: http.MethodGet, Path: "/x"})
	if err != nil {
		b.Fatal(err)
	}
	var ours []*client.HTTP
	var fast []fhttp.Fetcher
	for range workers {
		ours = append(ours, client.NewHTTP(o, time.Minute))
		options := fhttp.NewHTTPOptions("http://" + web + "/x")
		f, err := fhttp.NewFastClient(options)
		if err != nil {
			b.Fatal(err)
		}
		fast = append(fast, f)
	}
	target := vegeta.NewStaticTargeter(vegeta.Target{Method: http.MethodGet, URL: "http://" + web + "/x"})
	compare(b,
		contender{"ours", 0, generate(b, func(ctx context.Context, worker int) error {
			_, _, err := ours[worker].Do(ctx, request)
			return err
		})},
		contender{"fortio", 1.05, inParallel(func(worker int) { fast[worker].StreamFetch(b.Context()) })},
		contender{"vegeta", 0.6, func() {
			a := vegeta.NewAttacker(vegeta.Workers(workers), vegeta.MaxWorkers(workers), vegeta.KeepAlive(true))
			sent := 0
			for range a.Attack(target, unpaced(workers*each), 0, "x") {
				sent++
			}
			if sent != workers*each {
				b.Errorf("vegeta sent %d requests", sent)
			}
		}})
}

func BenchmarkGRPC(b *testing.B) {
	_, rpc := start(b, bare)
	o := wire.GRPCOptions{Address: rpc}
	query := api.GRPC.ListInstances(api.Service{Name: "orders"}).Payload
	message, err := client.EncodeGRPC(o, query)
	if err != nil {
		b.Fatal(err)
	}
	body, err := wire.Marshal(query)
	if err != nil {
		b.Fatal(err)
	}
	ours, err := client.DialGRPC(b.Context(), o, time.Minute)
	if err != nil {
		b.Fatal(err)
	}
	defer ours.Close()
	conn, err := wire.DialGRPC(b.Context(), o)
	if err != nil {
		b.Fatal(err)
	}
	defer conn.Close()
	generated := grpcpb.NewRequestClient(conn.ClientConn())
	payload := wire.Raw(wire.TypeOf(query), body, "127.0.0.1", nil)
	compare(b,
		contender{"ours", 0, generate(b, func(ctx context.Context, _ int) error {
			_, _, err := ours.Do(ctx, message)
			return err
		})},
		contender{"grpc-go", 1, inParallel(func(int) {
			if _, err := generated.Request(b.Context(), payload); err != nil {
				b.Error(err)
			}
		})})
}
