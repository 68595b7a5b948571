package chaos

import (
	"context"

	"github.com/nacos-tck/nacos-tck/chaos/history"
)

// SetLateness lets a function give the result of each measurement of the lateness.
func (o *Options) SetLateness(result func() history.Lateness) {
	o.measureLateness = func() func() history.Lateness { return result }
}

// IDsOfKnownDefects returns the defects that would excuse violations in a run.
func (o Options) IDsOfKnownDefects(ctx context.Context) (ids []string, _ error) {
	releases, err := o.knownDefects(ctx)
	for _, release := range releases {
		for _, d := range release.defects {
			ids = append(ids, d.ID)
		}
	}
	return ids, err
}
