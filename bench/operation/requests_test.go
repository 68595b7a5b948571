package operation

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/wire"
)

// TestOldSignatures: with authentication, requests are encoded again before their token expires.
func TestOldSignatures(t *testing.T) {
	for _, c := range []struct {
		credentials wire.Credentials
		want        int
	}{{nil, 1}, {wire.Token("x"), 11}} {
		synctest.Test(t, func(t *testing.T) {
			encodings := 0
			s := &Session{open: t.Context(), target: &fixtures.Target{Credentials: c.credentials}}
			all, err := s.newRequests(1, func(int) ([]byte, error) { encodings++; return []byte("request"), nil })
			for range 10 {
				time.Sleep(maxAge)
				if _, again := all.get(0); again != nil || err != nil {
					t.Fatal(again, err)
				}
			}
			if encodings != c.want {
				t.Errorf("credentials %v: expected %d encodings, found %d", c.credentials, c.want, encodings)
			}
		})
	}
}
