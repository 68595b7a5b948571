package reports

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// mostShown is the number of characters of a request or response that the page shows.
const mostShown = 4000

// shownExchange is an event of the evidence as the page shows it.
type shownExchange struct {
	Number            int
	Title             string
	Request, Response string
	// Curl repeats an HTTP request.
	Curl string
}

func exchangesOf(c CheckResult) []shownExchange {
	var all []shownExchange
	for i, e := range c.Evidence {
		shown := shownExchange{Number: i + 1, Title: fmt.Sprintf("%s after %.3f s", e.Name, e.Sent)}
		var x exchange
		switch {
		case json.Unmarshal(e.Data, &x) != nil:
			shown.Response = readable(compact(e.Data))
		default:
			if e.Received > e.Sent {
				shown.Title += fmt.Sprintf(", answered in %.3g ms", 1000*(e.Received-e.Sent))
			}
			shown.Request = strings.TrimSpace(strings.TrimSpace(x.Method+" "+x.URL+x.Type) + "\n" + readable(x.RequestBody))
			shown.Response = strings.TrimSpace(x.outcome() + "\n" + readable(x.Body))
			shown.Curl = x.curl()
		}
		all = append(all, shown)
	}
	return all
}

// indented returns a text that is no JSON as it is.
func indented(text string) string {
	var b bytes.Buffer
	if err := json.Indent(&b, []byte(text), "", "  "); err != nil {
		return text
	}
	return b.String()
}

// readable indents JSON and cuts long texts.
func readable(text string) string {
	text = indented(text)
	if cut := plaintext.Cut(text, mostShown); cut != text {
		return cut + "\n(the rest is in " + LogFile + ")"
	}
	return text
}

// curl returns the command that repeats an HTTP request to a server, empty for others.
func (x exchange) curl() string {
	if x.Method == "" || !x.hasServer() {
		return ""
	}
	words := []string{"curl", "-i", "-g"}
	if x.Method != http.MethodGet {
		words = append(words, "-X", plaintext.ShellWord(x.Method))
	}
	for _, name := range sortedKeys(x.Header) {
		words = append(words, "-H", plaintext.ShellWord(name+": "+x.Header[name]))
	}
	if x.RequestBody != "" {
		words = append(words, "--data-raw", plaintext.ShellWord(x.RequestBody))
	}
	return plaintext.Line(strings.Join(append(words, plaintext.ShellWord(x.URL)), " "))
}
