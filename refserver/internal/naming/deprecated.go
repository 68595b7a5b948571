package naming

// Nameless reports whether the group or the name is missing or blank.
//
// Deprecated: use IsUnnamed.
func (k ServiceKey) Nameless() bool { return k.IsUnnamed() }
