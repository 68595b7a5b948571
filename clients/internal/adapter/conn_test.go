package adapter

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"strings"
	"testing"
	"testing/iotest"
	"testing/synctest"
	"time"
)

const hello = Marker + `{"type":"hello","protocol":1,"sdk":"test","capabilities":["naming","grpc"]}` + "\n"

// printing returns an adapter that prints a text at its start, and another one for each command.
func printing(first, answer string) Starter {
	return InProcess(func(_ context.Context, _ Environment, in io.Reader, out io.Writer) error {
		fmt.Fprint(out, first)
		for lines := bufio.NewScanner(in); lines.Scan(); {
			fmt.Fprint(out, answer)
		}
		return nil
	})
}

func TestFailuresAreExplained(t *testing.T) {
	for name, c := range map[string]struct {
		first, answer string
		kind          error
		text          string
	}{
		"no marker":      {strings.TrimPrefix(hello, Marker), "", ErrSilent, `its output: {"type":"hello"`},
		"no JSON":        {Marker + "ready\n", "", ErrProtocol, "in the line: ready"},
		"no hello":       {Marker + `{"type":"answer","id":1}` + "\n", "", ErrProtocol, "expected the type hello"},
		"newer protocol": {strings.Replace(hello, ":1", ":2", 1), "", ErrProtocol, "found 2"},
		"no transport":   {strings.Replace(hello, "grpc", "udp", 1), "", ErrProtocol, "grpc and http"},
		"no answer":      {hello, "working\n", ErrSilent, "its output: working"},
		"other id":       {hello, Marker + `{"type":"answer","id":7}` + "\n", ErrProtocol, "found 7"},
		"id as a text":   {hello, Marker + `{"type":"answer","id":"1"}` + "\n", ErrProtocol, `"id":"1"`},
		"second hello":   {hello, hello, ErrProtocol, `found "hello"`},
		"endless line":   {hello, strings.Repeat("x", maxLine+1), ErrProtocol, "16 MiB"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				conn, err := Open(t.Context(), printing(c.first, c.answer), Environment{}, nil)
				if err == nil {
					defer conn.Close()
					_, err = conn.Ping(t.Context(), time.Minute)
				}
				if !errors.Is(err, c.kind) || !strings.Contains(err.Error(), c.text) {
					t.Errorf("expected %q with %q, found %v", c.kind, c.text, err)
				}
			})
		})
	}
}

// TestMessagesAreFoundInAnyNoise mixes messages with random bytes, which can also precede a message on its line.
func TestMessagesAreFoundInAnyNoise(t *testing.T) {
	for seed := range uint64(50) {
		random := rand.New(rand.NewPCG(seed, 0))
		var output strings.Builder
		var sent, found []string
		for range 10 {
			for range random.IntN(40) {
				output.WriteByte(byte(random.Uint32()))
			}
			content := fmt.Sprintf("%c\n%s%c", random.IntN(0x3000), Marker, random.IntN(0x3000))
			text, _ := json.Marshal(Message{Type: TypeEvent, Content: content})
			fmt.Fprint(&output, Marker, string(text), []string{"\n", "\r\n"}[random.IntN(2)])
			sent = append(sent, content)
		}
		err := readMessages(iotest.HalfReader(strings.NewReader(output.String())), io.Discard, nil, func(m Message) error {
			found = append(found, m.Content)
			return nil
		})
		if err != nil || fmt.Sprint(found) != fmt.Sprint(sent) {
			t.Fatalf("seed %d: expected %q, found %q and %v", seed, sent, found, err)
		}
	}
}
