package leak

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/internal/leak/traffic"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/internal/release"
)

// stage says what a failure means. Another release may lack the requests of a trial, but must go on serving what it has accepted.
type stage int

const (
	trial stage = iota
	afterTrial
)

const trialItems = 4

func (s *Search) send(ctx context.Context, k traffic.Kind, count int) failures {
	errs := onBoth(func(side int) error {
		if err := s.clients[side].Send(ctx, k, count); err != nil {
			return fmt.Errorf("%s (%s): %w", k.Item, k.Way(), err)
		}
		return nil
	})

	s.lastItem = time.Now()
	return errs
}

// sendFirstRound begins with a few items of each kind, which load the classes and show what the servers support.
func (s *Search) sendFirstRound(ctx context.Context, kinds []traffic.Kind) (err error) {
	kinds = traffic.ShareItems(s.sendSupported(ctx, kinds, trial))
	if s.first.from, err = s.read(ctx); err != nil {
		return err
	}

	s.kinds = s.sendSupported(ctx, kinds, afterTrial)
	if len(s.kinds) == 0 {
		return errors.New("expected items that both servers accept, found none")
	}
	if s.first.to, err = s.read(ctx); err != nil {
		return err
	}

	s.firstEnd = time.Now()
	return nil
}

// sendSupported returns the kinds that both servers have accepted, and notes the other kinds.
func (s *Search) sendSupported(ctx context.Context, kinds []traffic.Kind, at stage) (accepted []traffic.Kind) {
	// A server that hangs would otherwise cost a timeout for each kind.
	const longestWithoutSuccess = 3 * time.Minute
	lastSuccess := time.Now()

	leftOut := map[string][]traffic.Kind{}
	for _, k := range kinds {
		if obstacle := cmp.Or(s.clients[oldSide].Obstacle(k), s.clients[newSide].Obstacle(k)); obstacle != "" {
			leftOut[obstacle] = append(leftOut[obstacle], k)
			continue
		}

		count := k.Count
		if at == trial {
			count = trialItems
		}

		errs := s.send(ctx, k, count)
		switch {
		case ctx.Err() != nil:
			return nil
		case errs.first() == nil:
			accepted = append(accepted, k)
			lastSuccess = time.Now()
		case time.Since(lastSuccess) > longestWithoutSuccess:
			s.doubt(errs.first())
			return nil
		case s.isNewFailure(errs, at):
			s.doubt(errs[newSide])
		case isTooOldFor(k, s.releases, errs):
			reason := "Nacos has them only since " + k.Since()
			leftOut[reason] = append(leftOut[reason], k)
		default:
			const reason = "a server does not accept them"
			leftOut[reason] = append(leftOut[reason], k)
			s.notify("leaks: left out on " + errs.first().Error())
		}
	}

	for _, reason := range slices.Sorted(maps.Keys(leftOut)) {
		s.note(notCompared("leaks for each "+nameKinds(leftOut[reason], kinds), reason))
	}
	return accepted
}

// isTooOldFor reports whether the release of each server that has refused a kind explains that. A fork may have the kind anyway.
func isTooOldFor(k traffic.Kind, releases [2]string, errs failures) bool {
	for side, version := range releases {
		isTooOld := version != "" && k.Since() != "" && release.Compare(version, k.Since()) < 0
		if errs[side] != nil && !isTooOld {
			return false
		}
	}
	return true
}

// isNewFailure reports whether only the new server has failed, and no other release explains that.
func (s *Search) isNewFailure(errs failures, at stage) bool {
	return errs[oldSide] == nil && errs[newSide] != nil && (s.isSameRelease || at == afterTrial)
}

func (s *Search) sendSecondRound(ctx context.Context) error {
	for _, k := range s.kinds {
		if err := s.send(ctx, k, k.Count).first(); err != nil {
			return err
		}
	}
	return nil
}

// sendLastRound can read the servers after each kind.
func (s *Search) sendLastRound(ctx context.Context, before readings, needsParts bool) (parts []part, err error) {
	const timeToNoticeDisconnections = 200 * time.Millisecond
	for _, k := range s.kinds {
		items := lastRoundFactor * k.Count
		if err := s.send(ctx, k, items).first(); err != nil {
			return nil, err
		}
		if !needsParts {
			continue
		}

		poll.Sleep(ctx, timeToNoticeDisconnections)
		after, err := s.read(ctx)
		if err != nil {
			return nil, err
		}

		parts = append(parts, part{kind: k, items: items, growth: growth{before, after}})
		before = after
	}
	return parts, nil
}
