package doctor

import (
	"os"
	"path/filepath"

	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// failoverFile looks for a file on this machine that the Java client reads in place of a configuration. The folder of the file is named
// after the client, so it may be that of another application. Source: LocalConfigInfoProcessor.getFailoverFile.
func (x *examination) failoverFile(c api.Config) {
	home, err := os.UserHomeDir()
	if err != nil {
		return
	}
	namespace := "config-data"
	if c.Namespace != "" {
		namespace = filepath.Join("config-data-tenant", c.Namespace)
	}
	// A pattern that is not valid matches nothing.
	files, _ := filepath.Glob(filepath.Join(home, "nacos", "config", "*_nacos", "data", namespace, c.Group, c.DataID))
	if len(files) > 0 {
		x.addUncertain("config-failover", "The Java client reads a failover file of this machine, if it has one, and not the server.",
			model.ConfigName(c).String()+" is in "+lists.Enumerate(files)+".", "Remove the file, unless it is meant to replace the configuration.")
	}
}
