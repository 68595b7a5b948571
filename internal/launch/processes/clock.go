package processes

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/internal/fixtures"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// clock is the file from which libfaketime reads the offset of a node's wall clock. It works for programs that ask the C library
// for the time, such as Java, but not for Go.
type clock string

// sharedMemory is where libfaketime leaves files when it is killed, so each node needs its own.
const sharedMemory = "/dev/shm"

func findLibfaketime() (string, error) {
	for _, dir := range []string{"/usr/lib/*", "/usr/lib*", "/usr/local/lib*"} {
		if found, _ := filepath.Glob(dir + "/faketime/libfaketimeMT.so.1"); len(found) > 0 {
			return found[0], nil
		}
	}
	return "", errors.New("the fault needs libfaketime: install the package of that name")
}

func (c clock) env(library string) []string {
	return []string{
		"LD_PRELOAD=" + strings.TrimSpace(library+" "+os.Getenv("LD_PRELOAD")),
		"FAKETIME_TIMESTAMP_FILE=" + string(c), "FAKETIME_CACHE_DURATION=1", "NO_FAKE_STAT=1",
		"FAKETIME_DONT_FAKE_MONOTONIC=1", "FAKETIME_FORCE_MONOTONIC_FIX=0", // or timed waits of Java hang or spin
	}
}

func (c clock) set(offset time.Duration) error {
	return atomicfile.WriteFile(string(c), fmt.Appendf(nil, "%+.0f\n", offset.Seconds()), 0o600)
}

// jump sets the clock and waits until the header Date of the node shows it. It returns "" if that does not happen.
func (c clock) jump(ctx context.Context, by time.Duration, node *fixtures.Target) (happened string, err error) {
	const (
		limit     = 5 * time.Second
		precision = 2 * time.Second // the header has whole seconds, and Tomcat keeps it for one
	)
	if err := c.set(by); err != nil {
		return "", err
	}
	client := wire.NewHTTPClient(node.HTTPOptions())
	defer client.Close()
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	for ; ctx.Err() == nil; time.Sleep(100 * time.Millisecond) {
		x := client.Do(ctx, api.V1.GetMetrics().HTTPRequest)
		date, err := http.ParseTime(x.ResponseHeader["Date"])
		if offset := time.Until(date); err == nil && offset.Abs() > precision && (offset-by).Abs() <= precision {
			return fmt.Sprintf("answered with a clock that was off by %v", offset.Round(time.Second)), nil
		}
	}
	return "", nil
}
