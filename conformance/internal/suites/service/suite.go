// Package service is the suite of its area: how administrators create, change, find and delete services.
package service

import (
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/exact"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

type scenario = suites.Scenario

var check = suites.NewCheck

// Suite returns the suite of the area.
func Suite() engine.Suite[*fixtures.Target] {
	return suites.NewSuite("service", append([]scenario{
		settings(), selectors(), sameNames(), recreated(), subscribed(), clusters(), disabledInstance(), search(), names(),
	}, exact.Details(details()...)...))
}
