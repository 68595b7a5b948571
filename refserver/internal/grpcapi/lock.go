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
	operation, _ := s.lockOperation(wire.Text(text(r.LockOperationEnum)))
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
	acquired, err := s.locks.Acquire(text(in.Key), s.lockExpiry(*in.ExpiredTime))
	return lockResult(acquired, err, "tryLock error."), nil
}

// lockExpiry returns how long a lock is held for which a client asks with a time in milliseconds.
func (s *Server) lockExpiry(ms wire.Int) time.Duration {
	if ms < 0 {
		return s.line.Locks.DefaultExpiry
	}
	return time.Duration(min(int64(ms), s.line.Locks.MaxExpiry.Milliseconds())) * time.Millisecond
}

func lockResult(result bool, err error, failure wire.Text) wire.LockOperationResponse {
	if err != nil {
		return lockRefusal(failure)
	}
	return wire.LockOperationResponse{Response: wire.OK(), Result: wire.Bool(result)}
}

// lockOperation reads an enum value as a Java server does, by its name or number.
func (s *Server) lockOperation(text wire.Text) (string, bool) {
	name := strings.TrimSpace(string(text))
	constants := []string{wire.LockAcquire, wire.LockRelease, wire.LockExpire}
	if s.line.Locks.HaveOwners {
		constants = append(constants, wire.LockRenew, wire.LockCancelWait, "CLEANUP_CONNECTION")
	}
	if n, err := strconv.Atoi(name); err == nil && n >= 0 && n < len(constants) {
		name = constants[n]
	}
	return name, slices.Contains(constants, name)
}

// lockRefusal returns an error response without error code.
func lockRefusal(message wire.Text) wire.LockOperationResponse {
	return wire.LockOperationResponse{Response: wire.Response{ResultCode: wire.CodeFail, Message: &message}}
}
