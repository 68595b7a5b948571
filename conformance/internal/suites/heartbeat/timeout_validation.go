package heartbeat

import (
	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
)

// relationText is the error for timeouts below the beat interval.
const relationText = "Instance 'heart beat interval' must less than 'heart beat timeout' and 'ip delete timeout'."

// timeoutOrder registers with timeouts below and equal to the beat interval.
func timeoutOrder() scenario {
	below := []struct{ fact, metadata string }{
		{"timeout-below", timeouts("", "3000", "")},
		{"delete-timeout-below", timeouts("", "", "4999")},
		{"interval-above", timeouts("20000", "", "")},
		{"unreadable-interval", timeouts("abc", "4000", "")},
	}
	return scenario{
		ID:          "heartbeat.timeout-below-interval",
		Description: "Instances whose timeouts are below or equal to their beat interval try to register, and an update tries to give one such timeouts.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			service := s.NewService("refused")
			for _, b := range below {
				s.Register("register-"+b.fact, s.NewInstanceAs(b.fact, service).With("metadata", b.metadata))
			}
			i := s.NewInstance(s.NewService("relation"))
			s.Register("equal", i.With("metadata", timeouts("", "5000", "")))
			s.Register("all-equal", i.With("metadata", timeouts("30000", "30000", "30000")))
			s.Register("register", i)
			s.WaitOutVisibilityLimit() // the refused instances must not appear
			s.Update("update-below", i.With("metadata", timeouts("", "3000", "")))
			s.List("after", service)
			s.List("after-accepted", i.Service)
		},
		Checks: []suites.Check{
			expect("timeout-below-interval-refused.timeout-*", match.HaveResponse("register-timeout-below").Rejecting()),
			expect("timeout-below-interval-refused.delete-*", match.HaveResponse("register-delete-timeout-below").Rejecting()),
			expect("timeout-below-interval-refused.interval-*", match.HaveResponse("register-interval-above").Rejecting()),
			expect("timeout-below-interval-refused.update-*", match.HaveResponse("update-below").Rejecting()),
			expect("timeout-below-interval-refused-text",
				match.HaveResponse("register-timeout-below").WithStatus(400).RefusedAs(match.Refusal{Code: 21004, Text: relationText})),
			expect("unreadable-interval-is-default", match.HaveResponse("register-unreadable-interval").Rejecting()),
			check("refused-registration-creates-nothing", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("register-timeout-below").Rejecting())
				g.Expect(h).To(match.HaveResponse("after").ShowingOnly(h))
			}),
			check("timeout-equal-to-interval-accepted", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("equal").Succeeding())
				g.Expect(h).To(match.HaveResponse("all-equal").Succeeding())
				g.Expect(h).To(match.HaveResponse("after-accepted").ShowingOnly(h, "instance"))
			}),
		},
	}
}

// timeoutOrderOverGRPC registers an instance whose timeout is below the beat interval.
func timeoutOrderOverGRPC() scenario {
	return scenario{
		ID:          "heartbeat.timeout-below-interval.grpc",
		Description: "An instance whose timeout is below its beat interval tries to register over gRPC.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewServiceIn("public", "refused"))
			s.Connect("a").Register("register", i.With("metadata", timeouts("", "3000", "")))
		},
		Checks: []suites.Check{
			expect("timeout-below-interval-refused.timeout-grpc", match.HaveResponse("a.register").Rejecting()),
			expect("timeout-below-interval-refused-text",
				match.HaveResponse("a.register").WithType("ErrorResponse").WithProperty("errorCode", 400).WithProperty("message", relationText)),
		},
	}
}
