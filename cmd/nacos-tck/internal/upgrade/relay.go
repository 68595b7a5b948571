package upgrade

import (
	"os"
	"os/exec"
	"time"
)

// relay is a process that copies the output of the operator's command to our pipe or file. When that fails, for a reader that is
// gone or a full disk, the relay drops the rest. A command that wrote there itself would get SIGPIPE or an error at its next echo.
// The relay outlives nacos-tck, and ends with the last process that can write to it, such as a server that the command has started.
type relay struct {
	input *os.File
	ended chan struct{}
}

// relayScript needs little memory, and is not found by somebody who kills nacos-tck by its name. It ignores the signals for a whole
// job, because the command may still write while it handles them.
const relayScript = `trap '' HUP INT TERM; "$0" || exec "$0" >/dev/null`

func startRelay(output *os.File) (*relay, error) {
	cat, err := exec.LookPath("cat")
	if err != nil {
		return nil, err
	}
	read, write, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	defer read.Close()

	process := exec.Command("/bin/sh", "-c", relayScript, cat)
	process.Stdin = read
	process.Stdout = output
	process.Dir = "/"        // it must not keep a file system busy
	process.Env = []string{} // nor keep our secrets
	process.SysProcAttr = ownSession()
	if err := process.Start(); err != nil {
		_ = write.Close()
		return nil, err
	}

	r := &relay{input: write, ended: make(chan struct{})}
	go func() {
		_ = process.Wait() // the output is all that matters
		close(r.ended)
	}()
	return r, nil
}

// close lets the last lines of the command appear before ours. It cannot wait for the servers that the command has started.
func (r *relay) close() {
	const lastLines = 500 * time.Millisecond
	_ = r.input.Close()
	select {
	case <-r.ended:
	case <-time.After(lastLines):
	}
}
