//go:build unix

package adapter

import (
	"errors"
	"strconv"
	"strings"
	"syscall"
	"testing"
)

var greeting = "echo '" + strings.TrimSpace(hello) + "'; "

func TestInRealTimeACrashHasItsCause(t *testing.T) {
	const crash = `read command; echo "panic: no map in $NACOS_TCK_HOME" >&2; seq 100 >&2; exit 2`
	conn, err := Open(t.Context(), Shell(greeting+crash), Environment{Home: "home"}, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	_, err = conn.Call(t.Context(), Command{Op: OpCreate})
	if want := "(exit status 2); its output: panic: no map in home"; !errors.Is(err, ErrEnded) || !strings.HasSuffix(err.Error(), want) {
		t.Errorf("expected an error that ends with %q, found %v", want, err)
	}
}

func TestInRealTimeNoChildOutlivesTheAdapter(t *testing.T) {
	const stubborn = `trap '' TERM; sleep 600 & read command; echo "@nacos-tck {\"type\":\"answer\",\"id\":1,\"content\":\"$!\"}"; wait`
	conn, err := Open(t.Context(), Shell(greeting+stubborn), Environment{}, nil)
	if err != nil {
		t.Fatal(err)
	}
	answer, err := conn.Call(t.Context(), Command{Op: OpGet})
	conn.Close()
	child, _ := strconv.Atoi(answer.Content)
	if err != nil || child <= 0 {
		t.Fatalf("expected the id of a process, found %+v and %v", answer, err)
	}
	if err := syscall.Kill(child, 0); !errors.Is(err, syscall.ESRCH) {
		t.Errorf("expected that process %d has ended, found %v", child, err)
	}
}

func TestAdaptersKeepBothListsOfHostsWithoutProxy(t *testing.T) {
	t.Setenv("no_proxy", "a")
	t.Setenv("NO_PROXY", "b")

	if found := noProxy(); len(found) != 2 || found[0] != "no_proxy=a,localhost,.invalid" || found[1] != "NO_PROXY=b,localhost,.invalid" {
		t.Errorf("expected both lists with the names of scenarios, found %q", found)
	}
}
