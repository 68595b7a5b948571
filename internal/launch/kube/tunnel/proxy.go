package tunnel

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/launch"
	"github.com/nacos-tck/nacos-tck/internal/launch/kube/kubectl"
	"github.com/nacos-tck/nacos-tck/internal/launch/process/supervisor"
	"github.com/nacos-tck/nacos-tck/internal/poll"
)

const (
	// startTime is the time limit for kubectl to listen.
	startTime = time.Minute
	// restartPause keeps a kubectl that ends at once from using a whole processor.
	restartPause = time.Second
	dialPause    = 50 * time.Millisecond
)

// proxy keeps "kubectl proxy" running. Only this user can open its socket, and it passes on nothing but port-forwards to the pods. It
// ends with this process, however that ends.
type proxy struct {
	dir        *launch.TempDir
	socket     string
	output     *os.File
	supervisor *supervisor.Supervisor

	open    context.Context
	end     context.CancelFunc
	running sync.WaitGroup
}

// startProxy calls interrupted each time that kubectl ends by itself.
func startProxy(ctx context.Context, client *kubectl.Client, pods, flags []string, interrupted func(error) error) (*proxy, error) {
	dir, err := launch.NewTempDir(ctx)
	if err != nil {
		return nil, err
	}
	p := &proxy{dir: dir, socket: filepath.Join(dir.Path, "proxy")}
	p.open, p.end = context.WithCancel(context.Background())
	args := client.Command("proxy", "--unix-socket="+p.socket, "--append-server-path", "--accept-paths="+pathsOf(client.Namespace, pods)).Args
	args = append(args, flags...)
	job, err := p.start(ctx, args)
	if err != nil {
		return nil, errors.Join(fmt.Errorf("kubectl proxy: %w", err), p.close())
	}
	p.running.Go(func() { p.supervise(job, args, interrupted) })
	return p, nil
}

func pathsOf(namespace string, pods []string) string {
	var names []string
	for _, pod := range pods {
		names = append(names, regexp.QuoteMeta(pod))
	}
	return fmt.Sprintf("^/api/v1/namespaces/%s/pods/(%s)/portforward$", regexp.QuoteMeta(namespace), strings.Join(names, "|"))
}

// start returns when kubectl listens.
func (p *proxy) start(ctx context.Context, args []string) (job *supervisor.Job, err error) {
	if p.output, err = os.Create(p.socket + ".log"); err != nil {
		return nil, err
	}
	if p.supervisor, err = supervisor.Start(supervisor.Config{Output: p.output}); err != nil {
		return nil, err
	}
	if job, err = p.supervisor.Run(supervisor.Command{Args: args}); err != nil {
		return nil, err
	}
	listens := poll.Until(ctx, startTime, dialPause, func() bool {
		_, statErr := os.Stat(p.socket)
		return statErr == nil || job.Status() != ""
	})
	if !listens || job.Status() != "" {
		output, _ := os.ReadFile(p.output.Name()) // the error is clear without it
		return nil, fmt.Errorf("expected it to listen, it does not: %s", kubectl.Message(string(output)))
	}
	return job, nil
}

// supervise starts kubectl again whenever it ends.
func (p *proxy) supervise(job *supervisor.Job, args []string, interrupted func(error) error) {
	for {
		select {
		case <-p.open.Done():
			return
		case <-job.Done:
			_ = interrupted(errors.New("kubectl proxy has ended"))
		}
		select {
		case <-p.open.Done():
			return
		case <-time.After(restartPause):
		}
		_ = os.Remove(p.socket) // a kubectl that was killed leaves it
		next, err := p.supervisor.Run(supervisor.Command{Args: args})
		if err != nil {
			return
		}
		job = next
	}
}

// dial waits while kubectl starts again.
func (p *proxy) dial(ctx context.Context) (conn net.Conn, err error) {
	poll.Until(ctx, startTime, dialPause, func() bool {
		if p.isClosed() {
			err = net.ErrClosed
			return true
		}
		conn, err = new(net.Dialer).DialContext(ctx, "unix", p.socket)
		return err == nil
	})
	return conn, err
}

func (p *proxy) isClosed() bool { return p.open.Err() != nil }

func (p *proxy) close() (err error) {
	p.end()
	p.running.Wait()
	if p.supervisor != nil {
		err = p.supervisor.Close()
	}
	if p.output != nil {
		p.output.Close()
	}
	return errors.Join(err, p.dir.Close())
}
