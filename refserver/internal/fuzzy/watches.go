package fuzzy

import (
	"iter"
	"maps"
	"net/http"
	"slices"

	"github.com/nacos-tck/nacos-tck/refserver/internal/failure"
)

// Errors for exceeded limits. A pattern with too many matches is watched nevertheless.
var (
	ErrPatternOverLimit = failure.NewChecked(http.StatusInternalServerError, 50310, "fuzzy watch pattern over limit")
	ErrMatchesOverLimit = failure.NewChecked(http.StatusInternalServerError, 50311, "fuzzy watch pattern matched count over limit")
)

// Name is what a pattern is compared with.
type Name struct{ Namespace, Group, Name string }

// Watches holds the patterns that clients watch, and the keys of the items that match them. Its owner does the locking.
type Watches[K comparable] struct {
	// Items returns all items that exist.
	Items iter.Seq2[K, Name]
	// MaxPatterns limits the patterns, MaxMatches the matches of each.
	MaxPatterns, MaxMatches int
	// KeepsInvalid stores an invalid pattern, so that it fails only once.
	KeepsInvalid bool

	patterns map[string]*watched[K]
}

type watched[K comparable] struct {
	Pattern
	clients map[string]bool
	// matches has at most MaxMatches keys.
	matches map[K]bool
	// abandoned is true if the last call of Trim found no client.
	abandoned bool
}

// Add makes a client watch a pattern. It returns the matches; full is true if they reach the limit.
func (w *Watches[K]) Add(client, text string) (matches map[K]bool, full bool, err error) {
	p := w.patterns[text]
	if p == nil {
		if p, err = w.newPattern(text); err != nil {
			return nil, false, err
		}
	}
	p.clients[client] = true
	p.abandoned = false
	return p.matches, w.isFull(p), nil
}

func (w *Watches[K]) newPattern(text string) (*watched[K], error) {
	if len(w.patterns) >= w.MaxPatterns {
		return nil, ErrPatternOverLimit
	}
	p := &watched[K]{Pattern: Parse(text), clients: map[string]bool{}, matches: map[K]bool{}}
	// A Java server fails where it compares an item with a part that is missing.
	invalid := len(p.Pattern) == 0 || !p.isComplete() && p.Namespace() != "" && w.hasItems(p.Namespace())
	if !invalid || w.KeepsInvalid {
		if w.patterns == nil {
			w.patterns = map[string]*watched[K]{}
		}
		w.patterns[text] = p
	}
	if invalid {
		return nil, failure.NewUnexpected("Index %d out of bounds for length %d", len(p.Pattern), len(p.Pattern))
	}
	w.fill(p)
	return p, nil
}

func (w *Watches[K]) hasItems(namespace string) bool {
	for _, name := range w.Items {
		if name.Namespace == namespace {
			return true
		}
	}
	return false
}

// fill adds missing matches until the pattern is full.
func (w *Watches[K]) fill(p *watched[K]) {
	for key, name := range w.Items {
		if w.isFull(p) {
			return
		}
		if p.Matches(name) {
			p.matches[key] = true
		}
	}
}

func (w *Watches[K]) isFull(p *watched[K]) bool { return len(p.matches) >= w.MaxMatches }

// IsEmpty reports whether no pattern is watched.
func (w *Watches[K]) IsEmpty() bool { return len(w.patterns) == 0 }

// Remove makes a client stop watching a pattern.
func (w *Watches[K]) Remove(client, text string) {
	if p := w.patterns[text]; p != nil {
		delete(p.clients, client)
	}
}

// RemoveClient makes a client stop watching all patterns.
func (w *Watches[K]) RemoveClient(client string) {
	for _, p := range w.patterns {
		delete(p.clients, client)
	}
}

// Change records that an item was added or removed. It returns the sorted clients of all patterns that match, or none if
// the matches of no pattern change.
func (w *Watches[K]) Change(key K, name Name, exists bool) []string {
	changed := false
	clients := map[string]bool{}
	for _, p := range w.patterns {
		if !p.Matches(name) {
			continue
		}
		full := w.isFull(p)
		switch {
		case exists && !full && !p.matches[key]:
			p.matches[key] = true
			changed = true
		case !exists && p.matches[key]:
			delete(p.matches, key)
			changed = true
			if full {
				w.fill(p)
			}
		}
		maps.Copy(clients, p.clients)
	}
	if !changed {
		return nil
	}
	return slices.Sorted(maps.Keys(clients))
}

// Trim removes the patterns that have no client and had none at the previous call.
func (w *Watches[K]) Trim() {
	for text, p := range w.patterns {
		if len(p.clients) == 0 && p.abandoned {
			delete(w.patterns, text)
		}
		p.abandoned = len(p.clients) == 0
	}
}
