package main

import (
	"errors"
	"io"
	"os"
	"sync"
)

// keepLog writes the output of a run to a new file, and returns a sentence about that file.
func keepLog(output []byte) string {
	file, err := os.CreateTemp("", "nacos-tck-tests-*.log")
	if err == nil {
		_, err = file.Write(output)
		err = errors.Join(err, file.Close())
	}

	if err != nil {
		return "The log could not be kept: " + err.Error()
	}
	return "The log is in " + file.Name()
}

// syncWriter lets the two outputs of a command share a writer.
type syncWriter struct {
	mu sync.Mutex
	to io.Writer
}

func (w *syncWriter) Write(p []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.to.Write(p)
}
