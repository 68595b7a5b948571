package shell

import (
	"strings"
	"testing"
)

func TestValuesStayText(t *testing.T) {
	const value = `a b'; $(echo x) {port}`
	command := Expand(`printf '%s|' {data} ${port} {other} {port}; exit 3`, map[string]string{"{data}": value, "{port}": "1"})
	err := Run(t.Context(), command, "", []string{"port=2"})
	if want := "(exit status 3); its output ends with: " + value + "|2|{other}|1|"; err == nil || !strings.HasSuffix(err.Error(), want) {
		t.Errorf("got %v, want the end %s", err, want)
	}
	if Uses("echo ${port}", "{port}") {
		t.Error("a variable of the shell counts as a placeholder")
	}
}
