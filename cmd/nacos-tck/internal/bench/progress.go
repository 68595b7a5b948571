package bench

import (
	"fmt"
	"io"

	benchresult "github.com/nacos-tck/nacos-tck/bench/result"
)

// Progress returns a function for each interval of a test that prints a line at most every ten seconds.
func Progress(out io.Writer) func(benchresult.Second) {
	const every = 10
	printed := 0
	return func(s benchresult.Second) {
		if tens := int(s.End) / every; tens > printed {
			printed = tens
			fmt.Fprintf(out, "%4.0f s  %.0f requests/s, %d failed or dropped, half within %s ms\n",
				s.End, float64(s.OK)/max(1, s.End-s.Start), s.Failed+s.Dropped, benchresult.Milliseconds(s.Response.P50))
		}
	}
}
