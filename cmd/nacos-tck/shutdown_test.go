package main

import (
	"io"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/nacos-tck/nacos-tck/reports"
)

// unread is an output without a reader.
type unread struct{}

func (unread) Write([]byte) (int, error) { return 0, syscall.EPIPE }

func TestClosedOutputEndsARunLikeASignal(t *testing.T) {
	t.Parallel()
	out := t.TempDir()
	code := Run(t.Context(), []string{"conformance", withoutSDK, "--out", out}, nil, io.Discard, unread{})
	if code != reports.ExitInterrupted {
		t.Errorf("exit code %d, want %d", code, reports.ExitInterrupted)
	}
	log, err := reports.ReadLog(filepath.Join(out, reports.LogFile))
	if err != nil || log.Stop == nil || log.Stop.Cause != reports.CauseInterrupted {
		t.Errorf("expected a complete log of an interrupted run, got %v", err)
	}
}

func TestClosedOutputIsNoError(t *testing.T) {
	var stderr strings.Builder
	code := Run(t.Context(), []string{"list", "checks"}, nil, unread{}, &stderr)
	if code != reports.ExitExpected || stderr.Len() > 0 {
		t.Errorf("exit code %d, %s", code, &stderr)
	}
}

type panicking struct{}

func (panicking) Write([]byte) (int, error) { panic("out of order") }

func TestPanicHasTheExitCodeOfADefect(t *testing.T) {
	var stderr strings.Builder
	code := Run(t.Context(), []string{"version"}, nil, panicking{}, &stderr)
	if code != reports.ExitDefect || !strings.HasPrefix(stderr.String(), "nacos-tck: internal error: out of order\n") {
		t.Errorf("exit code %d, %s", code, &stderr)
	}
}
