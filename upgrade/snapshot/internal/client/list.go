package client

import (
	"cmp"
	"context"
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

// Check is the check for Read.
func (p Page[T]) Check() error {
	return Require(p.Count != nil || p.TotalCount != nil, "the total of a list")
}

// PageSize is the number of entries that List asks for at first.
const PageSize = 500

// List reads all pages. Entries move between pages while others come and go, so it begins again until it has seen as many as the
// server counts. It reads a list of several pages at least twice, because a deletion and a creation move entries, and keep the total.
// Pages that are too long for the client, as those with large contents, become shorter.
func List[T any, K comparable](ctx context.Context, c *Client, r api.Request, identify func(T) K) Result[[]T] {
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

		isSettled := steady && (total <= size || round > 1)
		switch a := AnswerIn(err); {
		case a.Status == http.StatusOK && a.Err != "" && size > 1:
			size = max(size/10, 1)
		case err != nil:
			return Unknown[[]T](err)
		case len(all) >= total && (isSettled || round == mostRounds):
			return Found(all)
		case round == mostRounds:
			return Unknown[[]T](CheckCount(len(all), total))
		default:
			round++
		}
	}
}

// readPages returns whether all pages had the same total, and the smallest one.
func readPages[T any](ctx context.Context, c *Client, r api.Request, size int, add func(T)) (steady bool, least int, err error) {
	var totals []int
	for number, read := 1, 0; ; number++ {
		page := r.With("pageNo", strconv.Itoa(number)).With("pageSize", strconv.Itoa(size))
		p, isFound := Read(ctx, c, page, Page[T].Check).Get(Into(&err))
		if !isFound {
			return false, 0, err
		}

		total := cmp.Or(p.Count, p.TotalCount)
		entries := slices.Concat(p.List, p.ServiceList, p.PageItems)
		if len(entries) == 0 && number > 1 { // Nacos 1.x counts 0 on a page after the last
			return false, slices.Min(totals), nil
		}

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
