package changes

import (
	"testing"

	. "github.com/onsi/gomega"
)

// answered returns the evidence of a check that has got one answer from a route.
func answered(route string, status int, body string) []Exchange {
	return []Exchange{{IsFor: func(other string) bool { return other == route }, Status: status, Body: body}}
}

func explains(d Difference, r Result) bool { return len(listOf([]Difference{d}, r)[0].Results) > 0 }

func TestAChangedAnswerExplainsOnlyTheChecksThatHaveMetIt(t *testing.T) {
	weight := changed("Get", "Get", "weight", "1", "2")
	entry := changed("Get", "Get", "[e]", "1", "0")
	failure := status("Put", 200, 500)
	lostGuard := status("Put", 400, 200)
	lostProtection := edited(status("Put", 500, 200), func(d *Difference) { d.Answer.IsProtected = true })
	ofAccess := Result{Impact: OtherChange, IsAboutAccess: true, Evidence: answered("Put", 200, "")}

	read := func(reason string) Result {
		return Result{Impact: OtherChange, Reason: reason, Evidence: answered("Get", 0, "")}
	}
	wrote := func(fault Fault, status int, body string) Result {
		return Result{Impact: OtherChange, Fault: fault, Evidence: answered("Put", status, body)}
	}

	for name, row := range map[string]struct {
		difference  Difference
		result      Result
		isExplained bool
	}{
		"the same property":           {weight, read("weight is 2"), true},
		"another property":            {weight, read("enabled is false"), false},
		"a property of unusual cases": {with("x", edited(weight)), read("weight is 2"), false},
		"a property of old data":      {aged(edited(weight)), read("weight is 2"), true},
		"a property after one write":  {changed("Put", "Get", "weight", "1", "2"), read("weight is 2"), false},
		"a lost entry":                {entry, read(""), true},
		"a lost entry for a caller":   {edited(entry, unusual, ofCaller), read(""), true},
		"an entry of unusual cases":   {edited(entry, unusual), read(""), false},
		"another order":               {edited(entry, ofOrder), read(""), false},
		"another route":               {changed("List", "List", "[e]", "1", "0"), read(""), false},
		"the same error":              {failure, wrote(OtherFault, 500, "sorry, it has failed"), true},
		"another text":                {failure, wrote(OtherFault, 500, "it has timed out"), false},
		"another status":              {failure, wrote(OtherFault, 503, "it has failed"), false},
		"only a new wording":          {edited(status("Put", 500, 500), ofWording), wrote(OtherFault, 500, "it has failed"), false},
		"an expected refusal":         {lostGuard, wrote(WronglyAccepted, 200, ""), true},
		"no expected refusal":         {lostGuard, wrote(WrongContent, 200, ""), false},
		"a write of a built-in item":  {lostProtection, ofAccess, true},
		"a write of another item":     {lostGuard, ofAccess, false},
		"a check without a verdict":   {entry, Result{Impact: NoVerdict, Evidence: answered("Get", 0, "")}, false},
		"a check with a worse impact": {entry, Result{Impact: AccessAllowed, Evidence: answered("Get", 0, "")}, false},
	} {
		NewWithT(t).Expect(explains(row.difference, row.result)).To(Equal(row.isExplained), name)
	}
}

func TestAChangedWriteExplainsTheChecksThatFailAtItsData(t *testing.T) {
	weight := changed("Put", "Get", "weight", "1", "2")
	lost := changed("Put", "List", "[e]", "1", "0")
	added := changed("Put", "List", "[e]", "0", "1")

	for name, row := range map[string]struct {
		difference    Difference
		write, reason string
		faults        []Fault
	}{
		"the same property": {weight, "Put", "weight is 2", []Fault{WrongContent}},
		"another property":  {weight, "Put", "enabled is false", nil},
		"a lost entry":      {lost, "Put", "", []Fault{WrongContent, MissingEntry, MissingMessage}},
		"a further entry":   {added, "Put", "", []Fault{WrongContent, MissingMessage}},
		"another write":     {lost, "Delete", "", nil},
		"an unusual write":  {edited(lost, unusual), "Put", "", nil},
	} {
		var explained []Fault
		for fault := range WronglyAccepted + 1 {
			if explains(row.difference, Result{Impact: WrongData, Fault: fault, AfterWrite: row.write, Reason: row.reason}) {
				explained = append(explained, fault)
			}
		}

		NewWithT(t).Expect(explained).To(Equal(row.faults), name)
	}
}

func TestAnOpenWriteExplainsItsEffectOverTheSameTransport(t *testing.T) {
	open := status("Put", 403, 200)

	for name, row := range map[string]struct {
		difference  Difference
		check       string
		isExplained bool
	}{
		"both over HTTP":           {open, "auth.v1", true},
		"both over gRPC":           {edited(open, overGRPC), "auth.grpc", true},
		"only the check over gRPC": {open, "auth.grpc", false},
		"an open read":             {edited(open, ofRead), "auth.v1", false},
		"a lost guard":             {status("Put", 400, 200), "auth.v1", false},
	} {
		result := Result{Check: row.check, Impact: OtherChange, ShowsForbiddenEffect: true}
		NewWithT(t).Expect(explains(row.difference, result)).To(Equal(row.isExplained), name)
	}
}
