package serve

import (
	"errors"
	"fmt"
	"strings"
	"syscall"
	"testing"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestAFailedStartNamesOnlyTheFlagThatCausedIt(t *testing.T) {
	o := Options{Line: "2.5", Host: "192.0.2.1"}
	for _, c := range []struct {
		err    error
		prefix string
	}{
		{&refserver.PortError{Port: 8848, Err: syscall.EADDRINUSE}, "--port: "},
		{&refserver.PortError{Port: 8848, Err: syscall.EADDRNOTAVAIL}, "--host: "},
		{&refserver.ConsoleError{Port: 8080, Err: syscall.EADDRINUSE}, "--console-port: "},
		{errors.New("out of memory"), "the server could not start: start: out of memory"},
	} {
		explained := o.explainFailedStart(fmt.Errorf("start: %w", c.err))
		if !strings.HasPrefix(explained.Error(), c.prefix) || exit.Code(explained) != reports.ExitUsage {
			t.Errorf("expected a usage error that begins with %q, found %q with the code %d", c.prefix, explained, exit.Code(explained))
		}
	}
}
