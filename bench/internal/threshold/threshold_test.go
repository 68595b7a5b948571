package threshold

import (
	"io"
	"strings"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/record"
	"github.com/nacos-tck/nacos-tck/bench/result"
)

func TestCheck(t *testing.T) {
	for text := range strings.FieldsSeq("p99 p99<20 p99>20ms p0<1s p100<1s p99<-1s speed<1s failed<0.1 failed>1% rate<5 quer:max<1s") {
		if err := Check(text, []string{"query/http"}); err == nil || !strings.Contains(err.Error(), text) {
			t.Errorf("%s: expected an error that repeats it, found %v", text, err)
		}
	}
}

func TestJudge(t *testing.T) {
	r, run := record.New("query/http", "query/grpc", "register/http"), &result.Run{}
	for i := range time.Duration(100) {
		r.Add(record.Sample{Done: (i + 1) * time.Millisecond})
		r.Add(record.Sample{Operation: 1, Done: time.Millisecond})
	}
	r.Add(record.Sample{Operation: 2, Err: io.EOF})
	r.EndInterval(time.Second, record.Usage{})
	run.Total, run.Operations = r.Totals()
	expect := func(cases map[string]string) {
		for text, want := range cases {
			var found []string
			for _, outcome := range Judge([]string{text, text}, run, r) {
				found = append(found, strings.Split(outcome.String(), ":")[0])
			}
			if strings.Join(found, " ") != want {
				t.Errorf("%s: expected %s, found %v", text, want, found)
			}
		}
	}
	expect(map[string]string{
		"query:p99<20ms": "FAILED met", "query/http: p(95) < 96ms": "met", "query/http:p95<94ms": "FAILED", "med<2ms": "met",
		"avg<25ms": "FAILED", "max<0.2s": "met", "p99.9<1s": "undecided", "register:max<1s": "undecided", "beat:failed<1%": "undecided",
		"failed<0.1%": "FAILED", "query:failed<=0%": "met met", "rate>200": "FAILED", "rate>=200/s": "met",
	})
	run.Verdict.Value, run.Generator.Lateness.Max = result.GeneratorLimit, 10
	expect(map[string]string{"max<90ms": "undecided", "max<50ms": "FAILED", "rate>300": "undecided", "failed<0.1%": "FAILED"})
}
