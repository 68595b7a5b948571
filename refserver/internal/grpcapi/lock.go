package grpcapi

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/wire"
)

// lock acquires or releases a lock. Any client can release it.
func (s *Server) lock(_ call, r *wire.LockOperationRequest) (any, *errorResponse) {
	operation, _ := lockOperation(wire.Text(text(r.LockOperationEnum)))
	if operation != wire.LockAcquire && operation != wire.LockRelease {
		return lockRefusal("There is no Handler of such operations!"), nil
	}
	in := r.LockInstance
	switch {
	case in == nil:
		return nil, nullPointer("the lock")
	case operation == wire.LockAcquire && in.ExpiredTime == nil:
		return nil, nullPointer("the expired time")
	case in.Key == nil || in.LockType == nil:
		return lockRefusal("lockType or lockKey is null."), nil
	case *in.LockType != wire.LockMutex:
		return lockRefusal("lockType: " + *in.LockType + " is not exist."), nil
	}
	if operation == wire.LockRelease {
		released, err := s.locks.Release(text(in.Key))
		return lockResult(released, err, "unLock error."), nil
	}
	expiry := s.line.Locks.DefaultExpiry
	if ms := int64(*in.ExpiredTime); ms >= 0 {
		expiry = time.Duration(min(ms, s.line.Locks.MaxExpiry.Milliseconds())) * time.Millisecond
	}
	acquired, err := s.locks.Acquire(text(in.Key), expiry)
	return lockResult(acquired, err, "tryLock error."), nil
}

func lockResult(result bool, err error, failure wire.Text) wire.LockOperationResponse {
	if err != nil {
		return lockRefusal(failure)
	}
	return wire.LockOperationResponse{Response: wire.OK(), Result: wire.Bool(result)}
}

// lockOperation reads an enum value as a Java server does, by its name or number.
func lockOperation(text wire.Text) (string, bool) {
	name := strings.TrimSpace(string(text))
	constants := []string{wire.LockAcquire, wire.LockRelease, wire.LockExpire}
	if n, err := strconv.Atoi(name); err == nil && n >= 0 && n < len(constants) {
		name = constants[n]
	}
	return name, slices.Contains(constants, name)
}

// lockRefusal returns an error response without error code.
func lockRefusal(message wire.Text) wire.LockOperationResponse {
	return wire.LockOperationResponse{Response: wire.Response{ResultCode: wire.CodeFail, Message: &message}}
}
