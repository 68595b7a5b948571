package grpcapi

import (
	"cmp"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/internal/ownedlocks"
	"github.com/nacos-tck/nacos-tck/wire"
)

// ownedLock serves the lock requests of lines whose locks have owners. Without one in the request, the connection is the owner.
// Source: nacos 3.3.0 lock/src/main/java/com/alibaba/nacos/lock/remote/rpc/handler/LockRequestHandler.java;
// measured 3.3.0-SNAPSHOT, without queues.
func (s *Server) ownedLock(c call, r *wire.LockOperationRequest) (any, *errorResponse) {
	in := r.LockInstance
	operation, _ := s.lockOperation(wire.Text(text(r.LockOperationEnum)))
	if refusal := checkOwnedLock(in, operation); refusal != "" {
		return lockRefusal(wire.Text(refusal)), nil
	}
	if needsExpiry(operation) && in.ExpiredTime == nil {
		return nil, nullPointer("the expired time")
	}
	key := ownedlocks.Key{Type: text(in.LockType), Name: text(in.Key)}
	client := ownedlocks.Client{Owner: cmp.Or(text(in.Owner), c.id), Connection: c.id}
	switch operation {
	case wire.LockAcquire:
		result, err := s.ownedLocks.Acquire(key, ownedlocks.Request{
			Client: client, Expiry: s.lockExpiry(*in.ExpiredTime), Wait: lockWait(in.WaitTime),
			Retry: bool(in.WaiterRetry), Reentrant: key.Type == wire.LockReentrant,
		})
		return ownedLockResult(result, err, "tryLock error."), nil
	case wire.LockRelease:
		result, err := s.ownedLocks.Release(key, client.Owner)
		return ownedLockResult(result, err, "unLock error."), nil
	case wire.LockRenew:
		result, err := s.ownedLocks.Renew(key, client.Owner, s.lockExpiry(*in.ExpiredTime))
		return lockResult(result.OK, err, "renew error."), nil
	case wire.LockCancelWait:
		result, err := s.ownedLocks.CancelWait(key, client)
		return ownedLockResult(result, err, "cancel wait error."), nil
	}
	return lockRefusal("There is no Handler of such operations!"), nil
}

// maxLockWait keeps the end of a wait within the range of times. Clients ask for the greatest number to wait for ever.
const maxLockWait = 100 * 365 * 24 * time.Hour

func lockWait(n wire.Int) time.Duration {
	return time.Duration(min(max(int64(n), 0), maxLockWait.Milliseconds())) * time.Millisecond
}

// checkOwnedLock returns why a request is refused, or "".
func checkOwnedLock(in *wire.LockInstance, operation string) string {
	switch {
	case in == nil:
		return "LockInstance cannot be null"
	case text(in.Key) == "":
		return "Lock key cannot be null or empty"
	case !slices.Contains([]string{wire.LockMutex, wire.LockReentrant, wire.LockNonReentrant}, text(in.LockType)):
		return "Invalid lock type: " + cmp.Or(text(in.LockType), "null") + ", expected REENTRANT, NON_REENTRANT or NACOS_LOCK"
	case needsExpiry(operation) && in.ExpiredTime != nil && *in.ExpiredTime == 0:
		return "Lock expiredTime must be non-zero for " + operation
	}
	return ""
}

func needsExpiry(operation string) bool {
	return operation == wire.LockAcquire || operation == wire.LockRenew
}

func ownedLockResult(r ownedlocks.Result, err error, failure wire.Text) wire.LockOperationResponse {
	answer := lockResult(r.OK, err, failure)
	if err != nil {
		return answer
	}
	answer.LockResult = &wire.LockResult{
		Success: wire.Bool(r.OK), ReentrantCount: wire.Int(r.Count), WaitPosition: -1, Waiting: wire.Bool(r.Waits),
		ErrorMessage: optional(r.Refusal),
	}
	if r.Waits {
		answer.LockResult.WaitPosition = wire.Int(r.Position)
	}
	return answer
}

// notifyWaiter tells a client in the queue of a lock, once.
func (s *Server) notifyWaiter(n ownedlocks.Notification) {
	c := s.find(n.To.Connection)
	if c == nil {
		return
	}
	r := &wire.LockNotificationRequest{
		Request: wire.NewRequest(lockModule), LockKey: wire.Text(n.Key.Name), LockType: wire.Text(n.Key.Type), Owner: wire.Text(n.To.Owner),
		NotificationType: wire.LockAvailable,
	}
	s.sendRequest(c, r, s.line.Push.AckTimeout, func(error) {})
}

// lockModule is the module of lock requests, and the label of the connections whose end frees their locks.
const lockModule = "lock"
