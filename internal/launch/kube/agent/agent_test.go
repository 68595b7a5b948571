package agent

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
)

func TestASessionLastsAsLongAsItsHeartbeats(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		requests, in := io.Pipe()
		out, events := io.Pipe()
		go func() {
			Server{}.Serve(t.Context(), requests, events)
			events.Close()
			requests.Close()
		}()
		cable := &cable{WriteCloser: in, cutAt: time.Now().Add(time.Hour)}
		client, err := Connect(cable, out)
		if err != nil {
			t.Fatal(err)
		}
		<-client.Ended()
		if late := time.Since(cable.cutAt); late <= 0 || late > Lease {
			t.Errorf("expected the session to end within %s of the last heartbeat, found %s", Lease, late)
		}
	})
}

// cable loses all that is written after a time, like the connection of a laptop that has gone to sleep.
type cable struct {
	io.WriteCloser
	cutAt time.Time
}

func (c *cable) Write(p []byte) (int, error) {
	if time.Now().After(c.cutAt) {
		return len(p), nil
	}
	return c.WriteCloser.Write(p)
}

func TestACommandCleansUpWhenItsRunIsKilled(t *testing.T) {
	g := NewWithT(t)
	server := Server{Program: testenv.Program(t, "sh"), Dir: t.TempDir()}
	requests, in := io.Pipe()
	out, events := io.Pipe()
	served := make(chan struct{})
	go func() {
		server.Serve(t.Context(), requests, events)
		events.Close()
		close(served)
	}()
	client, err := Connect(in, out)
	g.Expect(err).To(Succeed())

	_, err = client.Start(Task{Signal: &Signal{Container: "1", Action: Kill}}, nil).Wait(t.Context())
	g.Expect(err).To(HaveOccurred(), "a short id would match other containers")

	cleaned := filepath.Join(server.Dir, "cleaned")
	script := `trap ': >"$0"; exit' TERM; echo started; while :; do sleep 0.05; done`
	client.Start(Task{Command: &Command{Args: []string{"-c", script, cleaned}}}, func(Event) { client.Close() })
	<-served
	g.Expect(cleaned).To(BeARegularFile())
}

func TestFilesArriveWholeOrNotAtAll(t *testing.T) {
	g := NewWithT(t)
	random := rand.NewChaCha8([32]byte{1})
	for _, size := range []int{0, 1, chunkSize, 5*chunkSize + 1} {
		content := make([]byte, size)
		random.Read(content)
		from, to := t.TempDir(), t.TempDir()
		g.Expect(writeFiles(from, map[string][]byte{"a/b": content})).To(Succeed())
		var chunks []byte
		g.Expect(SendFiles(os.DirFS(from), func(c Chunk) {
			g.Expect(len(c)).To(BeNumerically("<=", chunkSize))
			chunks = append(chunks, c...)
		})).To(Succeed())
		g.Expect(ReceiveFiles(bytes.NewReader(chunks), to)).To(ConsistOf("a/b"))
		g.Expect(os.ReadFile(filepath.Join(to, "a", "b"))).To(Equal(content))
		for range 10 {
			_, err := ReceiveFiles(bytes.NewReader(chunks[:random.Uint64()%uint64(len(chunks))]), to)
			g.Expect(err).To(HaveOccurred())
		}
	}
}

func TestFilesStayInTheirDirectory(t *testing.T) {
	var chunks bytes.Buffer
	compressed := gzip.NewWriter(&chunks)
	archive := tar.NewWriter(compressed)
	archive.WriteHeader(&tar.Header{Name: "../outside", Typeflag: tar.TypeReg})
	archive.Close()
	compressed.Close()
	if _, err := ReceiveFiles(&chunks, filepath.Join(t.TempDir(), "out")); err == nil || !strings.Contains(err.Error(), "escapes") {
		t.Errorf("expected the name to be refused, found %v", err)
	}
}
