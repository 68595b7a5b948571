package kube

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/launch/kube/kubectl"
)

type quantity = kubectl.Quantity

var unlimited = quantity(math.Inf(1))

// limits are the quotas and limit ranges that apply to the pods of a run.
type limits struct {
	quotas []kubectl.ResourceQuota
	ranges []kubectl.Range
	// isUnread is true if the user may not list them. A dry run still shows whether one pod fits.
	isUnread bool
}

func readLimits(ctx context.Context, client *kubectl.Client) limits {
	quotas, errQuotas := kubectl.List[kubectl.ResourceQuota](ctx, client, "resourcequotas")
	ranges, errRanges := kubectl.List[kubectl.LimitRange](ctx, client, "limitranges")
	l := limits{isUnread: errQuotas != nil || errRanges != nil}

	isOfOtherPods := func(scope string) bool { return scope != "NotTerminating" && scope != "NotBestEffort" }
	for _, quota := range quotas {
		if quota.Spec.ScopeSelector == nil && !slices.ContainsFunc(quota.Spec.Scopes, isOfOtherPods) {
			l.quotas = append(l.quotas, quota)
		}
	}

	for _, object := range ranges {
		l.ranges = append(l.ranges, object.Spec.Limits...)
	}
	return l
}

// remedy ends the error about a pod that was refused.
func (l limits) remedy() string {
	const change = "change the pod with --kube-overrides"
	if l.isUnread {
		return change + "; with the rights to list resourcequotas and limitranges, nacos-tck fits its resources by itself"
	}
	return change
}

// need describes one resource of a pod: the least amount that works, the usual request, and the limit if the namespace demands one.
type need struct {
	resource              string
	least, request, limit quantity
	// unit is the smallest amount by which a share of a quota varies.
	unit quantity
}

// fit returns the resources for each of count pods.
func (l limits) fit(cpu quantity, count int) kubectl.Object {
	const mebibyte = 1 << 20
	requests := map[string]string{}
	ceilings := map[string]string{}
	for _, n := range []need{
		{resource: "cpu", least: 0.01, request: cpu, limit: max(8*cpu, 0.25), unit: 0.001},
		{resource: "memory", least: 128 * mebibyte, request: 128 * mebibyte, limit: 1024 * mebibyte, unit: mebibyte},
	} {
		request, limit := l.fitOne(n, count)
		requests[n.resource] = request.String()
		if limit != unlimited {
			ceilings[n.resource] = limit.String()
		}
	}
	return kubectl.Object{"requests": requests, "limits": ceilings}
}

// fitOne sets a limit only if the namespace demands or adds one, because throttling shows as latency.
func (l limits) fitOne(n need, count int) (request, limit quantity) {
	// The pods leave half of a free quota to the other workloads, if they can.
	share := func(names ...string) quantity {
		each := l.free(names...) / 2 / quantity(count)
		return quantity(math.Floor(float64(each/n.unit))) * n.unit
	}
	mostRequest := share(n.resource, "requests."+n.resource)
	mostLimit := share("limits." + n.resource)

	ratio := unlimited
	hasDefault := false
	for _, r := range l.ranges {
		n.least = max(n.least, r.Min[n.resource])
		n.limit = max(n.limit, r.Default[n.resource])
		hasDefault = hasDefault || r.Default[n.resource] > 0
		mostLimit = min(mostLimit, cmp.Or(r.Max[n.resource], unlimited))
		ratio = min(ratio, cmp.Or(r.MaxLimitRequestRatio[n.resource], unlimited))
	}

	mostRequest = max(mostRequest, n.least)
	request = max(min(n.request, mostRequest), n.least)
	if mostLimit == unlimited && ratio == unlimited && !hasDefault {
		return request, unlimited
	}

	// With a whole ratio, no rounding takes the limit above it.
	ratio = quantity(math.Floor(float64(ratio)))
	limit = max(min(n.limit, mostLimit, mostRequest*ratio), n.least)
	forRatio := quantity(math.Ceil(float64(limit/ratio/n.unit))) * n.unit
	return min(max(request, forRatio), limit, mostRequest), limit
}

// free returns what the tightest quota has left of a resource with one of these names.
func (l limits) free(names ...string) quantity {
	left := unlimited
	for _, quota := range l.quotas {
		for name, hard := range quota.Status.Hard {
			if slices.Contains(names, name) {
				left = min(left, hard-quota.Status.Used[name])
			}
		}
	}
	return left
}

// checkRoom returns an error unless the quotas have room for a Job with count such pods. A dry run tries only one pod.
func (l limits) checkRoom(pod kubectl.Pod, count int) error {
	pods := quantity(count)
	needed := kubectl.Quantities{"pods": pods, "count/pods": pods, "count/jobs.batch": 1}
	for _, c := range pod.Spec.LastingContainers() {
		for resource, amount := range c.Resources.Requests {
			needed[resource] += pods * amount
			needed["requests."+resource] += pods * amount
		}
		for resource, amount := range c.Resources.Limits {
			needed["limits."+resource] += pods * amount
		}
	}

	const roundingError = 1e-6
	for _, name := range slices.Sorted(maps.Keys(needed)) {
		free := max(l.free(name), 0)
		if needed[name] > free+roundingError {
			return fmt.Errorf("expected room for %s=%s in the ResourceQuota of the namespace, found %s: "+
				"raise the quota, use fewer --pods, or make them smaller with --kube-overrides", name, needed[name], free)
		}
	}
	return nil
}
