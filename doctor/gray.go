package doctor

import (
	"context"
	"net/http"

	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// grayReleases warns of a cluster whose nodes do not start while it has a gray release. No API of such a cluster lists them, so
// this is a note: the server shows only that it has the defect.
func (x *examination) grayReleases(ctx context.Context, deployment harm.Deployment) {
	risk := deployment.RiskOf(harm.GrayRelease)
	if risk == nil {
		return
	}
	read := x.send(ctx, api.V3.GetBeta(api.Config{DataID: model.Probe}))
	if read.LacksRoute() {
		read = x.send(ctx, api.V1.GetBeta(api.Config{DataID: model.Probe}))
	}
	// The defect makes the read fail for any configuration. v1 has the error only in the body.
	code, _ := read.JSON()["code"].(float64)
	readFails := read.Status == http.StatusInternalServerError || code == http.StatusInternalServerError
	var evidence string
	switch {
	case readFails && (risk.IsCertain() || x.target.IsRelease):
		evidence = "The server cannot read betas: " + read.String()
	case read.IsForbidden() && risk.IsCertain():
		evidence = "The server is a cluster of Nacos " + x.target.Version + " with embedded storage."
	default:
		return
	}
	x.add(Note, "gray-releases", "The nodes of this cluster do not start again if it has a beta or another gray release.", evidence,
		"Publish none. If it has one, restart no node before you replace Nacos by 2.5.2, 3.1.0 or later, node by node and with "+
			"nacos.config.gray.compatible.model=false. It has some if an earlier release of nacos-tck has run its conformance tests "+
			"here; docs/repairs.md has the steps.")
}
