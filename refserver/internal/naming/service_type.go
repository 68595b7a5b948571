package naming

import "net/http"

// serviceFor returns the service of a key for instances of a kind. It creates a missing one.
func (r *Registry) serviceFor(key ServiceKey, ephemeral bool, verb string) (*service, error) {
	if err := r.checkKind(key, ephemeral, verb); err != nil {
		return nil, err
	}
	if err := r.checkName(key); err != nil {
		return nil, err
	}
	s := r.create(key, ephemeral)
	r.setKind(s, ephemeral)
	return s, nil
}

// checkKind rejects instances of a kind that the service of a key does not accept.
func (r *Registry) checkKind(key ServiceKey, ephemeral bool, verb string) error {
	s := r.existing(key)
	switch {
	case s == nil && !r.b.Services.RegistrationCreates:
		return checked(http.StatusBadRequest, CodeServiceNotFound, "service %s not found!", key.Grouped())
	case s == nil, s.ephemeral == ephemeral, r.acceptsKind(s), !r.b.Registration.ExclusiveKinds, r.InOldMode():
		return nil
	case ephemeral:
		return r.errKind(key, "persistent", verb, "ephemeral")
	}
	return r.errKind(key, "ephemeral", verb, "persistent")
}

// acceptsKind reports whether the next instance decides the kind of a service.
func (r *Registry) acceptsKind(s *service) bool {
	return len(s.publishers) == 0 && (!r.b.Services.KindOutlivesInstances || r.InOldMode())
}

func (r *Registry) setKind(s *service, ephemeral bool) {
	if r.acceptsKind(s) {
		s.ephemeral = ephemeral
	}
}
