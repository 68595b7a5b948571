// Package leak compares what two servers keep after ever new items have come and gone.
//
// A search has up to three rounds. The first round finds the figures in which the new server has grown more. Only such suspects cause
// a second round, and then a third round of twice the size, which also finds the cause: from heap dumps the field that holds
// the objects, and otherwise from a reading after each kind of items.
//
// The search misses a leak that both servers have, a single array that grows, and anything in a container. It also misses leaks of logins,
// of the console or of faults in a cluster, and a leak that needs one particular update through one particular endpoint.
//
// The kinds of items come from itemTypes in operations/descriptions. Only a client that misbehaves needs a row in traffic/kinds.go.
package leak

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/internal/leak/traffic"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/internal/poll"
)

// cleanUpTime is how long Nacos needs to forget an item: 35 s until an instance expires, up to 120 s more for its empty service, and
// 65 s for the metadata of that service. Source: nacos 2.5.1 naming/src/main/java/com/alibaba/nacos/naming/misc/GlobalConfig.java
const cleanUpTime = 225 * time.Second

// Server is the old or the new server.
type Server struct {
	Source fixtures.Source
	// PID is the process of a running server, or 0.
	PID int
}

// sender is the part of traffic.Client that rounds need.
type sender interface {
	Obstacle(traffic.Kind) string
	Send(ctx context.Context, k traffic.Kind, count int) error
	Close()
}

// Search is a search for leaks that has begun.
type Search struct {
	// Out is a directory for the lists that the lines of the search cut. It may be empty.
	Out string

	clients [2]sender
	read    func(context.Context) (readings, error)
	// dump may be nil. It is only called if the objects of both servers are counted.
	dump    func(context.Context) (censuses, error)
	notify  func(string)
	kinds   []traffic.Kind
	cleanUp time.Duration
	// isSameRelease is true if the new server must accept all items that the old server accepts.
	isSameRelease bool
	// releases has the version of each server that is a release of Nacos, and otherwise "".
	releases [2]string

	// first is the growth until the end of the first round, at firstEnd. That time is zero if the search cannot go on.
	first    growth
	firstEnd time.Time
	// lastItem is when the last item of any round was sent.
	lastItem time.Time
	outcome  compare.Leaks
	lists    []string
	// hasExceededLimit is true once a figure has exceeded its limit in all three rounds.
	hasExceededLimit bool
}

// Begin tests clients that stop reading, and sends the first round. The caller may then use the servers, and must call Finish.
// If the search is required but impossible, the new server does not pass.
func Begin(ctx context.Context, servers [2]Server, isRequired bool, notify func(string)) *Search {
	s := &Search{notify: notify, cleanUp: cleanUpTime}
	s.isSameRelease = servers[oldSide].Source.Target().Version == servers[newSide].Source.Target().Version
	for side, server := range servers {
		if target := server.Source.Target(); target.IsRelease {
			s.releases[side] = target.Version
		}
	}

	g, notes, err := newGauge(ctx, servers)
	if err == nil {
		err = onBoth(func(side int) error { return checkHarm(ctx, servers[side].Source) }).first()
	}
	if err != nil && isRequired {
		s.doubt(err)
		return s
	}
	if err != nil {
		s.note(notCompared("leaks", err.Error()))
		return s
	}

	clients := [2]*traffic.Client{traffic.NewClient(servers[oldSide].Source), traffic.NewClient(servers[newSide].Source)}
	s.clients = [2]sender{clients[oldSide], clients[newSide]}
	s.read = g.read
	s.outcome.Notes = notes
	s.dump = func(ctx context.Context) (censuses, error) {
		return takeCensuses(ctx, [2]fixtures.Source{servers[oldSide].Source, servers[newSide].Source})
	}

	notify("leaks: clients stop reading, then new items come and go")
	s.testStall(ctx, clients)

	// A kind that both releases lack needs no note.
	kinds := slices.DeleteFunc(traffic.Kinds(), func(k traffic.Kind) bool { return !clients[oldSide].Knows(k) && !clients[newSide].Knows(k) })
	s.doubt(s.sendFirstRound(ctx, kinds))
	return s
}

func checkHarm(ctx context.Context, source fixtures.Source) error {
	if source.IsDisposable() {
		return nil
	}

	nodes := fixtures.HTTPOptionsOf(source.Target().All())
	if risk := harm.Examine(ctx, nodes).RiskOf(harm.EphemeralNaming, harm.PersistentNaming, harm.ManyServices); risk != nil {
		return risk
	}
	if risk := harm.RiskOfManyConfigs(ctx, nodes); risk != nil {
		return risk
	}
	return nil
}

