// Package inspect finds the processes of a server that nacos-tck has started, and runs jcmd on the JVMs among them. It needs Linux.
package inspect

import (
	"github.com/prometheus/procfs"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/process"
)

// Processes returns the ids of the processes that a source has started. A running server, a container and a server within this process
// have no such ids.
func Processes(source fixtures.Source) (ids []int) {
	switch started := source.(type) {
	case interface{ PID() int }:
		all, _ := procfs.AllProcs() // other systems have no /proc
		for _, p := range all {
			if stat, err := p.Stat(); err == nil && stat.PGRP == started.PID() {
				ids = append(ids, p.PID)
			}
		}
	case interface{ Supervisors() []int }:
		for _, supervisor := range started.Supervisors() {
			for _, p := range process.Descendants(supervisor) {
				ids = append(ids, p.PID)
			}
		}
	}
	return ids
}
