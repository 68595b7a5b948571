package config

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/onsi/gomega"
	"github.com/onsi/gomega/types"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// column returns a property of the items on a page as texts. Derby pads some with spaces.
func column(a api.Answer, property string) (values []string) {
	for _, item := range a.Items() {
		if value := item[property]; value != nil {
			values = append(values, strings.TrimSpace(fmt.Sprint(value)))
		}
	}
	return values
}

func hasTags(a match.Answer) bool { return a.Mentions("x,y") || a.Mentions("y,x") }

func history(v *api.Version) scenario {
	return scenario{
		ID:          "config.history",
		Description: "The history of a configuration is read after it was created, replaced and removed.",
		Run: func(s *client.Session) {
			c := s.SetUp().Configs(name, v)
			config := s.NewConfig("config")
			c.PublishWith("publish", config, api.Publication{Content: first, Type: "properties"})
			c.Await("published", config, first)
			c.Put("replace", config, second)
			c.Remove("remove", config)
			var rows struct{ PageItems []struct{ ID json.Number } }
			s.AwaitVisible(func() bool {
				list := s.Sample("history", v.ListHistory(config))
				page, _ := json.Marshal(list.Content()) // a value from JSON can be encoded again
				return json.Unmarshal(page, &rows) != nil || len(rows.PageItems) >= 3
			})
			update := "0"
			if len(rows.PageItems) > 1 {
				update = rows.PageItems[1].ID.String()
			}
			s.Send("row", v.GetHistory(config, update))
			s.Send("other-namespace", v.ListHistory(api.Config{Group: config.Group, DataID: config.DataID}))
		},
		Checks: []suites.Check{
			expect("history", match.HaveLastResponse("history").Satisfying("the operations D, U and I, each with an address and a time",
				func(a match.Answer) bool {
					times := slices.Concat(column(a.Answer, "lastModifiedTime"), column(a.Answer, "modifyTime"))
					return slices.Equal(column(a.Answer, "opType"), []string{"D", "U", "I"}) && len(column(a.Answer, "srcIp")) == 3 && len(times) >= 3
				}),
				match.HaveResponse("other-namespace").Satisfying("no rows", func(a match.Answer) bool { return len(a.Items()) == 0 })),
			expect("history-content", match.HaveResponse("row").WithContent("content", first)),
			expect("history-type", match.HaveResponse("row").Satisfying("the type properties in extInfo", func(a match.Answer) bool {
				var details struct{ Type string }
				text, _ := a.Content()["extInfo"].(string)
				return json.Unmarshal([]byte(text), &details) == nil && details.Type == "properties"
			})),
		},
	}
}

func creationTime(v *api.Version) scenario {
	return scenario{
		ID:          "config.creation-time",
		Description: "The details of a configuration are read before and after an update.",
		Run: func(s *client.Session) {
			c := s.SetUp().Configs(name, v)
			config := s.NewConfig("config")
			c.Put("publish", config, first)
			s.Send("created", v.GetConfigDetails(config))

			s.Sleep(1100 * time.Millisecond) // a database can have whole seconds
			c.Put("replace", config, second)
			s.Send("updated", v.GetConfigDetails(config))
		},
		Checks: []suites.Check{
			check("details.creation-time", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("created"))
				event, _ := h.Named("created").First()
				before := match.Read(event).Answer.Content()

				g.Expect(h).To(match.HaveResponse("updated").Satisfying("the same createTime, and another modifyTime", func(a match.Answer) bool {
					after := a.Content()
					return after["createTime"] != nil && after["createTime"] == before["createTime"] && after["modifyTime"] != before["modifyTime"]
				}))
			}),
		},
	}
}

func search(v *api.Version) scenario {
	suffixes := []string{"-a", "-b", "-c"}
	// finds matches if the pages together have each of the configurations once.
	finds := func(h engine.History, pages []string, suffixes ...string) types.GomegaMatcher {
		var want, found []string
		for _, suffix := range suffixes {
			want = append(want, match.Fact(h, "config")+suffix)
		}
		for _, e := range h.Named(pages...).Events() {
			found = append(found, column(match.Read(e).Answer, "dataId")...)
		}
		slices.Sort(found)
		expected := fmt.Sprintf("%s in %s, found %s", match.List(want), match.List(pages), match.List(found))
		return match.HaveResponse(pages[0]).Satisfying(expected, func(a match.Answer) bool {
			total, counted := a.Count()
			return counted && total == len(want) && slices.Equal(found, want)
		})
	}
	return scenario{
		ID:          "config.search",
		Description: "Configurations are searched by name, pattern and tag, and in pages. One is read in detail and deleted by its id.",
		Run: func(s *client.Session) {
			c := s.SetUp().Configs(name, v)
			stem := s.NewConfig("config")
			with := func(suffix string) api.Config {
				return api.Config{Namespace: stem.Namespace, Group: stem.Group, DataID: stem.DataID + suffix}
			}
			c.Publish("publish", api.Config{Group: stem.Group, DataID: stem.DataID + "-elsewhere"}, first)
			c.Publish("publish", with("-b"), first)
			c.PublishWith("publish", with("-a"), api.Publication{Content: first, Type: "yaml", Description: "说明", Tags: "x,y", App: "shop"})
			c.Put("last", with("-c"), first)
			s.Send("exact", v.SearchConfigs(with("-b"), ""))
			s.Send("pattern", v.SearchConfigs(with("*"), ""))
			s.Send("tag", v.SearchConfigs(with("-a"), "x"))
			s.Send("other-tag", v.SearchConfigs(with("-a"), "z"))
			for _, page := range []string{"1", "2"} {
				s.Send("page-"+page, v.SearchConfigs(with("*"), "").With("pageNo", page).With("pageSize", "2"))
			}
			id := s.Send("details", v.GetConfigDetails(with("-a"))).ConfigID()
			if id != "" {
				c.RemoveFromCacheAtEnd(with("-a"), with("-c"))
				s.Send("delete-elsewhere", v.DeleteConfigByID(client.ConfigNamespace+"-other", s.Send("id", v.GetConfigDetails(with("-c"))).ConfigID()))
				s.Send("delete", v.DeleteConfigByID(stem.Namespace, id))
				s.LeavesHistory()
				s.LeavesHistory()
			}
			c.Await("deleted", with("-a"), none)
			c.Send("kept", v.GetConfig(with("-b")))
			c.Send("kept-elsewhere", v.GetConfig(with("-c")))
		},
		Checks: []suites.Check{
			check("search", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(finds(h, []string{"exact"}, "-b"))
				g.Expect(h).To(finds(h, []string{"pattern"}, suffixes...))
			}),
			check("search-pages", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(finds(h, []string{"page-1", "page-2"}, suffixes...))
			}),
			check("search-tags", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(finds(h, []string{"tag"}, "-a"))
				g.Expect(h).To(finds(h, []string{"other-tag"}))
			}),
			expect("details", match.HaveResponse("details").WithContent("content", first).WithContent("type", "yaml").
				WithContent("desc", "说明").WithContent("appName", "shop").
				Satisfying("the tags x and y", hasTags)),
			expect("id-is-text", match.HaveResponse("details").Satisfying("an id in quotes", func(a match.Answer) bool {
				id, isText := a.Content()["id"].(string)
				return isText && id != "" && strings.Trim(id, "0123456789") == ""
			})),
			expect("removed-by-id", match.HaveResponse("details"), serves("deleted", none), serves("kept", first)),
			expect("id-within-namespace", match.HaveResponse("details"), serves("deleted", none), serves("kept-elsewhere", first)),
		},
	}
}

