package grpcapi

import (
	"maps"
	"slices"
	"testing"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/routetest"
)

func TestSweepKnowsAllRoutes(t *testing.T) {
	routetest.Check(t, "grpc", behaviour.Lines(), func(line behaviour.Line) []string {
		if line == behaviour.Line14 {
			return nil
		}

		b, err := behaviour.ForLine(line)
		if err != nil {
			t.Fatal(err)
		}
		return slices.AppendSeq([]string{"ServerCheckRequest"}, maps.Keys((&Server{line: b}).newHandlers()))
	})
}
