package served

import (
	"cmp"
	"maps"
	"mime"
	"net"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/generic"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// examineConfig compares an answer with a stored configuration or beta. other is its counterpart, or nil.
func examineConfig(c seed.Config, other *seed.Config, v *api.Version, a api.Answer, header map[string]string) []seed.Mismatch {
	served := v.ServedConfig(a, header)
	got := snapshot.Hash(served.Content)
	var m seed.Mismatch
	switch {
	case served.IsAbsent:
		m.Symptom = snapshot.GetsNothing
	case served.Content == "" || a.Err != "":
		m.Symptom = snapshot.GetsError
		m.Example = client.AnswerError{Answer: a}.Error()
	case c.Decrypted: // some APIs give the plain text, and others the cipher text, which administrators cannot read
		return nil
	case got != snapshot.ContentHash(c) && other != nil && got == snapshot.ContentHash(*other):
		m.Symptom = snapshot.GetsBeta
		if c.Beta != "" {
			m.Symptom = snapshot.GetsRelease
		}
	case got != snapshot.ContentHash(c):
		m.Symptom = snapshot.GetsContent
		m.ContentHash = got
	case served.MD5 != "" && served.MD5 != api.MD5(served.Content): // listeners would be notified again and again
		m.Symptom = snapshot.GetsChecksum
	case v == api.V1 && namesOtherCharset(header["Content-Type"]) && utf8.RuneCountInString(served.Content) < len(served.Content):
		m.Symptom = snapshot.GetsCharset
	case v == api.GRPC && servedDataKey(a) != snapshot.DataKeyOf(c): // only gRPC gives it in every release that stores one
		m.Symptom = snapshot.GetsDataKey
	case c.Beta == "" && served.Type != "" && !strings.EqualFold(served.Type, cmp.Or(generic.Deref(c.Type, ""), "text")): // it chooses the parser
		m.Symptom = snapshot.GetsType
	default:
		return nil
	}
	return []seed.Mismatch{m}
}

// namesOtherCharset matters for a content beyond ASCII, because the Java client decodes it as the header says.
func namesOtherCharset(contentType string) bool {
	_, parameters, _ := mime.ParseMediaType(contentType)
	return !slices.Contains([]string{"", "utf-8", "utf8"}, strings.ToLower(parameters["charset"]))
}

func servedDataKey(a api.Answer) string {
	var response struct{ EncryptedDataKey string }
	_ = client.Unmarshal([]byte(a.Body), &response) // its content has been read
	return snapshot.DataKeyOf(seed.Config{EncryptedDataKey: response.EncryptedDataKey})
}

// listedInstance is an instance in a list for clients.
type listedInstance struct {
	IP, ClusterName    string
	Port               int
	Weight             float64
	Healthy, Ephemeral bool
	Enabled            *bool
	Metadata           map[string]*string
}

// listedInstances reads a list of v1, v3 or gRPC. A service that the server does not know has no instances.
func listedInstances(a api.Answer) (instances []listedInstance, isList bool) {
	var list struct {
		Hosts, Data []listedInstance
		ServiceInfo struct{ Hosts []listedInstance }
	}
	if client.Unmarshal([]byte(a.Body), &list) == nil {
		for _, found := range [][]listedInstance{list.Hosts, list.Data, list.ServiceInfo.Hosts} {
			if found != nil {
				return found, true
			}
		}
	}
	return nil, a.IsNotFound()
}

// usableIn returns what a client takes from a list of instances, in one spelling.
func usableIn(a api.Answer) (all []string) {
	listed, _ := listedInstances(a)
	for _, i := range listed {
		if generic.Deref(i.Enabled, true) {
			all = append(all, client.ToJSON([]any{i.IP, i.Port, i.ClusterName, float32(i.Weight), i.Healthy, i.Metadata}))
		}
	}
	return generic.SortedSet(all)
}

// endpoint identifies an instance in a service.
type endpoint struct {
	ip, cluster string
	port        int
}

// examineService compares a list for clients with the stored instances.
func examineService(s seed.Service, v *api.Version, a api.Answer) (found []seed.Mismatch) {
	listed, isList := listedInstances(a)
	if !isList {
		return []seed.Mismatch{{Symptom: snapshot.GetsError, Example: client.AnswerError{Answer: a}.Error()}}
	}
	add := func(symptom string, at endpoint) {
		found = append(found, seed.Mismatch{Symptom: symptom, Example: net.JoinHostPort(at.ip, strconv.Itoa(at.port))})
	}
	// A client that has moved to another node can be listed twice.
	served := map[endpoint][]listedInstance{}
	for _, i := range listed {
		if generic.Deref(i.Enabled, true) { // clients drop the others themselves
			at := endpoint{ip: i.IP, port: i.Port, cluster: cmp.Or(i.ClusterName, api.DefaultCluster)}
			served[at] = append(served[at], i)
		}
	}
	for _, i := range s.Instances {
		if !generic.Deref(i.Enabled, true) {
			continue
		}
		at := endpoint{ip: i.IP, port: i.Port, cluster: cmp.Or(i.Cluster, api.DefaultCluster)}
		if symptom := symptomOf(s, i, served[at]); symptom != "" && (symptom != snapshot.LacksInstance || mustList(s, v, i)) {
			add(symptom, at)
		}
		delete(served, at)
	}
	for at, rows := range served {
		// Of a service with both kinds of instances, a snapshot has only the persistent ones.
		if s.Ephemeral || !rows[0].Ephemeral {
			add(snapshot.GetsInstance, at)
		}
	}
	return found
}

// mustList is false if a server may leave an enabled instance out: a selector chooses by the address of the client, clients do not
// use an unhealthy instance, and v3 lists only the default cluster.
func mustList(s seed.Service, v *api.Version, i seed.Instance) bool {
	return s.Selector == nil && generic.Deref(i.Healthy, true) && (v != api.V3 || i.Cluster == "")
}

// mayBeProtected reports whether the share of healthy instances can be at or below the protect threshold, so that the server lists i
// as healthy. Releases count disabled instances and other clusters differently, so it assumes the lowest possible share.
func mayBeProtected(s seed.Service, i seed.Instance) bool {
	usable := 0
	for _, other := range s.Instances {
		if other.Cluster == i.Cluster && generic.Deref(other.Enabled, true) && generic.Deref(other.Healthy, true) {
			usable++
		}
	}
	return s.Selector != nil || float32(usable)/float32(len(s.Instances)+len(s.EphemeralBeside)) <= s.ProtectThreshold
}

func symptomOf(s seed.Service, stored seed.Instance, rows []listedInstance) string {
	isHealthy := func(i listedInstance) bool { return i.Healthy }
	isAlike := func(i listedInstance) bool {
		maps.DeleteFunc(i.Metadata, func(_ string, value *string) bool { return value == nil })
		hasMetadata := maps.EqualFunc(i.Metadata, stored.Metadata, func(listed *string, value string) bool { return *listed == value })
		return hasMetadata && float32(i.Weight) == float32(generic.Deref(stored.Weight, 1))
	}
	switch {
	case len(rows) == 0:
		return snapshot.LacksInstance
	case !slices.ContainsFunc(rows, isAlike):
		return snapshot.GetsAttributes
	case generic.Deref(stored.Healthy, true) && !slices.ContainsFunc(rows, isHealthy):
		return snapshot.GetsAsUnhealthy
	case !generic.Deref(stored.Healthy, true) && len(rows) == 1 && rows[0].Healthy && !mayBeProtected(s, stored):
		return snapshot.GetsAsHealthy
	}
	return ""
}
