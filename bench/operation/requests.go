package operation

import (
	"sync/atomic"
	"time"
)

// requests are encoded before the load begins, and again when their signatures are old.
type requests struct {
	encode func(number int) ([]byte, error)
	signed bool
	all    []atomic.Pointer[encoded]
}

type encoded struct {
	bytes []byte
	at    time.Time
}

// maxAge is the age at which a signature is replaced. Tokens are renewed long before they expire, so older ones are still valid.
const maxAge = 30 * time.Second

func (s *Session) newRequests(count int, encode func(number int) ([]byte, error)) (*requests, error) {
	r := &requests{encode: encode, signed: s.target.Credentials != nil, all: make([]atomic.Pointer[encoded], count)}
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

func (r *requests) get(number int) ([]byte, error) {
	if e := r.all[number].Load(); e != nil && (!r.signed || time.Since(e.at) < maxAge) {
		return e.bytes, nil
	}
	now := time.Now()
	b, err := r.encode(number)
	if err == nil {
		r.all[number].Store(&encoded{b, now})
	}
	return b, err
}
