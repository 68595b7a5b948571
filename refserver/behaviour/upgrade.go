package behaviour

import "time"

// Upgrade decides how a member of a cluster takes part in an upgrade from 1.x. U/ stands for N/core/v2/upgrade/.
type Upgrade struct {
	// A member that replaces one of 1.x starts in 1.x mode, and writes both data models until operators close this double write.
	// Otherwise it ignores the data and the instances of 1.x.
	// Source: nacos 2.0.4 U/UpgradeJudgement.java:100-110; measured 2.0.4, 2.2.3 and 2.5.1 (they do not).
	DoubleWrites bool
	// The delay before a member in 1.x mode first checks whether all are ready for 2.0 mode, and the interval of further checks.
	// Source: nacos 2.0.4 U/UpgradeJudgement.java:117-126.
	CheckInitial, CheckPeriod time.Duration
	// A member in 1.x mode is ready when both data models are equal. Otherwise it never is.
	// Source: nacos 2.0.4 U/DefaultSelfUpgradeChecker.java:38-49; measured 2.0.4.
	BecomesReady bool
	// A member in 1.x mode copies persistent instances and the settings of services to the data model of 2.x.
	// Source: nacos 2.0.4 U/doublewrite/delay/ServiceChangeV1Task.java; measured 2.0.4.
	CopiesData bool
}

func upgrade20() Upgrade {
	return Upgrade{DoubleWrites: true, CheckInitial: 100 * time.Millisecond, CheckPeriod: 5 * time.Second, BecomesReady: true, CopiesData: true}
}