// transfer works in a new namespace, so that no archive can have the data of others.
func transfer(v *api.Version) scenario {
	return scenario{
		ID:          "config.transfer",
		Description: "A configuration is exported, cloned, removed, and imported with different policies.",
		Run: func(s *client.Session) {
			c := s.SetUp().Configs(name, v)
			config := s.NewConfig("config")
			clone := s.NewConfig("copy")
			config.Namespace = s.NewNamespace("transfer")
			clone.Namespace = config.Namespace
			s.PrepareNamespace("create", config.Namespace)
			c.PublishWith("publish", config, api.Publication{Content: difficultText, Type: "yaml", Description: "kept", Tags: "x,y"})
			c.Await("published", config, difficultText)
			s.DeleteConfigAtEnd(clone)
			s.Send("clone", v.CloneConfig(cmp.Or(s.Send("details", v.GetConfigDetails(config)).ConfigID(), "0"), clone))
			c.Await("cloned", clone, difficultText)
			s.Send("cloned-details", v.GetConfigDetails(clone))
			export := s.Send("export", v.ExportConfigs(config.Namespace).With("dataId", config.DataID))
			s.Require(!export.IsMissing(), "a response to the export is needed: %s", export.Err)
			archive := export.Body
			c.Remove("remove", config)
			c.Await("removed", config, none)
			s.Send("import", v.ImportConfigs(config.Namespace, archive, "ABORT"))
			c.Await("imported", config, difficultText)
			s.Send("imported-details", v.GetConfigDetails(config))
			c.Put("replace", config, second)
			s.Send("skip", v.ImportConfigs(config.Namespace, archive, "SKIP"))
			s.Send("abort", v.ImportConfigs(config.Namespace, archive, "ABORT"))
			c.ReadLater("kept", config)
			s.Send("overwrite", v.ImportConfigs(config.Namespace, archive, "OVERWRITE"))
			c.Await("overwritten", config, difficultText)
		},
		Checks: []suites.Check{
			expect("cloned", match.Acknowledge("clone"), serves("cloned", difficultText)),
			expect("imported", match.Acknowledge("import"), serves("removed", none), serves("imported", difficultText)),
			expect("transfer-keeps-details",
				match.HaveResponse("cloned-details").WithContent("type", "yaml").WithContent("desc", "kept"),
				match.HaveResponse("imported-details").WithContent("type", "yaml").WithContent("desc", "kept")),
			expect("export-keeps-tags", match.HaveResponse("imported-details").Satisfying("the tags x and y", hasTags)),
			expect("import-policy", match.Acknowledge("overwrite"), serves("kept", second), serves("overwritten", difficultText)),
			expect("import-conflict-reported",
				match.HaveResponse("skip").WithContent("succCount", 0), match.HaveResponse("abort").WithContent("succCount", 0)),
		},
	}
}

func limits(v *api.Version) scenario {
	return scenario{
		ID:          "config.limits",
		Description: "The capacity of a namespace is read, and the embedded database is queried for a constant.",
		Run: func(s *client.Session) {
			s.Send("capacity", v.GetCapacity(client.ConfigNamespace))
			s.Send("no-capacity", v.GetCapacity(""))
			s.Send("database", v.QueryDatabase("select 4711 as answer from sysibm.sysdummy1"))
		},
		Checks: []suites.Check{
			expect("capacity", match.HaveResponse("capacity").Satisfying("a quota and a maxSize", func(a match.Answer) bool {
				quota, _ := a.Content()["quota"].(float64)
				size, _ := a.Content()["maxSize"].(float64)
				return quota > 0 && size > 0
			}), match.NotAcknowledge("no-capacity")),
			expect("database-closed", match.NotAcknowledge("database")),
		},
	}
}
