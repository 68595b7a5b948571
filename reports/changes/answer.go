package changes

import (
	"cmp"
	"html"
	"regexp"
	"strconv"
	"strings"
)

// AnswerChange has the facts of a changed answer by which differences are ordered and grouped.
type AnswerChange struct {
	// Operation and Route have given the answer. For an effect they name the read, and for a blocked case the step of its set-up.
	Operation string     `json:"operation"`
	Route     string     `json:"route,omitempty"`
	Part      AnswerPart `json:"part"`
	// Path names the property or the entry, and is empty for the status. Property is the last name in the path.
	Path     string `json:"path,omitempty"`
	Property string `json:"property,omitempty"`
	// Before is the side of the baseline, and After the side of this run.
	Before AnswerSide `json:"before"`
	After  AnswerSide `json:"after"`
	// IsWrite is true for the answer to a write.
	IsWrite bool `json:"write,omitempty"`
	// IsBlocked is true if one of the runs could not create the data of the case.
	IsBlocked bool `json:"blocked,omitempty"`
	// IsOrdinary is true for the ordinary request of a route, and IsOfCaller for that request from another user than the administrator.
	IsOrdinary bool `json:"ordinary,omitempty"`
	IsOfCaller bool `json:"ofCaller,omitempty"`
	// MayVary is true if a property without data of users has another value of the same type.
	MayVary bool `json:"mayVary,omitempty"`
	// AgedItem names the data of a case that was read while that data aged.
	AgedItem string `json:"agedItem,omitempty"`
	// Inputs are the parameters to which the case gives other values.
	Inputs []string `json:"inputs,omitempty"`
	// Request is the route of the case, and Given has the routes of its set-up. A payload type with several uses names its use:
	// "InstanceRequest (type=deregisterInstance)". Old data, and reports up to release 0.7.0, lack this field and the following fields.
	Request string   `json:"request,omitempty"`
	Given   []string `json:"given,omitempty"`
	// IsUnchanged is true if a read after the write shows the same at the path as before that write.
	IsUnchanged bool `json:"unchanged,omitempty"`
	// IsAsNacos is true if an item is now present or absent after the write as it is on Nacos, in whatever form.
	IsAsNacos bool `json:"asNacos,omitempty"`
	// IsProtected is true for the answer to a write of a built-in item, such as the role of administrators.
	IsProtected bool `json:"protected,omitempty"`
	// Step is 0 for the answer to the request of the case, and then counts its later requests. Reports up to release 0.8.0 lack it.
	Step int `json:"step,omitempty"`
	// IsTime is true if a time has moved against the other times of its item, or against the clock of the server.
	IsTime bool `json:"time,omitempty"`
	// Relation is the property of items that the case tests, such as "apart", and Item the kind of item. Both are empty for other cases,
	// and Item also for the pages of a list.
	Relation string `json:"relation,omitempty"`
	Item     string `json:"item,omitempty"`
}

// These texts stand for the value of a list or an object. Its entries and properties are compared one by one, and have differences of
// their own.
const (
	AnyList   = "a list"
	AnyObject = "an object"
)

// AnswerSide is what one of two runs has answered.
type AnswerSide struct {
	// Value is the value of the changed part. It is empty if the answer lacks that part.
	Value string      `json:"value,omitempty"`
	Class AnswerClass `json:"class"`
	// Status is 0 over gRPC.
	Status int `json:"status,omitempty"`
	// Message is the text of an error.
	Message string `json:"message,omitempty"`
}

// AnswerPart is the part of an answer that has changed.
type AnswerPart string

const (
	PartStatus   AnswerPart = "status"
	PartWording  AnswerPart = "wording"
	PartProperty AnswerPart = "property"
	PartEntries  AnswerPart = "entries"
	PartOrder    AnswerPart = "order"
	PartDelay    AnswerPart = "delay"
)

// AnswerClass says whether a request has worked, and why not.
type AnswerClass string

const (
	AnswerSuccess     AnswerClass = "success"
	AnswerForbidden   AnswerClass = "forbidden"
	AnswerNotFound    AnswerClass = "not-found" // the server has no such data
	AnswerNoRoute     AnswerClass = "no-route"
	AnswerRefusal     AnswerClass = "refusal"
	AnswerServerError AnswerClass = "server-error" // also no answer
)

// answer returns the zero value for a difference without two answers.
func (d Difference) answer() AnswerChange {
	if d.Answer == nil {
		return AnswerChange{}
	}
	return *d.Answer
}

