//go:build !linux

package processes

import "errors"

func (n *node) limitFiles() (undo func() error, err error) { return nil, errors.ErrUnsupported }
