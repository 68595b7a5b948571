package operation

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
)

// publishGray is the only operation that publishes gray releases.
const publishGray = "publish-gray/http"

// fewServices is the largest number of services that does not count as harm.ManyServices.
const fewServices = 100

// risk returns why the load must not be sent to a server that stays, or nil.
func (s *Session) risk(ctx context.Context) *harm.Risk {
	if s.target.Undo == nil { // the server ends with the run
		return nil
	}
	// Nearly every load registers instances, and its clean-up deletes their services.
	writes := []harm.Write{harm.EphemeralNaming, harm.PersistentNaming}
	if slices.Contains(s.names, publishGray) {
		writes = append(writes, harm.GrayRelease)
	}
	deployment := harm.Examine(ctx, fixtures.HTTPOptionsOf(s.target.All()))
	if risk := deployment.RiskOf(writes...); risk != nil {
		return risk
	}
	if risk := deployment.RiskOf(harm.ManyServices); risk.IsCertain() && s.population.Services > fewServices {
		risk.Remedy = fmt.Sprintf("choose a scenario with at most %d services, or %s", fewServices, risk.Remedy)
		return risk
	}

	if !slices.ContainsFunc(s.names, s.changesManyConfigs) {
		return nil
	}
	risk := harm.RiskOfManyConfigs(ctx, fixtures.HTTPOptionsOf(s.target.All()))
	if risk != nil {
		risk.Remedy = "choose a scenario without configurations, or accept that with --disposable, or " + risk.Remedy
	}
	return risk
}

// changesManyConfigs reports whether an operation publishes all the time, or prepares many configurations to read them.
func (s *Session) changesManyConfigs(name string) bool {
	switch kind, _, _ := strings.Cut(name, "/"); kind {
	case "publish-config", "publish-gray", "change-config":
		return true
	case "get-config", "boot", "boot-and-sync":
		return s.population.Services > harm.FewConfigs
	}
	return false
}

// riskOfFleet returns why a fleet, which has hundreds of services, must not run on a server that stays, or nil.
func (s *Session) riskOfFleet(ctx context.Context) *harm.Risk {
	if s.target.Undo == nil {
		return nil
	}

	risk := harm.Examine(ctx, fixtures.HTTPOptionsOf(s.target.All())).RiskOf(harm.ManyServices)
	if !risk.IsCertain() {
		return nil
	}
	return risk
}
