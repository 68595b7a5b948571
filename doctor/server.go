package doctor

import (
	"context"
	"crypto/tls"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/doctor/internal/libraries"
	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// checkStatus reads what the server says about itself.
func (x *examination) checkStatus(ctx context.Context) {
	r, _ := x.administer(ctx, (*api.Version).GetMetrics)
	status, _ := r.Content()["status"].(string)
	if r.Status != http.StatusOK || status == "" {
		x.notShown(ctx, "the status of the server", (*api.Version).GetMetrics)
		return
	}
	x.examined("server status")
	if status != "UP" {
		x.add(Problem, "server-status", "The server says that it is "+status+", so clients cannot register.", r.String(),
			"Wait until it has started. If that takes minutes, look for errors of the database or of Raft in naming-server.log "+
				"and alipay-jraft.log. The switch overriddenServerStatus can also set this status.")
	}
}

// notShown is for a read of administrators that has not shown its subject. The account of a client may be refused, and a gateway or
// another implementation may lack the route. Any other answer may hide a problem.
func (x *examination) notShown(ctx context.Context, subject string, request func(*api.Version) api.Request) {
	versions := []*api.Version{api.V3, api.V1}
	if release.Between(x.Version, "1.0.0", "3.0.0") { // a gateway may fail for a route that its server lacks
		versions = []*api.Version{api.V1}
	}

	for _, v := range versions {
		r := x.send(ctx, request(v))
		hasFailed := r.IsMissing() || r.Status == http.StatusTooManyRequests || r.Status >= http.StatusInternalServerError
		isPage := strings.HasPrefix(strings.TrimSpace(r.Body), "<") // a gateway can show its page for a login
		isIncomplete := r.Status == http.StatusOK && !isPage
		if (hasFailed || isIncomplete) && !r.HasForbiddenCode() && !r.LacksRoute() {
			x.addUncertain(unanswered, "The server has failed to show "+subject+".", r.String(),
				"Look for the error in nacos.log, and run doctor again. If a gateway has changed the answer, name the node itself.")
			return
		}
	}

	x.skipped(subject + ", which the server does not show to this account")
}

// clockDifference is what tokens, signatures and the times of instance lists tolerate.
const clockDifference = time.Minute

// checkClock compares the time of the server with that of this machine.
func (x *examination) checkClock(ctx context.Context) {
	r := x.send(ctx, api.Request{HTTPRequest: wire.HTTPRequest{Method: http.MethodGet, Path: "/"}})
	server, err := http.ParseTime(r.header["Date"])
	if err != nil {
		return
	}
	x.examined("clock")
	here := time.Now()
	if difference := server.Sub(here).Abs(); difference > clockDifference {
		x.add(Problem, "clock", fmt.Sprintf("The clocks of the server and of this machine differ by %v.", difference.Round(time.Second)),
			fmt.Sprintf("It is %s there and %s here.", server.UTC().Format(time.DateTime), here.UTC().Format(time.DateTime)),
			"Synchronize both clocks. Clients ignore instance lists that are older than the one they have, and signatures expire.")
	}
}

// checkCertificates looks for certificates that end soon. Those that do not work have ended the connection before.
func (x *examination) checkCertificates(ctx context.Context) {
	x.certificate(ctx, x.target.HTTP, x.target.HTTPTLS)
	if x.conn != nil {
		x.certificate(ctx, x.target.GRPC, x.target.GRPCTLS)
	}
}

func (x *examination) certificate(ctx context.Context, address string, settings *tls.Config) {
	const soon = 14 * 24 * time.Hour
	if settings == nil {
		return
	}
	if settings.InsecureSkipVerify {
		x.skipped("whether clients trust the certificates (without --insecure)")
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	conn, err := x.connect(ctx, address, settings)
	if err != nil {
		return
	}
	defer conn.Close()
	x.examined("certificates")
	for _, c := range conn.(*tls.Conn).ConnectionState().PeerCertificates {
		if time.Until(c.NotAfter) < soon {
			x.add(Note, "certificate", "A certificate of the port "+address+" ends soon, or has ended.",
				fmt.Sprintf("That of %q is valid until %s UTC.", c.Subject.CommonName, c.NotAfter.UTC().Format(time.DateTime)), "Renew it.")
		}
	}
}

// listKnownDefects names the defects of the release that the server reports, if they can concern its deployment.
func (x *examination) listKnownDefects(deployment harm.Deployment) {
	oldest := release.All()[0].Version
	if libraries.Major(x.Version) > 0 && release.Compare(x.Version, oldest) < 0 {
		x.skipped("known defects, which are recorded only since Nacos " + oldest)
		return
	}

	conditions := requirements.DeploymentWith(x.target, deployment)

	// Whether the client has an account does not tell whether the server asks for a login.
	delete(conditions, requirements.Authentication)
	delete(conditions, requirements.NoLogin)

	defects, err := requirements.DefectsOf(x.target, conditions)
	if err != nil {
		x.skipped("known defects: " + err.Error())
	}
	for _, d := range defects {
		x.KnownDefects = lists.AppendNew(x.KnownDefects, KnownDefect{ID: d.ID, Effect: d.Effect, Remedy: d.Remedy()})
	}
}