// Finish reads what the servers have kept, confirms it, and closes all connections.
func (s *Search) Finish(ctx context.Context) compare.Leaks {
	if !s.firstEnd.IsZero() {
		s.doubt(s.judge(ctx))
	}

	for _, c := range s.clients {
		if c != nil {
			c.Close()
		}
	}

	if s.Out != "" {
		if err := s.writeLists(filepath.Join(s.Out, listsFile)); err != nil {
			s.note("the lists of the search for leaks are not kept: " + err.Error())
		}
	}
	return s.outcome
}

// LastItem returns when the search last sent an item, or the zero time.
func (s *Search) LastItem() time.Time { return s.lastItem }

func (s *Search) judge(ctx context.Context) error {
	if wait := s.cleanUp - time.Since(s.firstEnd); wait > 0 {
		s.notify(fmt.Sprintf("leaks: waiting %s for the servers to clean up", wait.Round(time.Second)))
		poll.Sleep(ctx, wait)
	}

	// What has not grown with the items belongs to the pools that the scenarios have filled. Tomcat's pools make up much of the heap.
	grown := filter(s.first.figures(), func(f figure) bool { return f != liveHeap && s.first.newServerGrows(f) })

	// The timers of the two servers fire at different moments. So for a while, only one server may have the data of a scenario.
	// Half the time is enough: the scenarios deregister their instances, and the last scenarios have no services.
	first, suspects, err := s.readUntilSettled(ctx, s.first.from, grown, growth.differs, s.cleanUp/2)
	if err != nil {
		return err
	}

	hidden := filter(grown, func(f figure) bool { return first.differs(f) && !first.exceeds(f) })
	if len(hidden) > 0 {
		s.note("could have gone unseen: a leak of what both servers have kept, and the old server more: " + s.name(hidden, first))
	}
	if renamed := filter(grown, first.isExcusedAsRenamed); len(renamed) > 0 {
		s.note("could have gone unseen: a leak of what only the new server has, but grows like a class of the old server: " + s.name(renamed, first))
	}

	found, err := s.confirm(ctx, first, suspects)
	s.outcome.Found = append(s.outcome.Found, found...)
	if err == nil && !s.hasExceededLimit {
		s.note(describeLimits(first, s.kinds))
	}
	return err
}

// confirm returns the leaks among the suspects.
func (s *Search) confirm(ctx context.Context, first growth, suspects []figure) ([]compare.Leak, error) {
	if len(suspects) == 0 {
		return nil, nil
	}

	s.notify("leaks: the new server has kept more, so a second round follows: " + s.name(suspects, first))
	second, suspects, err := s.judgeSecondRound(ctx, first.to, suspects)
	if err != nil || len(suspects) == 0 {
		return nil, err
	}

	s.notify("leaks: it has kept more again, so a larger round looks for the cause: " + s.name(suspects, second))
	before, hasDumps := s.takeDumps(ctx, suspects, second.to)

	// A reading after each kind takes minutes in a JVM, so only the figures that no dump explains get it.
	needsParts := !hasDumps || slices.ContainsFunc(suspects, func(f figure) bool { return !f.isClass() })
	parts, err := s.sendLastRound(ctx, second.to, needsParts)
	if err != nil {
		return nil, err
	}
	last, suspects, err := s.awaitCleanUp(ctx, second.to, suspects)
	if err != nil {
		return nil, err
	}

	confirmed := s.judgeLastRound(second, last, suspects)
	var leaks []compare.Leak
	if hasDumps {
		leaks, confirmed = s.findHolders(ctx, before, confirmed, last)
	}

	if len(confirmed) > 0 && !needsParts {
		return append(leaks, describeWithoutCause(confirmed, last, s.kinds)), nil
	}
	return append(leaks, describe(confirmed, last, parts)...), nil
}

// takeDumps takes dumps if a figure is a class. They only name a cause, so their failure is no reason against a verdict.
func (s *Search) takeDumps(ctx context.Context, figures []figure, now readings) (heaps censuses, isTaken bool) {
	if s.dump == nil || !slices.ContainsFunc(figures, figure.isClass) {
		return heaps, false
	}

	err := cmp.Or(now[oldSide].checkSizeOfDump(), now[newSide].checkSizeOfDump())
	if err == nil {
		heaps, err = s.dump(ctx)
	}
	if err != nil {
		s.note("not known: the fields that hold the objects: " + err.Error())
	}
	return heaps, err == nil
}

// findHolders returns the leaks that the dumps explain, and the other confirmed figures.
func (s *Search) findHolders(ctx context.Context, before censuses, confirmed []figure, last growth) (leaks []compare.Leak, others []figure) {
	after, isTaken := s.takeDumps(ctx, confirmed, last.to)
	if !isTaken {
		return nil, confirmed
	}

	leaks, unexplained := holdings{before, after}.leaks(filter(confirmed, figure.isClass), last)
	return leaks, filter(confirmed, func(f figure) bool { return !f.isClass() || slices.Contains(unexplained, f) })
}

