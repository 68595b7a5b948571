//go:build !linux

package meter

import "time"

func exactTime(int) time.Duration { return 0 }
