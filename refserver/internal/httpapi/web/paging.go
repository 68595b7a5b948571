package web

import (
	"cmp"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/failure"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/spring"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
)

// PageView is a page of a list, with its number and the number of pages.
type PageView[T any] struct {
	Total     int `json:"totalCount"`
	Number    int `json:"pageNumber"`
	Available int `json:"pagesAvailable"`
	Items     []T `json:"pageItems"`
}

// PageOf returns page no, counted from 1, of a list. If the last page is full, most lines count one page too many.
// Source: nacos 3.0.3 core/src/main/java/com/alibaba/nacos/core/utils/PageUtil.java:52-103; measured.
func PageOf[T any](b behaviour.V3, all []T, no, size int) (PageView[T], error) {
	page := PageView[T]{Number: no, Items: []T{}}
	if len(all) == 0 {
		return page, nil
	}
	if size == 0 {
		return page, Unexpected("/ by zero")
	}
	page.Total = len(all)
	page.Available = int(int32(len(all))/int32(size)) + 1
	if b.CountsPagesExactly && len(all)%size == 0 {
		page.Available--
	}
	start := naming.PageStart(no, size)
	end := int(int32(start) + int32(size))
	if start >= len(all) {
		return page, nil
	}
	items, err := naming.SubList(all, start, min(end, len(all)))
	if err == nil {
		page.Items = items
	}
	return page, err
}

// PageForm reads the page number and size of a request, by default page 1 with 100 items.
func (c *Call) PageForm() (no, size int, err error) {
	const object = "pageForm"
	no, noErr := spring.Int.BindStrict(c.Params, object, "pageNo", 1)
	size, sizeErr := spring.Int.BindStrict(c.Params, object, "pageSize", 100)
	return no, size, cmp.Or(noErr, sizeErr)
}

// PageNumbers reads the parameters pageNo and pageSize, which are required.
func (c *Call) PageNumbers() (no, size int, err error) {
	no, noErr := spring.Int.Required(c.Params, "pageNo")
	size, sizeErr := spring.Int.Required(c.Params, "pageSize")
	return no, size, cmp.Or(noErr, sizeErr)
}

// CheckedPage rejects numbers below 1. Routes call it after they have checked the other parameters.
func CheckedPage(no, size int) error {
	for _, p := range []struct {
		name  string
		value int
	}{{"pageNo", no}, {"pageSize", size}} {
		if p.value < 1 {
			return failure.NewArgument("Required parameter '%s' should be positive integer, current is %d", p.name, p.value)
		}
	}
	return nil
}
