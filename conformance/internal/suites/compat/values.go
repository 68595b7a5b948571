package compat

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// unusualMetadata is changed by servers that decode twice, escape wrongly, trim, or guess types.
var unusualMetadata = map[string]string{
	"url":        "dubbo://h:1/p?a=b&c=d#e;f",
	"plus":       "plus+sign and space",
	"percent":    "100% %41 %2B %zz",
	"json":       `{"a":["b\"",null]}\`,
	"html":       `<b a='1'>&amp;</b>`,
	"lines":      " one\ntwo\t ",
	"chinese":    "北京，朝阳区 😀",
	"empty":      "",
	"number":     "007.50",
	"null":       "null",
	"long":       strings.Repeat("0123456789", 60),
	"键 +%&=,.\"": "in a key",
}

var unusualMetadataJSON = func() string {
	text, _ := json.Marshal(unusualMetadata) // strings can be encoded
	return string(text)
}()

const (
	// usualPunctuation is in the names that Dubbo and Spring Cloud register.
	usualPunctuation = "providers:a.B_c-d:1.0:"
	// reservedPunctuation is reserved in URLs or JSON. Nacos allows it in the names of services since 2.0.
	reservedPunctuation = `plus+sign%41&a=b?c#d/e;"f\`
	unusualCluster      = "Zone-09az"
)

// unusualValues returns a scenario for each API that writes and each that reads. No release has both v2 and v3.
func unusualValues() (all []scenario) {
	names := slices.Sorted(maps.Keys(versions))
	for _, writer := range names {
		for _, reader := range names {
			if pair := writer + reader; pair != "v2v3" && pair != "v3v2" {
				all = append(all, writeAndRead(versions[writer], versions[reader]))
			}
		}
	}
	return append(all, administeredValues())
}

func writeAndRead(writer, reader *api.Version) scenario {
	variant := writer.Name + "-to-" + reader.Name
	over := writer
	if writer == api.GRPC {
		over = reader
	}
	step := func(name string) string {
		if reader == api.GRPC {
			return "reader." + name
		}
		return name
	}
	return scenario{
		ID:          "compat.values." + variant,
		Description: fmt.Sprintf("Instances with unusual characters in names and metadata register over %s and are read over %s.", writer.Name, reader.Name),
		APIs:        []*api.Version{over},
		Run: func(s *client.Session) {
			named := func(fact, text string) api.Instance {
				service := s.CleanUpAfter(api.Service{Namespace: "public", Group: s.Name(usualPunctuation), Name: s.Name(text)})
				return s.NewInstanceAs(fact, service).With("clusterName", unusualCluster)
			}
			usual := named("usual", usualPunctuation).With("metadata", unusualMetadataJSON)
			reserved := named("reserved", reservedPunctuation)
			s.RecordValue("reserved-name", reserved.Service.Name)
			var registrar client.Registrar = s.Over(writer)
			if writer == api.GRPC {
				registrar = s.Connect("writer")
			}
			registrar.Register("register", usual)
			reservedWrite := registrar.Register("register-reserved", reserved)
			list := s.Over(reader).List
			if reader == api.GRPC {
				list = s.Connect("reader").Query
			}
			s.AwaitVisible(until.Listed(list, usual), until.RefusedOr(reservedWrite, until.Listed(list, reserved)))
			list("list-usual", usual.Service, unusualCluster)
			list("list-reserved", reserved.Service, unusualCluster)
		},
		Checks: []suites.Check{
			check("values-kept."+variant, func(g gomega.Gomega, h engine.History) { showsUnusualMetadata(g, h, step("list-usual"), "usual") }),
			check("reserved-characters-in-names."+variant, func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse(step("list-reserved")).ShowingOnly(h, "reserved").Containing(match.Fact(h, "reserved-name")))
			}),
		},
	}
}

// showsUnusualMetadata has an expectation for each key, so that a failure names the value that was changed.
func showsUnusualMetadata(g gomega.Gomega, h engine.History, step, instance string) {
	for _, key := range slices.Sorted(maps.Keys(unusualMetadata)) {
		want := unusualMetadata[key]
		g.Expect(h).To(match.HaveResponse(step).Showing(h, instance, fmt.Sprintf("the metadata %s=%.40q", key, want), func(x match.Host) bool {
			found, has := x.Metadata[key]
			return has && found == want
		}))
	}
}

// administeredValues sends the same metadata through the requests of administrators.
func administeredValues() scenario {
	return scenario{
		ID:          "compat.administered-values",
		Description: "An administrator gives a service, an instance, and several instances at once metadata with unusual characters.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			service := s.NewServiceIn("", "values")
			updated := s.NewInstanceAs("updated", service)
			batched := s.NewInstanceAs("batched", service)
			s.Register("register", updated)
			s.Register("register", batched)
			s.AwaitVisible(until.Listed(s.List, updated, batched))
			s.Send("update-service", s.API.UpdateService(service, map[string]string{"protectThreshold": "0", "metadata": unusualMetadataJSON}))
			s.Update("update", updated.With("metadata", unusualMetadataJSON))
			s.Send("update-batch", s.API.UpdateMetadata(service, unusualMetadataJSON, batched))
			hasMetadata := func(x api.Host) bool { return len(x.Metadata) > 0 }
			s.AwaitVisible(until.ListedWith(s.List, updated, hasMetadata), until.ListedWith(s.List, batched, hasMetadata))
			s.List("list", service)
			s.Send("detail", s.API.GetInstance(updated))
			s.AwaitVisible(until.Answered(s, s.API.GetService(service), hasServiceMetadata))
			s.Send("settings", s.API.GetService(service))
		},
		Checks: []suites.Check{
			check("administered-values-kept", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("settings").WithContent("metadata", unusualMetadata))
				showsUnusualMetadata(g, h, "detail", "updated")
				showsUnusualMetadata(g, h, "list", "updated")
				showsUnusualMetadata(g, h, "list", "batched")
			}),
		},
	}
}

func hasServiceMetadata(settings api.Answer) bool {
	metadata, _ := settings.Content()["metadata"].(map[string]any)
	return len(metadata) > 0
}
