package meter

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"

	"github.com/nacos-tck/nacos-tck/internal/redact"
)

// Metrics of the Prometheus client libraries, and of Micrometer, which Nacos uses.
const (
	cpuSeconds     = "process_cpu_seconds_total"
	cpuNanoseconds = "process_cpu_time_ns_total"
	cpuShare       = "process_cpu_usage" // of all processors, since the last request; older versions of Micrometer have only this
	cpuCount       = "system_cpu_count"
	residentMemory = "process_resident_memory_bytes"
	javaMemory     = "jvm_memory_used_bytes"
)

// Prometheus measures a server by its metrics at a URL.
func Prometheus(address string) (*Meter, error) {
	shown := redact.Command(address)
	u, err := url.Parse(address)
	if err != nil || u.Host == "" || (u.Scheme != "http" && u.Scheme != "https") {
		return nil, fmt.Errorf("expected a URL such as http://127.0.0.1:8848/nacos/actuator/prometheus, found %q", shown)
	}
	if redact.HasPassword(address) && strings.Contains(u.Path+u.RawQuery+u.Fragment, "@") { // a part of the password has become the host
		return nil, fmt.Errorf("expected %%2F, %%3F and %%23 for /, ? and # in the password of %q", shown)
	}

	seconds := 0.0
	last := time.Now()
	return &Meter{Source: "metrics", Remote: true, Read: func(ctx context.Context) (Usage, error) {
		values, err := scrape(ctx, address, shown)
		if err != nil {
			return Usage{}, err
		}
		has := func(name string) bool { _, found := values[name]; return found }
		switch {
		case has(cpuSeconds):
			seconds = values[cpuSeconds]
		case has(cpuNanoseconds):
			seconds = values[cpuNanoseconds] / 1e9
		case has(cpuShare) && has(cpuCount):
			seconds += values[cpuShare] * values[cpuCount] * time.Since(last).Seconds()
			last = time.Now()
		default:
			return Usage{}, fmt.Errorf("expected the metric %s, %s or %s at %s, found none", cpuSeconds, cpuNanoseconds, cpuShare, shown)
		}
		return Usage{CPU: time.Duration(seconds * float64(time.Second)), Memory: int64(cmp.Or(values[residentMemory], values[javaMemory]))}, nil
	}}, nil
}

// scrape reads the metrics at an address. Its errors have the shown address, which has no secrets.
func scrape(ctx context.Context, address, shown string) (map[string]float64, error) {
	const longest = 64 << 20
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	if err != nil {
		return nil, err
	}
	request.Close = true
	request.Header.Set("Accept", "text/plain")
	answer, err := http.DefaultClient.Do(request)
	if err != nil {
		return nil, fmt.Errorf("expected metrics at %s: %w", shown, errors.Unwrap(err))
	}
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("expected metrics at %s, found status %d: Nacos needs management.endpoints.web.exposure.include=prometheus; "+
			"3.0.0 and 3.2.1 have no such endpoint: use --server-pid or --server-container", shown, answer.StatusCode)
	}
	return sums(io.LimitReader(answer.Body, longest))
}

// sums adds up each of the metrics above over its labels. It does not parse the thousands of other lines, which would count as CPU
// time of the load generator.
func sums(from io.Reader) (map[string]float64, error) {
	names := []string{cpuSeconds, cpuNanoseconds, cpuShare, cpuCount, residentMemory, javaMemory}
	var needed bytes.Buffer
	lines := bufio.NewScanner(from)
	for lines.Scan() {
		if slices.ContainsFunc(names, func(name string) bool { return bytes.HasPrefix(lines.Bytes(), []byte(name)) }) {
			fmt.Fprintln(&needed, lines.Text())
		}
	}
	parser := expfmt.NewTextParser(model.UTF8Validation)
	families, err := parser.TextToMetricFamilies(&needed)
	if err := cmp.Or(lines.Err(), err); err != nil {
		return nil, fmt.Errorf("read the metrics: %w", err)
	}
	values := map[string]float64{}
	for name, family := range families {
		values[name] = 0
		for _, m := range family.GetMetric() {
			if v := m.GetUntyped().GetValue(); v > 0 && !math.IsInf(v, 1) { // Java reports an unknown value as NaN or -1
				values[name] += v
			}
		}
	}
	return values, nil
}
