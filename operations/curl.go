package operations

import (
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/wire"
)

// Curl returns a command that sends a request. The shell variable with the name server has the URL before the path, and TOKEN has a
// token if the server needs one.
func Curl(r wire.HTTPRequest, server string) string {
	path := r.Path
	if len(r.Query) > 0 {
		path += "?" + r.Query.Encode()
	}

	words := []string{`curl -sS -w ' (status %{http_code})\n' ${TOKEN:+-H "Authorization: Bearer $TOKEN"} -X`, r.Method}
	for _, name := range slices.Sorted(maps.Keys(r.Header)) {
		words = append(words, "-H", plaintext.ShellWord(name+": "+r.Header[name]))
	}

	switch {
	case r.Form != nil:
		words = append(words, "-d", plaintext.ShellWord(r.Form.Encode()))
	case !utf8.ValidString(r.Body) || strings.ContainsRune(r.Body, 0):
		words = append(words, "--data-binary", "@upload")
	case r.Body != "":
		words = append(words, "--data-raw", plaintext.ShellWord(r.Body))
	}
	return strings.Join(append(words, `"$`+server+`"`+plaintext.ShellWord(path)), " ")
}

// Command returns a request as a command of curl, or as the type and the payload of a gRPC request.
func (r Request) Command() string {
	switch r.Route.API {
	case GRPC:
		text := "gRPC " + r.Path + " " + string(r.Payload())
		for _, place := range []string{Header, Label} {
			values := r.FieldsIn(place)
			for _, name := range slices.Sorted(maps.Keys(values)) {
				text += " " + place + name + "=" + values[name]
			}
		}
		return text
	case Console:
		return Curl(r.HTTP(), "CONSOLE")
	}
	return Curl(r.HTTP(), "NACOS")
}
