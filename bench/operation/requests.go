package operation

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/internal/load"
	"github.com/nacos-tck/nacos-tck/bench/plan"
	"github.com/nacos-tck/nacos-tck/wire"
)

// requests are encoded before the load begins, and again when their signatures are old or their token is replaced.
type requests struct {
	encode func(number int) ([]byte, error)
	signed bool
	login  login // nil without one
	all    []atomic.Pointer[encoded]
}

type encoded struct {
	bytes []byte
	at    time.Time
	token wire.Token
}

// login is the kind of credentials whose token changes.
type login interface {
	wire.Renewer
	Token() wire.Token
}

// maxAge is the age at which a signature, which includes the time, is replaced.
const maxAge = 30 * time.Second

func (s *Session) unencoded(count int, encode func(number int) ([]byte, error)) *requests {
	r := &requests{encode: encode, signed: s.target.Credentials != nil, all: make([]atomic.Pointer[encoded], count)}
	r.login, _ = s.target.Credentials.(login)
	return r
}

func (s *Session) newRequests(count int, encode func(number int) ([]byte, error)) (*requests, error) {
	r := s.unencoded(count, encode)
	for number := range count {
		if err := s.open.Err(); err != nil {
			return nil, err
		}
		if _, err := r.get(number); err != nil {
			return nil, err
		}
	}
	return r, nil
}

// lazyRequest returns a single request that is encoded at its first use.
func (s *Session) lazyRequest(encode func() ([]byte, error)) request {
	return request{requests: s.unencoded(1, func(int) ([]byte, error) { return encode() })}
}

func (r *requests) get(number int) ([]byte, error) {
	var token wire.Token
	if r.login != nil {
		token = r.login.Token()
	}
	if e := r.all[number].Load(); e != nil && e.token == token && (!r.signed || time.Since(e.at) < maxAge) {
		return e.bytes, nil
	}
	now := time.Now()
	b, err := r.encode(number)
	if err == nil {
		r.all[number].Store(&encoded{b, now, token})
	}
	return b, err
}

var errForbidden = errors.New("refused with code 403")

// renewing returns the operation that logs in again, and repeats its request, if the server refuses the token before its time.
func (s *Session) renewing(o Operation) Operation {
	l, expires := s.target.Credentials.(login)
	if !expires {
		return o
	}
	return Operation{Name: o.Name, Send: func(ctx context.Context, worker int, a plan.Arrival) (load.Traffic, error) {
		sent := time.Now()
		traffic, err := o.Send(ctx, worker, a)
		if errors.Is(err, errForbidden) && l.Renew(sent) {
			return o.Send(ctx, worker, a)
		}
		return traffic, err
	}}
}
