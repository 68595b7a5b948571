package cost

import (
	"os"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/test/wrk"
)

// BenchmarkServer measures the reads that wrk gets from the reference server, and from r-nacos if RNACOS names its program. It needs
// Linux. All other loads are scenarios of nacos-tck bench.
func BenchmarkServer(b *testing.B) {
	wrk.Require(b)
	servers := []server{startReference(b)}
	if program := os.Getenv("RNACOS"); program != "" {
		servers = append(servers, startRNacos(b, program))
	}

	b.Run("list", func(b *testing.B) { takeTurns(b, servers, server.list) })
	b.Run("configuration", func(b *testing.B) { takeTurns(b, servers, server.configuration) })
}

// takeTurns reports the medians of turns of a second. Other work on the machine changes the requests per CPU second less than the rate.
func takeTurns(b *testing.B, servers []server, prepare func(server, *testing.B) string) {
	rates := make([][]float64, len(servers))
	perCPUSecond := make([][]float64, len(servers))
	for b.Loop() {
		for i, s := range servers {
			address := prepare(s, b) // in each turn, because instances expire
			before := s.cpu(b)
			turn := wrk.Run(b, address)
			rates[i] = append(rates[i], turn.Rate)
			perCPUSecond[i] = append(perCPUSecond[i], turn.Requests/(s.cpu(b)-before).Seconds())
		}
	}

	b.ReportMetric(0, "ns/op")
	for i, s := range servers {
		b.ReportMetric(wrk.Median(rates[i]), "1/s-"+s.name)
		b.ReportMetric(wrk.Median(perCPUSecond[i]), "1/CPU-s-"+s.name)
		if i > 0 {
			b.ReportMetric(wrk.MedianRatio(perCPUSecond[0], perCPUSecond[i]), "ratio/"+s.name)
		}
	}
}

func (s server) cpu(b *testing.B) time.Duration {
	used, err := s.cost.Read(b.Context())
	check(b, err)
	return used.CPU
}
