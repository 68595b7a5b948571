package namingapi

import (
	"cmp"
	"net/http"

	"github.com/nacos-tck/nacos-tck/refserver/internal/failure"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
)

// consoleService returns the error of the catalogue for an unknown service.
func consoleService(c call) (any, error) {
	return c.serviceDetail(func(k naming.ServiceKey) error { return catalogMissing("service " + k.Grouped()) })
}

func consoleUpdateService(c call) (any, error) {
	k, m, _, err := c.v2Form()
	if err != nil {
		return nil, err
	}
	if _, ok := c.registry.Service(k); !ok {
		return nil, failure.NewChecked(http.StatusNotFound, naming.CodeServiceNotFound,
			"service Service{namespace='%s', group='%s', name='%s', ephemeral=true, revision=0} is not exist.", k.Namespace, k.Group, k.Name)
	}
	return c.OK(), c.registry.UpdateService(k, m)
}

// consoleInstances returns a page of instances.
func consoleInstances(c call) (any, error) {
	no, size, pageErr := c.PageForm()
	k, cluster, _, formErr := c.v3ListForm()
	if err := cmp.Or(pageErr, formErr); err != nil {
		return nil, err
	}
	if c.B.V3.ConsoleChecksPages {
		if err := web.CheckedPage(no, size); err != nil {
			return nil, err
		}
	}
	hosts, err := c.clusterHosts(k, cluster)
	if err != nil {
		return nil, err
	}
	return web.PageOf(c.B.V3, hostViews(hosts), no, size)
}

// consoleDeregister deregisters a persistent instance.
func consoleDeregister(c call) (any, error) {
	name, in, ephemeral, err := c.instanceForm(false)
	if err != nil {
		return nil, err
	}
	if ephemeral {
		return nil, failure.NewChecked(http.StatusBadRequest, failure.CodeParameterInvalid, "Console only supports deregistering persistent instances")
	}
	return c.OK(), c.registry.Deregister(c.formKey(name), in.IP, in.Port, in.Cluster, false)
}
