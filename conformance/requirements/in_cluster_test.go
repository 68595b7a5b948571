package requirements

import (
	"strings"
	"testing"
	"testing/fstest"
	"time"
)

func readWithInCluster(inCluster string) (Area, error) {
	const file = `
area: x
requirements:
  - id: x.one
    description: It must do so.
    variants: [grpc]
    sources: [s]
    lines:
      "2.0": {expected: "done {window}", window: "(0s, 1s]", values: {status: "200", text: ok}}
      "3.0": {notApplicable: it is gone}
    inCluster: `
	return readArea(fstest.MapFS{"x.yaml": {Data: []byte(file + inCluster)}}, "x.yaml")
}

func TestValuesInClusterBeginAtTheirLineAndKeepTheRest(t *testing.T) {
	area, err := readWithInCluster(`{"2.2": {expected: forwarded, values: {text: done}}, "2.5": {expected: "done {window}", window: "(0s, 3s]"}}`)
	if err != nil {
		t.Fatal(err)
	}
	r := area.Requirements[0]
	for _, line := range []string{"2.0", "3.0"} {
		if v := r.On(line).InCluster; v != nil {
			t.Errorf("line %s: expected no value for clusters, found %+v", line, v)
		}
	}
	if v := r.On("2.2").InCluster; v.Window.Until != time.Second || v.Values["status"] != "200" || v.Values["text"] != "done" {
		t.Errorf("line 2.2: expected another text beside the window and the status of a single server, found %+v", v)
	}
	if v := r.On("2.5").InCluster; v.Window.Until != 3*time.Second || v.Values["text"] != "ok" {
		t.Errorf("line 2.5: expected another window beside the values of a single server, found %+v", v)
	}
	if text := r.On("2.2").Values["text"]; text != "ok" {
		t.Errorf("expected a single server to keep its text, found %q", text)
	}
}

func TestValuesInClusterLeaveNoCheckOut(t *testing.T) {
	for inCluster, want := range map[string]string{
		`{"2.0": {notApplicable: it differs}}`:         "expected a value for all checks",
		`{"2.0": {expected: e, exceptChecks: [grpc]}}`: "expected a value for all checks",
		`{"2.0": {expected: e, window: "(0s, 3s]"}}`:   "expected {window} in the expected value",
		`{"9.9": {expected: e}}`:                       `or known releases, found "9.9"`,
	} {
		if _, err := readWithInCluster(inCluster); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: expected an error with %q, found %v", inCluster, want, err)
		}
	}
}
