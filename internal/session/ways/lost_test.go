package ways

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/wire/api"
)

func TestWhichWaysAreLost(t *testing.T) {
	publish := api.Way{Task: api.Publish, Name: "v2"}
	read := api.Way{Task: api.ReadConfig, Name: "v2"}
	refused := api.Way{Task: api.Publish, Name: "v2", Problem: "refused"}
	both := []api.Way{publish, read}

	for name, c := range map[string]struct {
		old, found []api.Way
		isTried    bool
		lost       []api.Task
	}{
		"nothing has changed":          {both, both, true, nil},
		"the write is refused":         {both, []api.Way{refused}, true, []api.Task{api.Publish}},
		"the API is gone":              {both, nil, true, []api.Task{api.Publish}},
		"the read shows nothing":       {both, []api.Way{publish}, true, []api.Task{api.ReadConfig}},
		"the run may not publish":      {both, nil, false, nil},
		"the old build lacked the way": {[]api.Way{refused}, nil, true, nil},
	} {
		var tasks []api.Task
		for _, way := range (Options{Configs: c.isTried}).Lost(api.Ways{Tried: c.old}, api.Ways{Tried: c.found}) {
			tasks = append(tasks, way.Task)
		}
		NewWithT(t).Expect(tasks).To(Equal(c.lost), name)
	}
}
