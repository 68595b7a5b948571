package changes

import (
	"testing"

	. "github.com/onsi/gomega"
)

// edited returns a difference after some edits, which leave the original alone.
func edited(d Difference, edits ...func(*Difference)) Difference {
	answer := *d.Answer
	d.Answer = &answer

	for _, edit := range edits {
		edit(&d)
	}
	return d
}

func ofCaller(d *Difference)     { d.Answer.IsOfCaller = true }
func ofBuiltIn(d *Difference)    { d.Answer.IsProtected = true }
func ofWrite(d *Difference)      { d.Answer.IsWrite = true }
func ofRead(d *Difference)       { d.Answer.IsWrite = false }
func ofEffect(d *Difference)     { d.IsEffect = true }
func blocked(d *Difference)      { d.Answer.IsBlocked = true }
func asNacos(d *Difference)      { d.Answer.IsAsNacos = true }
func unchanged(d *Difference)    { d.Answer.IsUnchanged = true }
func unusual(d *Difference)      { d.Answer.IsOrdinary = false }
func ofOrder(d *Difference)      { d.Answer.Part = PartOrder }
func ofWording(d *Difference)    { d.Answer.Part = PartWording }
func overGRPC(d *Difference)     { d.Answer.After.Status = 0 }
func acceptedEdit(d *Difference) { d.Accepted = "intended" }

func inCase(id string) func(*Difference) { return func(d *Difference) { d.Case = id } }

func withTexts(before, after string) func(*Difference) {
	return func(d *Difference) {
		d.Answer.Before.Message = before
		d.Answer.After.Message = after
	}
}

func TestTheImpactOfADifference(t *testing.T) {
	value := changed("Get", "Get", "a", "1", "2")

	for name, row := range map[string]struct {
		difference Difference
		impact     Impact
	}{
		"forbidden requests were carried out": {Difference{Kind: ChangedBehaviour, Count: 1, IsOpenAccess: true}, AccessAllowed},
		"lost writes":                         {Difference{Kind: ChangedBehaviour, Count: 1, IsLoss: true}, WrongData},
		"intermittent errors":                 {Difference{Kind: ChangedBehaviour, Count: 1}, NewError},
		"no answers":                          {Difference{Kind: ChangedBehaviour}, OtherChange},
		"a new property in the strict tier":   {changed("Get", "Get", "a", "", "1"), OtherChange},

		"a forbidden request works":        {status("Put", 403, 200), AccessAllowed},
		"a caller is told of missing data": {edited(status("Put", 403, 404), ofCaller), AccessAllowed},
		"a caller gets a refusal":          {edited(status("Put", 403, 400), ofCaller), AccessAllowed},
		"a caller gets a server error":     {edited(status("Put", 403, 500), ofCaller), OtherChange},
		"the administrator gets a refusal": {status("Put", 403, 400), OtherChange},
		"a refusal in a later read":        {edited(status("Put", 403, 400), ofCaller, ofEffect), OtherChange},
		"a refusal in the set-up":          {edited(status("Put", 403, 400), ofCaller, blocked), OtherChange},
		"a request is now forbidden":       {status("Put", 200, 403), AccessRefused},
		"a caller is no longer let in":     {edited(status("Put", 404, 403), ofCaller), AccessRefused},

		"a built-in item can be written":    {edited(status("Put", 400, 200), ofBuiltIn), AccessAllowed},
		"a built-in item has another error": {edited(status("Put", 400, 500), ofBuiltIn), OtherChange},
		"a new route for a built-in item":   {edited(status("Put", 501, 200), ofBuiltIn), OtherChange},
		"any other item can be written":     {status("Put", 400, 200), OtherChange},

		"another value":              {value, WrongData},
		"a lost property":            {changed("Get", "Get", "a", "1", ""), WrongData},
		"a lost property with null":  {changed("Get", "Get", "a", "null", ""), WrongData},
		"a property is filled in":    {changed("Get", "Get", "a", "null", "1"), OtherChange},
		"a body is filled in":        {changed("Get", "Get", "data", "null", "1"), WrongData},
		"a read has lost its body":   {changed("Get", "Get", "data", "1", ""), WrongData},
		"a lost acknowledgement":     {edited(changed("Put", "Put", "data", "true", ""), ofWrite), OtherChange},
		"another acknowledgement":    {edited(changed("Put", "Put", "data", "true", "false"), ofWrite), WrongData},
		"a time":                     {movedTime("Put"), OtherChange},
		"the type of the content":    {changed("Get", "Get", ContentType, "a", "b"), OtherChange},
		"data as on Nacos":           {edited(value, asNacos), OtherChange},
		"a read misses its item":     {edited(status("Get", 200, 404), ofRead), WrongData},
		"a read finds a new item":    {edited(status("Get", 404, 200), ofRead), WrongData},
		"a read fails":               {edited(status("Get", 200, 500), ofRead), NewError},
		"a write misses its item":    {status("Put", 200, 404), NewError},
		"neither read finds an item": {edited(status("Get", 404, 404), ofRead), OtherChange},
	} {
		g := NewWithT(t)
		g.Expect(row.difference.impact()).To(Equal(NoImpact), "%s, if it does not fail the run", name)

		row.difference.Fails = true
		g.Expect(row.difference.impact()).To(Equal(row.impact), name)
	}
}

func TestOnlyAnEntryWithAVerdictFailsTheRun(t *testing.T) {
	for impact, fails := range map[Impact]bool{AccessAllowed: true, OtherChange: true, NoVerdict: false, NoImpact: false} {
		NewWithT(t).Expect(Entry{Impact: impact}.Fails()).To(Equal(fails), "impact %d", impact)
	}
}
