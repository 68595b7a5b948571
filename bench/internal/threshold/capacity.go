package threshold

import (
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/bench/result"
)

var capacitySyntax = regexp.MustCompile(`^capacity>(=?)(\d{1,9}(?:\.\d+)?)(x?)$`)

// neededApplications returns the smallest fleet that meets a threshold such as capacity>=5000, or capacity>=2x for twice the deployment.
func neededApplications(text string, shape result.Shape) (int, error) {
	match := capacitySyntax.FindStringSubmatch(strings.Join(strings.Fields(text), ""))
	if match == nil {
		return 0, fmt.Errorf("expected a threshold such as capacity>=5000, or capacity>=2x for twice your deployment, found %q", text)
	}

	limit, _ := strconv.ParseFloat(match[2], 64) // the pattern allows only numbers
	if isFactor := match[3] != ""; isFactor {
		if shape.Deployment == 0 {
			return 0, fmt.Errorf("expected a deployment for the threshold %q: name a snapshot that shows its clients with --like", text)
		}
		limit = math.Round(limit * float64(shape.Deployment))
	}

	if orEqual := match[1] != ""; orEqual {
		return int(math.Ceil(limit)), nil
	}
	return int(limit) + 1, nil
}

// CheckCapacity returns an error unless all texts are thresholds for the capacity with a shape.
func CheckCapacity(texts []string, shape result.Shape) error {
	for _, text := range texts {
		if _, err := neededApplications(text, shape); err != nil {
			return err
		}
	}
	return nil
}

// JudgeCapacity is Judge for the result of a search for the capacity. The texts must have passed CheckCapacity.
func JudgeCapacity(texts []string, run *result.Run) (all []result.Threshold) {
	c := run.Capacity
	for _, text := range texts {
		needed, _ := neededApplications(text, c.Shape)
		t := result.Threshold{Rule: text, Operation: "the fleet", Value: float64(c.Applications), Unit: "applications"}

		switch {
		case c.Applications >= needed:
			t.Met = true
		case c.BrokenAt == 0:
			t.Doubt = "the server may hold more"
		case c.BrokenAt > needed:
			t.Doubt = fmt.Sprintf("the capacity lies in a range around it: to test that size, add --from %d --up-to %[1]d", needed)
		}
		all = append(all, t)
	}
	return all
}
