package compare

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// A configuration that only the second snapshot has was either published meanwhile, or deleted earlier and brought back by an old backup.
// Its age decides, on the clock of the servers.
//
// The history is the better source. A node writes the time of a revision itself, and reads it back with the same time zone. The time
// of the configuration can come from the clock of the database instead, and is then hours off if the driver assumes another zone.
// Source: nacos 2.5.1 ExternalHistoryConfigInfoPersistServiceImpl.insertConfigHistoryAtomic.

const (
	// roundingOfTimes allows for databases that keep only seconds.
	roundingOfTimes = 2 * time.Second
	// widestZoneGap is the largest difference between two time zones.
	widestZoneGap = 26 * time.Hour
	// firstWithGrayHistory is the first release whose history has betas. Earlier releases show no time of a beta.
	firstWithGrayHistory = "2.5.0"
)

// Moment is a point in time on the clock of this machine, and on the slowest clock of some servers.
type Moment struct {
	local time.Time
	// atServers is zero if no server has shown its clock.
	atServers time.Time
}

// Now asks the nodes for their time. It takes the Date header, and the time in a list of instances, because a proxy replaces the header.
func Now(ctx context.Context, nodes []*fixtures.Target) Moment {
	const answerTime = 5 * time.Second

	now := Moment{local: time.Now()}
	for _, node := range nodes {
		x := node.HTTPOptions().Send(ctx, api.V1.ListInstances(api.Service{Name: "nacos-tck-unused"}).HTTPRequest, answerTime)
		delay := time.Since(now.local)

		if date, err := http.ParseTime(x.ResponseHeader["Date"]); err == nil {
			now.atServers = earliest(now.atServers, date.Add(-delay))
		}
		if millis, _ := api.HTTPAnswer(x).JSON()["lastRefTime"].(float64); millis > 0 {
			now.atServers = earliest(now.atServers, time.UnixMilli(int64(millis)).Add(-delay))
		}
	}
	return now
}

// earliest ignores a time that is zero.
func earliest(a, b time.Time) time.Time {
	if a.IsZero() || (!b.IsZero() && b.Before(a)) {
		return b
	}
	return a
}

// onClocksOf returns the moment on the slower of two clocks: the clock that the servers had then, and their clock of a later moment.
func (m Moment) onClocksOf(later Moment) time.Time {
	if later.atServers.IsZero() {
		return m.atServers
	}
	return earliest(m.atServers, later.atServers.Add(-later.local.Sub(m.local)))
}

// age says when a new configuration or beta was created.
type age int

const (
	unknownAge age = iota
	duringRun
	beforeRun
)

// readAges returns the new items that are older than the first snapshot. It counts an item of unknown age as not compared.
func (c *comparison) readAges(ctx context.Context, deployment Deployment) (broughtBack map[snapshot.Key]bool) {
	isNew := func(d difference) bool {
		return d.how == snapshot.New && (d.Kind == snapshot.Config || d.Kind == snapshot.Beta)
	}
	if deployment.IsFrozen || deployment.Began.local.IsZero() || !slices.ContainsFunc(c.differences, isNew) {
		return nil
	}

	r := historyReader{Client: client.New(deployment.Node, deployment.Rate), configs: c.after.ConfigsByKey()}
	defer r.Close()
	_ = r.ChooseVersion(ctx) // without an answer, no history is found

	began := deployment.Began.onClocksOf(Now(ctx, []*fixtures.Target{deployment.Node}))
	if !began.IsZero() {
		began = began.Add(c.backwardShift() - roundingOfTimes)
	}

	length := time.Since(deployment.Began.local) + time.Minute // with room for nodes whose clocks are ahead

	broughtBack = map[snapshot.Key]bool{}
	for _, d := range c.differences {
		if !isNew(d) {
			continue
		}

		revisions, isListed := r.list(ctx, d.Owner())
		found := c.ageOf(d.Key, revisions, isListed, began, began.Add(length))
		broughtBack[d.Key] = found == beforeRun

		// Other implementations need not keep times or a history.
		isNacos := snapshot.IsNacos(c.before.Version()) || snapshot.IsNacos(c.after.Version())
		if found == unknownAge && isNacos {
			c.diff.UnreadAfter = append(c.diff.UnreadAfter, seed.Unread{
				Part: d.Kind.Part(), Namespace: d.Namespace, Name: d.Name, Cause: snapshot.Unexplained,
				Answer: "it is new, and the servers do not show whether a client has published it, or an old backup has brought it back",
			})
		}
	}
	return broughtBack
}

// backwardShift returns by how much the times of all unchanged configurations have moved back, as after a change of the time zone.
func (c *comparison) backwardShift() time.Duration {
	var shifts []int64
	for key, was := range c.before.Modified {
		is := c.after.Modified[key]
		if was > 0 && is > 0 && c.old[key].Attributes["content"] == c.now[key].Attributes["content"] {
			shifts = append(shifts, is-was)
		}
	}

	if len(shifts) == 0 {
		return 0
	}

	shift := time.Duration(slices.Max(shifts)) * time.Millisecond
	if shift > 0 || shift < -widestZoneGap || shift%(15*time.Minute) != 0 { // no two zones differ by that
		return 0
	}
	return shift
}

// ageOf gets the history with its newest revision first. began and ended enclose the run; began is zero if it is not known.
func (c *comparison) ageOf(key snapshot.Key, revisions []revision, isListed bool, began, ended time.Time) age {
	isBeta := key.Kind == snapshot.Beta
	if isBeta && snapshot.IsBefore(c.after.Version(), firstWithGrayHistory) {
		return duringRun
	}

	revisions = slices.DeleteFunc(revisions, func(r revision) bool { return (r.PublishType == "gray") != isBeta })
	created := creationIn(revisions)
	modified := time.UnixMilli(c.after.Modified[key])

	switch {
	case began.IsZero() || created.SrcUser == migratingUser: // the move gives an item the time of the move
		return unknownAge
	case !created.time().IsZero():
		return ageAt(created.time(), began)

	// The start of 2.5 moves a beta to another table, without a revision.
	case isBeta && isListed && len(revisions) == 0 && snapshot.IsBefore(c.before.Version(), firstWithGrayHistory):
		return duringRun
	case isBeta || c.after.Modified[key] == 0:
		return unknownAge

	// A history that has expired agrees with an old time. Without any history, only a time beyond all zones proves that the item is old.
	// A time within the run is hardly chance.
	case isListed && len(revisions) == 0, modified.Before(began.Add(-widestZoneGap)):
		return ageAt(modified, began)
	case modified.Before(began) || modified.After(ended):
		return unknownAge
	}
	return duringRun
}

func ageAt(created, began time.Time) age {
	if created.Before(began) {
		return beforeRun
	}
	return duringRun
}

// creationIn returns the last insertion, or else the oldest revision that the server still has. It is the zero value for no revisions.
func creationIn(revisions []revision) (creation revision) {
	for _, creation = range revisions {
		if strings.TrimSpace(creation.OpType) == "I" {
			break
		}
	}
	return creation
}

// time is zero for a revision without a time. V3 has milliseconds, and v1 a text with the offset of its zone.
func (r revision) time() time.Time {
	text := string(cmp.Or(r.LastModifiedTime, r.ModifyTime))
	if millis, err := strconv.ParseInt(text, 10, 64); err == nil && millis > 0 {
		return time.UnixMilli(millis)
	}

	for _, layout := range []string{time.RFC3339, "2006-01-02T15:04:05Z0700"} {
		if t, err := time.Parse(layout, text); err == nil {
			return t
		}
	}
	return time.Time{}
}
