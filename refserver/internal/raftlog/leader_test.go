package raftlog

import (
	"errors"
	"io"
	"testing"

	"github.com/hashicorp/raft"
)

// TestEntriesOfRaftCanBeEnded fails if a new version of raft has lost the field that apply sets.
func TestEntriesOfRaftCanBeEnded(t *testing.T) {
	conf := raft.DefaultConfig()
	conf.LocalID, conf.LogOutput = "alone", io.Discard
	disk := NewMemory()
	_, transport := raft.NewInmemTransport("alone")
	r, err := raft.NewRaft(conf, &raft.MockFSM{}, disk.logs, disk.stable, disk.snapshots, transport)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = r.Shutdown().Error() }()
	if !endWith(r.Apply(nil, 0), make(chan struct{})) {
		t.Error("expected a future with the field ShutdownCh: check whether raft now answers all entries at a shutdown")
	}
}

type (
	plainFuture     struct{}
	otherTypeFuture struct {
		plainFuture
		ShutdownCh bool
	}
	channelFuture struct {
		plainFuture
		ShutdownCh chan struct{}
	}
	nilPartFuture struct{ *channelFuture }
)

func (plainFuture) Error() error { return errors.ErrUnsupported }

func TestOtherFuturesAreLeftAlone(t *testing.T) {
	for _, future := range []raft.Future{nil, plainFuture{}, &plainFuture{}, (*channelFuture)(nil), channelFuture{}, &otherTypeFuture{}, &nilPartFuture{}} {
		if endWith(future, make(chan struct{})) {
			t.Errorf("%#v: expected no change", future)
		}
	}
}
