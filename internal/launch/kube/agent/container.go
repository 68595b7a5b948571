package agent

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"time"
)

// Dir is Server.Dir in a container, which gets it as TMPDIR.
const Dir = "/tmp"

// The first process of a container and its session are separate processes. They talk through empty files in Server.Dir.
const (
	aliveFile = "nacos-tck.alive" // the session renews it
	StopFile  = "nacos-tck.stop"  // the session must end
	endedFile = "nacos-tck.ended" // the session has ended
)

const (
	filePause = 200 * time.Millisecond
	// idleTime is how long a container waits for its session.
	idleTime = 2 * time.Minute
)

// Idle is the first process of a container. It returns after the one session, or if none comes. When ctx ends, it lets the session
// end its tasks first, because the end of this process kills all others.
func (s Server) Idle(ctx context.Context) {
	lastSign := time.Now()
	for !s.has(endedFile) && time.Since(lastSign) < idleTime {
		if ctx.Err() != nil {
			_ = s.Stop() // then it waits for idleTime
		}
		alive, err := os.Stat(filepath.Join(s.Dir, aliveFile))
		if err == nil {
			lastSign = alive.ModTime()
		} else if s.has(StopFile) {
			return
		}
		time.Sleep(filePause)
	}
}

// Stop asks the session and the container to end.
func (s Server) Stop() error { return s.touch(StopFile) }

// Session is Serve in a container whose first process is Idle.
func (s Server) Session(ctx context.Context, in io.Reader, out io.Writer) error {
	if err := s.touch(aliveFile); err != nil {
		return err
	}
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	served := make(chan struct{})
	go func() {
		defer close(served)
		s.Serve(ctx, in, out)
	}()
	for {
		select {
		case <-served:
			return s.touch(endedFile)
		case <-time.After(filePause):
		}
		if s.touch(aliveFile) != nil || s.has(StopFile) {
			stop()
		}
	}
}

func (s Server) has(name string) bool {
	_, err := os.Stat(filepath.Join(s.Dir, name))
	return err == nil
}

func (s Server) touch(name string) error { return os.WriteFile(filepath.Join(s.Dir, name), nil, 0o600) }
