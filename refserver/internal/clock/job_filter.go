package clock

import "github.com/nacos-tck/nacos-tck/refserver/behaviour"

// JobKey names an item of a background job.
type JobKey struct{ Namespace, Group, Name, Cluster string }

// JobFilter hides items from the background job of a mutant. The zero value hides nothing. The caller must hold a lock.
type JobFilter struct {
	Fault behaviour.JobFault
	// first has the first item with each incomplete key.
	first map[JobKey]JobKey
}

// Skips reports whether a job leaves an item alone.
func (f *JobFilter) Skips(job behaviour.Job, item JobKey) bool {
	if f.Fault.Job != job {
		return false
	}

	incomplete := item
	switch f.Fault.Defect {
	case behaviour.IgnoresNamespace:
		incomplete.Namespace = ""
	case behaviour.IgnoresGroup:
		incomplete.Group = ""
	case behaviour.IgnoresCluster:
		incomplete.Cluster = ""
	default:
		return f.Fault.Defect == behaviour.DoesNotRun
	}

	if f.first == nil {
		f.first = map[JobKey]JobKey{}
	}
	if _, isTaken := f.first[incomplete]; !isTaken {
		f.first[incomplete] = item
	}
	return f.first[incomplete] != item
}
