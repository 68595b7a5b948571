package client

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"

	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Page is a part of a list. Each route has one of the numbers and one of the lists.
type Page[T any] struct {
	Count, TotalCount            *int
	List, ServiceList, PageItems []T
}

// PageSize is the number of entries that List asks for at first.
const PageSize = 500

// List reads all pages. Entries move between pages while others come and go, so it begins again until it has seen as many as the
// server counts. Pages that are too long for the client, as those with large contents, become shorter.
func List[T any, K comparable](ctx context.Context, c *Client, r api.Request, identify func(T) K) ([]T, error) {
	const mostRounds = 3
	var all []T
	seen := map[K]bool{}
	for size, round := PageSize, 1; ; {
		steady, total, err := readPages(ctx, c, r, size, func(entry T) {
			if id := identify(entry); !seen[id] {
				seen[id] = true
				all = append(all, entry)
			}
		})
		switch a := AnswerIn(err); {
		case a.Status == http.StatusOK && a.Err != "" && size > 1:
			size = max(size/10, 1)
		case err != nil:
			return nil, err
		case len(all) >= total && (steady || round == mostRounds):
			return all, nil
		case round == mostRounds:
			return nil, fmt.Errorf("the server counts %d, but lists %d", total, len(all))
		default:
			round++
		}
	}
}

// readPages returns whether all pages had the same total, and the smallest one.
func readPages[T any](ctx context.Context, c *Client, r api.Request, size int, add func(T)) (steady bool, least int, err error) {
	var totals []int
	for number, read := 1, 0; ; number++ {
		var p Page[T]
		if err := c.Get(ctx, r.With("pageNo", strconv.Itoa(number)).With("pageSize", strconv.Itoa(size)), &p); err != nil {
			return false, 0, err
		}
		total := p.Count
		if total == nil {
			total = p.TotalCount
		}
		if total == nil {
			return false, 0, errors.New("the answer is no page of a list")
		}
		entries := slices.Concat(p.List, p.ServiceList, p.PageItems)
		for _, entry := range entries {
			add(entry)
		}
		read += len(entries)
		totals = append(totals, *total)
		if read >= *total || len(entries) == 0 {
			return slices.Min(totals) == slices.Max(totals), slices.Min(totals), nil
		}
	}
}

// Itself identifies an entry for List by all its properties.
func Itself[T comparable](entry T) T { return entry }
