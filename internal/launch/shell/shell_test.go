package shell

import (
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
)

func TestValuesStayText(t *testing.T) {
	testenv.Program(t, "sh")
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

func TestAnEmptyValueStaysAnArgument(t *testing.T) {
	testenv.Program(t, "sh")
	command := Expand(`set -- --password {db-password} --port; test $# = 3`, map[string]string{"{db-password}": ""})
	if err := Run(t.Context(), command, "", nil); err != nil {
		t.Error(err)
	}
}

func TestAFailureHasNoSecret(t *testing.T) {
	testenv.Program(t, "sh")
	t.Setenv("DB_PASSWORD", "of-the-environment")
	err := Run(t.Context(), `TOKEN='of the command' printenv TOKEN DB_PASSWORD; exit 1`, "", nil)
	const want = `the command "TOKEN=*** printenv TOKEN DB_PASSWORD; exit 1" failed (exit status 1); its output ends with: *** ⏎ ***`
	if err == nil || err.Error() != want {
		t.Errorf("got %v, want %s", err, want)
	}
}