// judgeLastRound gets the figures that have exceeded their limits in all rounds, and returns the figures that are leaks.
func (s *Search) judgeLastRound(before, last growth, exceeding []figure) (confirmed []figure) {
	if len(exceeding) == 0 {
		return nil
	}

	s.hasExceededLimit = true
	confirmed = filter(exceeding, func(f figure) bool { return last.confirms(before, f) })
	if len(confirmed) > 0 {
		return confirmed
	}

	// A cache of objects or memory may still be filling. No healthy pool has so many threads, sockets or files.
	const slower = "grew in each round, but slower than the number of items: "
	if resources := filter(exceeding, figure.isResource); len(resources) > 0 {
		s.doubt(errors.New("the new server may leak what " + slower + s.name(resources, last)))
	} else {
		s.note("could have gone unseen: a leak of what " + slower + s.name(exceeding, last))
	}
	return nil
}

// judgeSecondRound repeats its round once if a late clean-up after the scenarios may have hidden a leak.
func (s *Search) judgeSecondRound(ctx context.Context, from readings, suspects []figure) (growth, []figure, error) {
	if err := s.sendSecondRound(ctx); err != nil {
		return growth{}, nil, err
	}
	round, exceeding, err := s.awaitCleanUp(ctx, from, suspects)
	hidden := filter(suspects, round.mayBeHidden)
	if err != nil || len(hidden) == 0 {
		return round, exceeding, err
	}

	s.notify("leaks: the clean-up after the scenarios may have hidden a leak, so that round runs again: " + s.name(hidden, round))
	if err := s.sendSecondRound(ctx); err != nil {
		return growth{}, nil, err
	}

	suspects = filter(suspects, func(f figure) bool { return round.exceeds(f) || round.mayBeHidden(f) })
	return s.awaitCleanUp(ctx, round.to, suspects)
}

// awaitCleanUp returns the growth in a round, and the suspects that exceed their limits. It ends early if no suspect is left.
func (s *Search) awaitCleanUp(ctx context.Context, from readings, suspects []figure) (growth, []figure, error) {
	isOpen := func(g growth, f figure) bool { return g.mayExceedLater(f) || g.mayBeHidden(f) }
	return s.readUntilSettled(ctx, from, suspects, isOpen, s.cleanUp)
}

// readUntilSettled returns the growth and the suspects that exceed their limits, once no suspect is open or the longest time has passed.
func (s *Search) readUntilSettled(
	ctx context.Context, from readings, suspects []figure, isOpen func(growth, figure) bool, longest time.Duration,
) (growth, []figure, error) {
	const looks = 8
	end := time.Now().Add(longest)

	for look := 0; ; look++ {
		isLast := !time.Now().Before(end)
		now, err := s.read(ctx)
		if err != nil || ctx.Err() != nil {
			return growth{}, nil, cmp.Or(err, ctx.Err())
		}

		round := growth{from, now}
		open := filter(suspects, func(f figure) bool { return isOpen(round, f) })
		if isLast || len(open) == 0 {
			return round, filter(suspects, round.exceeds), nil
		}

		if look == 0 {
			s.notify(fmt.Sprintf("leaks: waiting up to %s for the clean-up of %s", longest.Round(time.Second), s.name(open, round)))
		}
		poll.Sleep(ctx, min(longest/looks, time.Until(end)))
	}
}

// describeLimits says which leaks a pass rules out.
func describeLimits(g growth, kinds []traffic.Kind) string {
	items := 0
	for _, k := range kinds {
		items += k.Count
	}

	limits := []string{fmt.Sprintf("%.0f threads, %.0f sockets, %.0f open files", g.limit(threads), g.limit(sockets), g.limit(files))}
	for _, f := range []figure{resident, residentOfJVM, direct} {
		if g.to[newSide][f] > 0 {
			limits = append(limits, fmt.Sprintf("%.0f %s", g.limit(f), f))
		}
	}
	if g.to[newSide][liveHeap] > 0 {
		limits = append(limits, fmt.Sprintf("%.0f objects of a rare class, %.0f strings", noiseOfClass.fixed, g.limit("java.lang.String")))
	}
	return fmt.Sprintf("%d items of %d kinds came and went, with no new leak above: %s", items, len(kinds), strings.Join(limits, ", "))
}

func notCompared(what, reason string) string {
	return fmt.Sprintf("not compared: %s: %s", what, reason)
}

func (s *Search) note(sentence string) { s.outcome.Notes = append(s.outcome.Notes, sentence) }

// doubt keeps the new server from passing after an error.
func (s *Search) doubt(err error) {
	if err != nil {
		s.outcome.Doubts = append(s.outcome.Doubts, err.Error())
	}
}
