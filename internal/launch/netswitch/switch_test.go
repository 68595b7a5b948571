package netswitch

import (
	"bytes"
	"encoding/binary"
	"net"
	"net/netip"
	"os"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
)

const frameSize = 100

// packet returns a numbered frame from port 1 to a host.
func packet(to int, protocol byte, port uint16, number byte) frame {
	f := make(frame, frameSize)
	f[12], f[14], f[23], f[33], f[35], f[frameSize-1] = 0x08, 0x45, protocol, byte(to), 1, number
	binary.BigEndian.PutUint16(f[36:], port)
	return f
}

type arrival struct {
	number byte
	after  time.Duration
}

// send sends frames from host 0 of three in virtual time, and returns those that any host receives.
func send(t *testing.T, seed uint64, rules []Rule, frames ...frame) (arrivals []arrival, counters Counters) {
	synctest.Test(t, func(*testing.T) {
		var hosts []Host
		var cables []net.Conn
		began, received := time.Now(), make(chan arrival, len(frames))
		for i := range byte(3) {
			device, cable := net.Pipe()
			hosts, cables = append(hosts, Host{Address: netip.AddrFrom4([4]byte{3: i}), Device: device}), append(cables, cable)
			go func() {
				for f := make(frame, frameSize); ; received <- (arrival{f[frameSize-1], time.Since(began)}) {
					if _, err := cable.Read(f); err != nil {
						return
					}
				}
			}()
		}
		s := New(hosts, seed, nil)
		defer s.Close()
		s.Add(Rule{To: 1, Loss: 1})() // a rule that was removed has no effect
		remove := s.Add(rules...)
		for _, f := range frames {
			cables[0].Write(f)
			synctest.Wait()
		}
		time.Sleep(time.Hour)
		for counters = remove(); len(received) > 0; {
			arrivals = append(arrivals, <-received)
		}
	})
	return arrivals, counters
}

func TestRules(t *testing.T) {
	const s = time.Second
	frames := []frame{
		packet(1, protocolTCP, 80, 0), packet(1, protocolUDP, 80, 1), packet(1, protocolTCP, 81, 2), packet(2, protocolTCP, 80, 3),
		packet(9, protocolTCP, 80, 4), {1, 2, 3},
	}
	for name, test := range map[string]struct {
		rules    []Rule
		want     []arrival
		counters Counters
	}{
		"other direction": {[]Rule{{From: 1, Loss: 1}}, []arrival{{0, 0}, {1, 0}, {2, 0}, {3, 0}}, Counters{}},
		"link":            {[]Rule{{To: 1, Loss: 1}}, []arrival{{3, 0}}, Counters{Dropped: 3}},
		"to a port":       {[]Rule{{To: 1, Loss: 1, Port: 80}}, []arrival{{2, 0}, {3, 0}}, Counters{Dropped: 2}},
		"from a port":     {[]Rule{{To: 1, Loss: 1, Port: 1}}, []arrival{{3, 0}}, Counters{Dropped: 3}},
		"two delays":      {[]Rule{{To: 1, Delay: s}, {To: 1, Delay: s, Port: 80}}, []arrival{{3, 0}, {2, s}, {0, 2 * s}, {1, 2 * s}}, Counters{Delayed: 5}},
		"throttle":        {[]Rule{{To: 1, Rate: frameSize}}, []arrival{{3, 0}, {0, s}, {1, 2 * s}}, Counters{Dropped: 1, Delayed: 2}},
	} {
		if got, counters := send(t, 1, test.rules, frames...); !slices.Equal(got, test.want) || counters != test.counters {
			t.Errorf("%s: got %v and %+v, want %v and %+v", name, got, counters, test.want, test.counters)
		}
	}
}

func TestLossFollowsTheSeed(t *testing.T) {
	var frames []frame
	for i := range byte(250) {
		frames = append(frames, packet(1, protocolUDP, 80, i))
	}
	with := func(seed uint64) []arrival {
		arrivals, _ := send(t, seed, []Rule{{To: 1, Loss: 0.2}}, frames...)
		return arrivals
	}
	g := NewWithT(t)
	g.Expect(len(with(1))).To(BeNumerically("~", 200, 20))
	g.Expect(with(1)).To(And(Equal(with(1)), Not(Equal(with(2)))))
}

func TestCaptureKeepsTheLatestPackets(t *testing.T) {
	const kept, fileHeader, record = 16, 24, recordHeader + frameSize
	g, dir := NewWithT(t), t.TempDir()
	c := NewCapture(dir, kept*record)
	defer c.Close()
	for i := range 100 {
		c.add(time.Unix(int64(i), 0), packet(1, protocolUDP, 80, byte(i)))
	}
	between := func(from, to int64) (numbers []byte) {
		var b bytes.Buffer
		g.Expect(c.WriteCapture(&b, time.Unix(from, 0), time.Unix(to, 0))).To(Succeed())
		g.Expect(b.Next(fileHeader)).To(HavePrefix("\xa1\xb2\xc3\xd4\x00\x02\x00\x04"))
		for b.Len() > 0 {
			numbers = append(numbers, b.Next(record)[record-1])
		}
		return numbers
	}
	g.Expect(between(0, 85)).To(Equal([]byte{100 - kept, 85}))
	g.Expect(between(97, 200)).To(Equal([]byte{97, 98, 99}))
	g.Expect(os.ReadDir(dir)).To(HaveLen(maxSegments))
}
