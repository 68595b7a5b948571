//go:build unix && !linux

package process

import "errors"

func (n *node) limitFiles() (undo func() error, err error) { return nil, errors.ErrUnsupported }
