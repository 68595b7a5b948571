package members

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// startNodes starts a node for each word, whose letters are the members that the node lists. The first letter is the node itself.
func startNodes(t *testing.T, words string, hasSelf bool) (nodes []wire.HTTPOptions) {
	routes := map[rune]*http.ServeMux{}
	addresses := map[rune]string{}
	for _, letter := range "abcd" {
		routes[letter] = http.NewServeMux()
		server := httptest.NewServer(routes[letter])
		t.Cleanup(server.Close)
		addresses[letter] = server.Listener.Addr().String()
	}

	for word := range strings.FieldsSeq(words) {
		self := rune(word[0])
		answer := func(r api.Request, data string) {
			routes[self].HandleFunc("/nacos"+r.Path, func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintf(w, `{"code":200,"data":%s}`, data) })
		}

		var rows []string
		for _, letter := range word {
			rows = append(rows, fmt.Sprintf(`{"address":%q,"state":"UP"}`, addresses[letter]))
		}
		answer(api.V1.ListMembers(), "["+strings.Join(rows, ",")+"]")
		if hasSelf {
			answer(api.V1.GetSelf(), rows[0])
		}

		nodes = append(nodes, wire.HTTPOptions{Address: addresses[self], ContextPath: "/nacos"})
	}

	return nodes
}

func TestEachMemberThatAnyNodeListsMustBeNamed(t *testing.T) {
	for words, problem := range map[string]string{
		"a": "", "a b": "", "abc bac cab": "",
		"abc bac": "found 2 of them", "d abc bac": "another server", "abc bac cad": "found 3 of them", "ab ba cd dc": "another cluster",
	} {
		expected := Succeed()
		if problem != "" {
			expected = MatchError(ContainSubstring(problem))
		}

		for _, hasSelf := range []bool{true, false} {
			NewWithT(t).Expect(CheckNamed(t.Context(), startNodes(t, words, hasSelf))).To(expected, words)
		}
	}
}