// request returns the route of the case.
func (d Difference) request() string { return cmp.Or(d.answer().Request, d.Route) }

// operation returns the operation of the case, which begins its id.
func (d Difference) operation() string {
	name, _, _ := strings.Cut(d.Case, ".")
	return name
}

// form is the way in which an answer has changed.
type form int

const (
	otherStatus form = iota
	otherWording
	otherOrder
	staleRead
	otherBody
	otherValue
	removedProperty
	addedProperty
	fewerItems // a list has fewer copies of an entry, or a read no longer finds its item
	moreItems
)

func (a AnswerChange) form() form {
	switch a.Part {
	case PartWording:
		return otherWording
	case PartOrder:
		return otherOrder
	case PartDelay:
		return staleRead
	case PartProperty:
		return a.formOfProperty()
	case PartEntries:
		before, _ := strconv.Atoi(a.Before.Value)
		after, _ := strconv.Atoi(a.After.Value)
		if after < before {
			return fewerItems
		}
		return moreItems
	}

	switch {
	case a.isAboutData() && a.After.Class == AnswerNotFound:
		return fewerItems
	case a.isAboutData() && a.Before.Class == AnswerNotFound:
		return moreItems
	}
	return otherStatus
}

func (a AnswerChange) formOfProperty() form {
	switch {
	case a.After.Value == "", a.After.Value == "null" && a.Before.Value == AnyList:
		return removedProperty
	case a.Before.Value == "":
		return addedProperty
	case a.isOfWholeBody():
		return otherBody
	}
	return otherValue
}

// losesValue reports whether a property is now absent or null. Nacos writes a null over HTTP, and leaves it out over gRPC.
func (a AnswerChange) losesValue() bool {
	return a.form() == removedProperty || (a.form() == otherValue && a.After.Value == "null")
}

// isTimeOrOrder reports whether only a time or the order of a list has changed, so that the answer still has all its data.
func (a AnswerChange) isTimeOrOrder() bool { return a.IsTime || a.Part == PartOrder }

// isWriteWithOtherOutcome reports whether only one of the two builds has carried out a write.
func (d Difference) isWriteWithOtherOutcome() bool {
	a := d.answer()
	return a.IsWrite && (a.Before.Class == AnswerSuccess) != (a.After.Class == AnswerSuccess)
}

// isOfItems reports whether whole items differ, and not only their properties.
func (a AnswerChange) isOfItems() bool {
	form := a.form()
	return form == fewerItems || form == moreItems || form == otherBody
}

// isAboutData reports whether both runs have served the request, and at least one has found data.
func (a AnswerChange) isAboutData() bool {
	hasFound := a.Before.Class == AnswerSuccess || a.After.Class == AnswerSuccess
	isServed := func(s AnswerSide) bool { return s.Class == AnswerSuccess || (s.Class == AnswerNotFound && !a.IsWrite) }
	return hasFound && isServed(a.Before) && isServed(a.After)
}

// isOfWholeBody reports whether a plain text has changed, or all the data within an envelope.
func (a AnswerChange) isOfWholeBody() bool { return a.Part == PartProperty && a.Path == "data" }

var (
	// errorWrapping matches what the APIs of Nacos and Spring write around the text of an exception, or in its place.
	errorWrapping = regexp.MustCompile(`(?i)caused:|(err)?code:|(errmsg|message):|server\sfailed,|param\scheck\sinvalid:|internal\sserver\serror|bad\srequest`)
	// errorArguments matches the names, values and numbers in the text of an error.
	errorArguments = regexp.MustCompile(`\B'[^']*'|\[[^\]]*\]|[^\s:]*[{@][^\s,]*|\b\d+\b`)
	notInWords     = regexp.MustCompile(`[^\pL\d]+`)
)

// gist returns the part of an error message that identifies the error: its first clause, without names, values and numbers.
//
// Each API wraps the same exception in other words, and the message often quotes the request. Without those parts, all cases that meet
// one new validation in the server have the same gist, and can become one entry.
func (s AnswerSide) gist() string {
	text := errorWrapping.ReplaceAllString(html.UnescapeString(s.Message), "")
	text = errorArguments.ReplaceAllString(text, "")

	for clause := range strings.FieldsFuncSeq(text, func(r rune) bool { return strings.ContainsRune(",:;", r) }) {
		if words := strings.Fields(notInWords.ReplaceAllString(clause, " ")); len(words) > 1 {
			return strings.Join(words, " ")
		}
	}
	return ""
}
