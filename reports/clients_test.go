package reports

import "testing"

func TestClientStatement(t *testing.T) {
	check := func(requirement, transport string, verdict Verdict) CheckResult {
		return CheckResult{Requirement: requirement, Verdict: verdict, Labels: []string{"tier:core", "transport:" + transport}}
	}
	run := &Run{Checks: []CheckResult{
		check("a", "grpc", Pass), check("a", "grpc", Fail), check("b", "grpc", Pass), check("c", "http", Pass),
		check("a", "v1", Pass), check("a", "v2", Unsupported), check("a", "v3", Inapplicable),
		{Requirement: "d", Verdict: Fail, Labels: []string{"tier:strict", "transport:v1"}},
	}}
	const want = "gRPC clients: 2 of 3 core requirements; HTTP v1 clients: 2 of 2 core requirements; HTTP v2 clients: not supported."
	if found := clientStatements(run); len(found) != 1 || found[0].Text != want {
		t.Errorf("expected %q, found %+v", want, found)
	}
	run.Selection.Select = []string{"a"}
	if found := clientStatements(run); found != nil {
		t.Errorf("expected nothing for a part of the checks, found %+v", found)
	}
}
