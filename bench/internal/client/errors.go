package client

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"strings"
	"syscall"

	"github.com/nacos-tck/nacos-tck/bench/internal/leangrpc"
	"github.com/nacos-tck/nacos-tck/internal/neterror"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/redact"
)

// ErrTimeout means that no answer came in time.
var ErrTimeout = leangrpc.ErrTimeout

// ErrUnreachable means that the server accepts no connection.
var ErrUnreachable = errors.New("could not connect")

// describe returns an error without the addresses and ports in it, so that equal failures can be counted.
func describe(err error) error {
	op, isNetwork := errors.AsType[*net.OpError](err)
	switch {
	case errors.Is(err, os.ErrDeadlineExceeded) || errors.Is(err, context.DeadlineExceeded) || isNetwork && op.Timeout():
		return ErrTimeout
	case neterror.Is(err, syscall.ECONNREFUSED):
		return ErrUnreachable
	case errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) || isReset(err):
		return errors.New("the server closed the connection within an answer")
	case isNetwork:
		return op.Err
	}
	return err
}

func isReset(err error) bool {
	return neterror.Is(err, syscall.ECONNRESET) || neterror.Is(err, syscall.EPIPE) || errors.Is(err, net.ErrClosed) ||
		errors.Is(err, io.ErrClosedPipe) // in memory
}

// Quote returns the start of an answer as one line. Gateways quote the token that they refuse, so it is masked before the cut.
func Quote(answer string) string {
	const longest, longestToken = 200, 4000

	start := answer[:min(len(answer), longest+longestToken)]
	return plaintext.Line(fmt.Sprintf("%.*s", longest, strings.TrimSpace(redact.Secrets{}.Hide(start))))
}

// withoutToken masks the token of an encoded request in the body of its error, whatever form the token has.
func withoutToken(body, request []byte) []byte {
	_, rest, _ := bytes.Cut(request, []byte("Authorization: Bearer "))
	token, _, _ := bytes.Cut(rest, []byte("\r\n"))
	if len(token) == 0 || !bytes.Contains(body, token) {
		return body
	}
	return bytes.ReplaceAll(body, token, []byte(redact.Mask))
}
