package upgrade

import (
	"context"
	"encoding/json"
	"net/http"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/members"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Mode is how far a node of Nacos 2.0 or 2.1 is from 1.x. Such a node has the data models of both.
type Mode struct {
	// Upgraded is false in 1.x mode, in which the node serves the old model and refuses naming over gRPC.
	Upgraded bool `json:"upgraded"`
	// DoubleWrite keeps both models up to date. Closing it ends the way back to 1.x.
	DoubleWrite bool `json:"doubleWrite"`
	// OnlyV1 and OnlyV2 are the services that only one model has, as namespace##group@@name. They keep a node from switching.
	OnlyV1 []string `json:"onlyV1,omitempty"`
	OnlyV2 []string `json:"onlyV2,omitempty"`
	// InstancesV1 and InstancesV2 count the instances in each model.
	InstancesV1 int `json:"instancesV1"`
	InstancesV2 int `json:"instancesV2"`
}

// ModeOf returns the mode of a node, nil if it does not say. Only the releases from 2.0.2 to 2.1.2 do.
func ModeOf(ctx context.Context, node wire.HTTPOptions) *Mode {
	return modeIn(members.Ask(ctx, node, api.GetUpgradeMetrics()))
}

func modeIn(a api.Answer) *Mode {
	var metrics struct {
		Upgraded                         *bool
		IsDoubleWriteEnabled             bool
		InstanceCountV1, InstanceCountV2 int
		OnlyV1                           string `json:"service.V1.not.in.V2"`
		OnlyV2                           string `json:"service.V2.not.in.V1"`
	}
	if a.Status != http.StatusOK || json.Unmarshal([]byte(a.Body), &metrics) != nil || metrics.Upgraded == nil {
		return nil
	}
	lines := func(text string) []string { return strings.FieldsFunc(text, func(r rune) bool { return r == '\n' }) }
	return &Mode{
		Upgraded: *metrics.Upgraded, DoubleWrite: metrics.IsDoubleWriteEnabled,
		OnlyV1: lines(metrics.OnlyV1), OnlyV2: lines(metrics.OnlyV2),
		InstancesV1: metrics.InstanceCountV1, InstancesV2: metrics.InstanceCountV2,
	}
}
