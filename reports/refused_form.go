package reports

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// RefusedForm is the smallest difference between a request that the server refuses and a request that it accepts. All checks that meet
// the same difference are one finding.
type RefusedForm struct {
	// Title names the difference.
	Title string `json:"title"`
	// Routes are all routes with this difference.
	Routes []string `json:"routes"`
	// Refused and Accepted are the two requests at the first route.
	Refused  Example `json:"refused"`
	Accepted Example `json:"accepted"`
}

// Example is a request with its answer.
type Example struct {
	// Request is a command of curl, or a payload type with its JSON.
	Request string `json:"request"`
	Answer  string `json:"answer"`
}

// markRefusedForms sets CheckResult.RefusedForm.
func markRefusedForms(checks []CheckResult, log *Log) {
	for _, same := range lists.GroupBy(differencesIn(log), func(d RequestDifference) string { return d.Title }) {
		form := &RefusedForm{
			Title: same[0].Title, Routes: lists.Distinct(same, func(d RequestDifference) string { return d.Route }),
			Refused: exampleOf(exchangeIn(same[0].Refused)), Accepted: exampleOf(exchangeIn(same[0].Accepted)),
		}

		for i, c := range checks {
			if c.RefusedForm == nil && failed(c.Verdict) && slices.ContainsFunc(same, c.meets) {
				checks[i].RefusedForm = form
			}
		}
	}
}

// differencesIn can return a difference more than once.
func differencesIn(log *Log) (all []RequestDifference) {
	if ways := log.Header.Ways; ways != nil {
		all = slices.Clone(ways.Differences)
	}

	for _, e := range log.Events {
		var recorded []RequestDifference
		if e.Name == EventRefusedForms && json.Unmarshal(e.Data, &recorded) == nil {
			all = append(all, recorded...)
		}
	}
	return all
}

// exchangeIn returns the zero value for other data.
func exchangeIn(data json.RawMessage) (x exchange) {
	_ = json.Unmarshal(data, &x)
	return x
}

// meets reports whether the evidence of a check has a request in the refused form, with the same status. Such a request is like the
// refused request in a trait in which that request differs from the accepted request.
func (c CheckResult) meets(d RequestDifference) bool {
	refused := exchangeIn(d.Refused)
	ofRefused := refused.traits()
	ofAccepted := exchangeIn(d.Accepted).traits()
	method, path, _ := strings.Cut(d.Route, " ")

	return slices.ContainsFunc(c.Evidence, func(e Evidence) bool {
		x := exchangeIn(e.Data)
		address, _, _ := strings.Cut(x.URL, "?")
		if x.Method != method || !strings.HasSuffix(address, path) || x.Status != refused.Status {
			return false
		}

		own := x.traits()
		return slices.ContainsFunc(slices.Concat(ofRefused, ofAccepted), func(trait string) bool {
			isOfRefused := slices.Contains(ofRefused, trait)
			return isOfRefused != slices.Contains(ofAccepted, trait) && isOfRefused == slices.Contains(own, trait)
		})
	})
}

// traits describe the form of an HTTP request, without the names of its items.
func (x exchange) traits() (all []string) {
	_, query, _ := strings.Cut(x.URL, "?")
	if query != "" {
		all = append(all, "query")
	}
	if x.RequestBody != "" {
		all = append(all, "body")
	}

	for name, value := range x.Header {
		all = append(all, "header "+name+": "+value)
	}

	parameters, _ := url.ParseQuery(query + "&" + x.RequestBody) // a body that is no form adds nothing
	for name := range parameters {
		all = append(all, "parameter "+name)
		if strings.Contains(parameters.Get(name), "@@") {
			all = append(all, "group in "+name)
		}
	}
	return all
}

func exampleOf(x exchange) Example {
	quoted := func(text string) string { return "'" + strings.ReplaceAll(text, "'", `'\''`) + "'" }

	words := []string{"curl", "-X", x.Method, quoted(x.URL)}
	for _, name := range slices.Sorted(maps.Keys(x.Header)) {
		words = append(words, "-H", quoted(name+": "+x.Header[name]))
	}
	if x.RequestBody != "" {
		words = append(words, "-d", quoted(x.RequestBody))
	}

	return Example{Request: strings.Join(words, " "), Answer: x.response("")}
}

// refusedForm returns nil for a problem with another cause.
func (p Problem) refusedForm() *RefusedForm { return p.Checks[0].RefusedForm }

// senders names the official clients whose checks have met the problem.
func (p Problem) senders() string {
	var names []string
	for _, row := range clientRows {
		if slices.ContainsFunc(p.Checks, func(c CheckResult) bool { return c.cell().client == row.id }) {
			names = append(names, row.name)
		}
	}
	return plaintext.JoinWithAnd(names)
}

// formItems returns the details of a refused form for a list.
func (p Problem) formItems() []string {
	form := p.refusedForm()
	items := []string{
		"Refused: " + form.Refused.Request, "Its answer: " + form.Refused.Answer,
		"Accepted: " + form.Accepted.Request, "Its answer: " + form.Accepted.Answer,
		"Routes: " + strings.Join(form.Routes, ", "),
	}

	if senders := p.senders(); senders != "" {
		items = append(items, "Clients that send the refused form: "+senders)
	}
	return items
}

// explainForm prints each request on one line, however long, so that it can be pasted.
func (c *console) explainForm(p Problem) {
	form := p.refusedForm()
	show := func(label string, e Example) {
		fmt.Fprintf(&c.out, "  %-*s%s\n", indent-2, label, plaintext.Line(e.Request))
		for _, line := range fold(e.Answer, "  → ", width-indent, 3) {
			c.line("%*s%s", indent, "", line)
		}
	}

	show("refused", form.Refused)
	show("accepted", form.Accepted)
	c.list("endpoints", form.Routes, mostItems)
	if senders := p.senders(); senders != "" {
		c.field("sent by", senders)
	}
}
