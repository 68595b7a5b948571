package wire

// Payloads of locks, since 3.0.

// Operations of a LockOperationRequest. Servers know LockExpire, but not in requests.
const (
	LockAcquire = "ACQUIRE"
	LockRelease = "RELEASE"
	LockExpire  = "EXPIRE"
	// Since 3.3.
	LockRenew      = "RENEW"
	LockCancelWait = "CANCEL_WAIT"
)

// Types of locks. Before 3.3, LockMutex is the only one.
const (
	LockMutex        = "NACOS_LOCK"
	LockReentrant    = "REENTRANT"
	LockNonReentrant = "NON_REENTRANT"
)

// LockOperationRequest acquires or releases a lock.
type LockOperationRequest struct {
	Request
	LockInstance      *LockInstance `json:"lockInstance,omitempty"`
	LockOperationEnum *Text         `json:"lockOperationEnum,omitempty"`
}

// LockInstance names a lock.
type LockInstance struct {
	Key *Text `json:"key,omitempty"`
	// ExpiredTime is the longest time for which the lock is held, in ms. If it is negative, the server uses its default.
	ExpiredTime *Int           `json:"expiredTime,omitempty"`
	LockType    *Text          `json:"lockType,omitempty"`
	Params      map[string]any `json:"params,omitempty"`
	// Since 3.3: Owner holds the lock, by default the connection. WaitTime is how long the client stays in the queue of the lock, in ms.
	// WaiterRetry is set after a LockNotificationRequest.
	Owner       *Text `json:"owner,omitempty"`
	WaitTime    Int   `json:"waitTime,omitempty"`
	WaiterRetry Bool  `json:"waiterRetry,omitempty"`
}

// LockOperationResponse reports whether the lock was acquired or released.
type LockOperationResponse struct {
	Response
	Result Bool `json:"result"`
	// LockResult has the details, since 3.3.
	LockResult *LockResult `json:"lockResult,omitempty"`
}

// LockResult is the outcome of a lock operation. WaitPosition is the place in the queue, from 0, or -1.
type LockResult struct {
	Success        Bool  `json:"success"`
	ReentrantCount Int   `json:"reentrantCount"`
	WaitPosition   Int   `json:"waitPosition"`
	Waiting        Bool  `json:"waiting"`
	ErrorMessage   *Text `json:"errorMessage,omitempty"`
}

// Types of a LockNotificationRequest.
const (
	LockAvailable = "AVAILABLE"
	LockTimeout   = "TIMEOUT"
)

// LockNotificationRequest tells a client in the queue of a lock that it can acquire it now, or that its time is over. Since 3.3.
type LockNotificationRequest struct {
	Request
	LockKey          Text `json:"lockKey"`
	LockType         Text `json:"lockType"`
	Owner            Text `json:"owner"`
	NotificationType Text `json:"notificationType"`
}
