package operation

import (
	"context"
	"slices"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/harm"
)

// publishGray is the only operation that publishes gray releases.
const publishGray = "publish-gray/http"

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
	return harm.Examine(ctx, fixtures.HTTPOptionsOf(s.target.All())).RiskOf(writes...)
}
