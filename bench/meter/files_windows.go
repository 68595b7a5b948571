package meter

import "math"

// FileLimit returns how many files this process may open. Windows has no limit that matters.
func FileLimit() int { return math.MaxInt32 }
