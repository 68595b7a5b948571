package baseline

// HasEarlierSetUps reports whether a run must prepare and order its cases as the releases up to 0.8.0 did, because its baseline has
// the answers to those requests.
func (r Rules) HasEarlierSetUps() bool { return r.Edition < edition4 }
