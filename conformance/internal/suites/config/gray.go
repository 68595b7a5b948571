package config

import (
	"context"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Addresses for beta releases. Over gRPC, nacos-tck names the first as its own; over HTTP it does so in a header, as a proxy would.
const (
	ownAddress   = "127.0.0.1"
	otherAddress = "192.0.2.1"
)

const betaContent, tagContent = "release=beta", "release=tag"

func fromOwnAddress(r api.Request) api.Request {
	r.Header = map[string]string{"X-Forwarded-For": ownAddress}
	return r
}

// publishBeta publishes a beta release as an administrator, and stops it when the scenario has ended.
func publishBeta(s *client.Session, step string, config api.Config, addresses string) {
	admin := s.Administration()
	_ = admin.UndoAtEnd("stop a beta release of a test", admin.API.DeleteBeta(config)) // only a killed run would leave it
	admin.SetUp().Configs("admin", admin.API).PublishWith(step, config, api.Publication{Content: betaContent, BetaIPs: addresses})
}

func beta(v *api.Version) scenario {
	return scenario{
		ID:          "config.beta",
		Description: "Two configurations get beta releases, for this client and for another. The first is then stopped.",
		Run: func(s *client.Session) {
			c := s.Configs(name, v)
			own := s.NewConfig("own")
			other := s.NewConfig("other")
			c.Put("publish", own, first)
			c.Put("publish", other, first)
			publishBeta(s, "beta", other, otherAddress)
			publishBeta(s, "beta", own, otherAddress+","+ownAddress)
			c.AwaitRead("own", fromOwnAddress(v.GetConfig(own)), betaContent)
			c.Send("other", fromOwnAddress(v.GetConfig(other)))
			admin := s.Administration()
			admin.Send("stop", admin.API.DeleteBeta(own))
			c.AwaitRead("stopped", fromOwnAddress(v.GetConfig(own)), first)
		},
		Checks: []suites.Check{
			expect("beta", serves("own", betaContent), serves("other", first)),
			expect("beta-stopped", serves("own", betaContent), match.Acknowledge("stop"), serves("stopped", first)),
		},
	}
}

func tags(v *api.Version) scenario {
	const tag = "canary"
	return scenario{
		ID:          "config.tags",
		Description: "A configuration gets a release for a tag, then a beta release. The release for the tag is then deleted.",
		Class:       engine.Destructive, // some releases cannot delete it
		Run: func(s *client.Session) {
			c := s.Configs(name, v)
			config := s.NewConfig("config")
			c.Put("publish", config, first)
			stays := c.PublishWith("tag", config, api.Publication{Content: tagContent, GrayTag: tag}).Acknowledged()
			s.Cleanup(func(context.Context) {
				if stays {
					s.Leaves(undo.TagReleases)
				}
			})
			tagged := fromOwnAddress(v.GetTaggedConfig(config, tag))
			c.AwaitRead("tagged", tagged, tagContent)
			c.Send("untagged", v.GetConfig(config))
			c.Send("unknown-tag", v.GetTaggedConfig(config, "unknown"))
			publishBeta(s, "beta", config, ownAddress)
			c.AwaitRead("both", tagged, betaContent)
			admin := s.Administration()
			admin.Send("stop", admin.API.DeleteBeta(config))
			isRemoved := admin.Send("remove", admin.API.DeleteConfig(config).With("tag", tag)).Acknowledged()
			if isRemoved {
				c.AwaitUntil("removed", tagged, func(served api.ServedConfig) bool {
					stays = served.Is(tagContent)
					return served.Is(none)
				})
				c.Await("formal", config, first)
			}

			if stays { // since 2.5, Nacos deletes the release only by its stored name
				deletion := admin.API.DeleteConfig(config).With("tag", "tag_"+tag)
				_ = admin.UndoAtEnd("delete a gray release of a test", deletion) // only a killed run would leave it
			}
		},
		Checks: []suites.Check{
			expect("tag", serves("tagged", tagContent), serves("untagged", first)),
			expect("unknown-tag", serves("tagged", tagContent), serves("unknown-tag", none)),
			expect("beta-before-tag", serves("tagged", tagContent), serves("both", betaContent)),
			expect("tag-removed", serves("tagged", tagContent), match.Acknowledge("remove"), serves("removed", none), serves("formal", first)),
		},
	}
}
