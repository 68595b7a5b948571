package api

import (
	"testing"

	"github.com/nacos-tck/nacos-tck/wire"
)

func TestFindsTheTokenOfALogin(t *testing.T) {
	for body, want := range map[string]Grant{
		`{"accessToken":"a","tokenTtl":5}`:                   {AccessToken: "a", TokenTTL: 5},
		`{"code":0,"data":{"accessToken":"b","tokenTtl":7}}`: {AccessToken: "b", TokenTTL: 7},
		`{"accessToken":"c","data":"text"}`:                  {AccessToken: "c"},
		`{"code":403,"data":null}`:                           {},
		`unknown user!`:                                      {},
	} {
		if found := HTTPAnswer(wire.HTTPExchange{Body: body}).Grant(); found != want {
			t.Errorf("%s: expected %+v, found %+v", body, want, found)
		}
	}
}
