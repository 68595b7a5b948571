package leangrpc

import (
	"io"
	"net"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	"golang.org/x/net/http2"
)

// startServer returns a connection, and the frames for its server. It counts the data that arrives.
func startServer(t *testing.T) (*Conn, *http2.Framer, chan int) {
	near, far := net.Pipe()
	frames := http2.NewFramer(far, far)
	lengths := make(chan int, 100)
	go func() {
		io.CopyN(io.Discard, far, int64(len(http2.ClientPreface)))
		for {
			frame, err := frames.ReadFrame()
			if err != nil {
				return
			}
			if data, isData := frame.(*http2.DataFrame); isData {
				lengths <- len(data.Data())
			}
		}
	}()

	c := New(near, Options{Timeout: time.Second})
	t.Cleanup(c.Close)
	return c, frames, lengths
}

func TestACallWaitsForBothWindows(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		c, server, lengths := startServer(t)
		arrived := func() (sum int) {
			synctest.Wait()
			for len(lengths) > 0 {
				sum += <-lengths
			}
			return sum
		}

		server.WriteSettings(http2.Setting{ID: http2.SettingInitialWindowSize, Val: 100})
		synctest.Wait()
		go c.Call(t.Context(), "/a", make([]byte, 70_000-prefixLength))
		g.Expect(arrived()).To(Equal(100))

		server.WriteWindowUpdate(1, 1<<20)
		g.Expect(arrived()).To(Equal(defaultWindow - 100))

		server.WriteWindowUpdate(0, 1<<20)
		g.Expect(arrived()).To(Equal(70_000 - defaultWindow))
	})
}

func TestAGracefulEndLetsAnAcceptedCallFinish(t *testing.T) {
	for lastAccepted, want := range map[uint32]error{0: ErrLost, 1: nil} {
		synctest.Test(t, func(t *testing.T) {
			c, server, lengths := startServer(t)
			go func() {
				<-lengths
				server.WriteGoAway(lastAccepted, http2.ErrCodeNo, nil)
				server.WriteData(1, false, []byte("\x00\x00\x00\x00\x02ok"))
				server.WriteHeaders(http2.HeadersFrameParam{StreamID: 1, BlockFragment: []byte("\x00\x0bgrpc-status\x010"), EndStream: true, EndHeaders: true})
			}()

			answer, err := c.Call(t.Context(), "/a", nil)

			<-c.Lost()
			NewWithT(t).Expect([]any{string(answer) == "ok", err == nil}).To(HaveEach(want == nil))
		})
	}
}
