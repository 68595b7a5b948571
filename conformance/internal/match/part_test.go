package match

import (
	"testing"

	"github.com/nacos-tck/nacos-tck/wire/api"
)

func TestCanonicalForm(t *testing.T) {
	for body, want := range map[string]string{
		`{ "b": 1.0, "a": "\u003c" }`: `{"a":"<","b":1}` + "\n",
		"no { JSON":                   "no { JSON",
	} {
		a := Answer{Answer: api.Answer{Body: body}, Header: map[string]string{"Vary": "Origin", "Allow": "GET"}}
		if got, want := a.canonical(), "Allow: GET\nVary: Origin\n"+want; got != want {
			t.Errorf("expected %q, found %q", want, got)
		}
	}
}
