package behaviour

import "time"

// Watch decides how clients watch patterns of services (fuzzy watch). N/ is the path of the naming module.
type Watch struct {
	// Clients can watch patterns of services (fuzzy watch).
	// Source: nacos 3.0.3 N/remote/rpc/handler/NamingFuzzyWatchRequestHandler.java; measured 2.5.1 (they cannot).
	Served bool
	// The time from a request to the message with matching services, and from their last acknowledgement to the final
	// message. Both are extended to the next push tick.
	// Source: nacos 3.0.3 N/push/NamingFuzzyWatchSyncNotifier.java:57-125,
	// N/push/v2/task/FuzzyWatchSyncNotifyCallback.java:50-102; measured.
	SyncDelay, FinishDelay time.Duration
	// The maximum number of services in one message. Source: as SyncDelay.
	Batch int
	// The maximum number of watched patterns, and of services that match one.
	// Source: nacos 3.0.3 N/core/v2/index/NamingFuzzyWatchContextService.java:156-203,297-336.
	MaxPatterns, MaxMatches int
	// The interval at which unwatched patterns are looked for; the second pass in a row that finds one removes it.
	// Source: as MaxPatterns.
	TrimPeriod time.Duration
}

// Locks decides how clients acquire locks.
type Locks struct {
	// Clients can acquire locks.
	// Source: nacos 3.0.3 lock/src/main/java/com/alibaba/nacos/lock/remote/rpc/handler/LockRequestHandler.java;
	// measured 2.5.1 (they cannot).
	Served bool
	// How long a lock with a negative expiry is held, and the maximum for all locks.
	// Source: nacos 3.0.3 lock/src/main/java/com/alibaba/nacos/lock/constant/PropertiesConstant.java.
	DefaultExpiry, MaxExpiry time.Duration
	// Locks have an owner and a queue, can be renewed, and end with the connection of a lock client. Otherwise any client can release
	// a lock, and it lasts until then or until it expires.
	// Source: nacos 3.3.0 lock/src/main/java/com/alibaba/nacos/lock/service/impl/LockOperationServiceImpl.java; not measured.
	HaveOwners bool
}

func watch30() Watch {
	return Watch{
		Served: true, SyncDelay: time.Second, FinishDelay: 500 * time.Millisecond, Batch: 10,
		MaxPatterns: 20, MaxMatches: 500, TrimPeriod: 30 * time.Second,
	}
}

func locks30() Locks {
	return Locks{Served: true, DefaultExpiry: 30 * time.Second, MaxExpiry: 30 * time.Minute}
}
