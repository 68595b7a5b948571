package kubectl

import (
	"fmt"
	"math"
	"strconv"
	"strings"
)

// Quantity is an amount of processors, bytes or objects.
type Quantity float64

// Quantities has amounts by the name of a resource, such as "cpu" or "limits.memory".
type Quantities map[string]Quantity

var suffixes = map[string]float64{
	"n": 1e-9, "u": 1e-6, "m": 1e-3, "": 1, "k": 1e3, "M": 1e6, "G": 1e9, "T": 1e12, "P": 1e15, "E": 1e18,
	"Ki": 1 << 10, "Mi": 1 << 20, "Gi": 1 << 30, "Ti": 1 << 40, "Pi": 1 << 50, "Ei": 1 << 60,
}

// UnmarshalText reads a quantity as the API server writes it.
func (q *Quantity) UnmarshalText(text []byte) error {
	digits := strings.TrimRight(string(text), "numkKMGTPEi")
	factor, isKnown := suffixes[string(text[len(digits):])]
	number, err := strconv.ParseFloat(digits, 64)
	if err != nil || !isKnown {
		return fmt.Errorf("expected a quantity such as 250m or 1Gi, found %q", text)
	}

	*q = Quantity(number * factor)
	return nil
}

// String rounds to thousandths, the precision of Kubernetes.
func (q Quantity) String() string {
	thousandths := math.Round(float64(q) * 1000)
	switch {
	case thousandths > 0 && math.Mod(thousandths, 1000<<20) == 0:
		return fmt.Sprintf("%.0fMi", thousandths/(1000<<20))
	case math.Mod(thousandths, 1000) == 0:
		return fmt.Sprintf("%.0f", thousandths/1000)
	}
	return fmt.Sprintf("%.0fm", thousandths)
}

// ResourceQuota is an object of v1.
type ResourceQuota struct {
	Spec struct {
		Scopes        []string
		ScopeSelector Object
	}
	Status struct{ Hard, Used Quantities }
}

// LimitRange is an object of v1.
type LimitRange struct {
	Spec struct{ Limits []Range }
}

// Range is one rule of a LimitRange, for containers, pods or claims.
type Range struct{ Min, Max, Default, MaxLimitRequestRatio Quantities }
