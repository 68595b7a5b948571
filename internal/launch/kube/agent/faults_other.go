//go:build !linux

package agent

import (
	"context"
	"errors"
)

var errNeedsLinux = errors.New("the fault needs Linux")

func filter(context.Context, Filter, func()) (uint64, error) { return 0, errNeedsLinux }

func signal(context.Context, Signal, func()) (bool, error) { return false, errNeedsLinux }
