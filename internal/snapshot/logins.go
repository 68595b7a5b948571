package snapshot

// Logins reports whether the server has refused the reads of clients, and those of administrators, without a login.
func (s Snapshot) Logins() (ofClients, ofAdministrators, isKnown bool) {
	results := s.about().Anonymous
	for _, read := range anonymousReads() {
		if results[read.name] != refused {
			continue
		}
		if read.ofClients {
			ofClients = true
		} else {
			ofAdministrators = true
		}
	}
	return ofClients, ofAdministrators, len(results) > 0
}
