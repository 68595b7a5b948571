package harm

// DefectsOfTable returns the defects that the table refers to, each with the releases that its row has.
func DefectsOfTable() map[string]func(version string) bool {
	defects := map[string]func(string) bool{}
	for _, r := range table {
		if r.defect != "" {
			defects[r.defect] = func(version string) bool { return r.riskFor(Deployment{Versions: []string{version}}) != nil }
		}
	}
	return defects
}
