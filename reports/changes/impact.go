package changes

// Impact orders the entries, the worst first.
type Impact int

const (
	AccessAllowed Impact = iota
	AccessRefused
	WrongData
	NewError
	OtherChange
	NoVerdict
	NoImpact
)

// OpensAccess reports whether the difference fails a run because a forbidden request was let in.
func (d Difference) OpensAccess() bool { return d.impact() == AccessAllowed }

// impact returns how bad a difference is. The order of the branches matters: a change of access wins over any change of data, and the
// harmless changes of data come before the general rule for data.
func (d Difference) impact() Impact {
	a := d.Answer
	switch {
	case !d.Fails:
		return NoImpact
	case d.Kind != ChangedBehaviour:
		return OtherChange
	case d.IsOpenAccess:
		return AccessAllowed
	case d.IsLoss:
		return WrongData
	case d.Count > 0:
		return NewError
	case a == nil:
		return OtherChange
	}

	// A user other than the administrator mostly asks for data that does not exist. So for that user, "not found" or an ordinary
	// refusal also shows that the request has passed the check of permissions.
	isOfCaller := a.IsOfCaller && !d.IsEffect && !a.IsBlocked
	isLetIn := func(s AnswerSide) bool {
		return s.Class == AnswerSuccess || (isOfCaller && (s.Class == AnswerNotFound || s.Class == AnswerRefusal))
	}

	switch {
	case a.Before.Class == AnswerForbidden && isLetIn(a.After):
		return AccessAllowed
	case a.IsProtected && a.Before.Class != AnswerSuccess && a.Before.Class != AnswerNoRoute && a.After.Class == AnswerSuccess:
		return AccessAllowed
	case isLetIn(a.Before) && a.After.Class == AnswerForbidden:
		return AccessRefused
	case a.IsTime, a.Property == ContentType:
		return OtherChange
	case a.IsAsNacos, a.IsWrite && a.isOfWholeBody() && a.form() == removedProperty: // an acknowledgement is no stored data
		return OtherChange
	case a.Part == PartProperty && a.After.Value != "" && a.Before.Value == "null" && !a.isOfWholeBody(): // a property is now filled in
		return OtherChange
	case a.isAboutData():
		return WrongData
	case a.Before.Class == AnswerSuccess:
		return NewError
	}
	return OtherChange
}
