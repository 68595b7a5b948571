package refserver_test

import (
	"bytes"
	"io"
	"mime/multipart"
	"net/http"
	"net/url"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/naming"
)

// encodings has each way in which the server accepts the parameters of a request. Each returns the query, the media type and the body.
var encodings = map[string]func(url.Values) (string, string, string){
	"query": func(p url.Values) (string, string, string) { return p.Encode(), "", "" },
	"form": func(p url.Values) (string, string, string) {
		return "", "application/x-www-form-urlencoded; charset=UTF-8", p.Encode()
	},
	"multipart": func(p url.Values) (string, string, string) {
		var body bytes.Buffer
		parts := multipart.NewWriter(&body)
		for name := range p {
			parts.WriteField(name, p.Get(name))
		}
		parts.Close()
		return "", parts.FormDataContentType(), body.String()
	},
}

// encodingServer is a server with its record.
type encodingServer struct {
	*refserver.Server
	record   *refserver.Record
	encoding string
}

func startEncoding(t *testing.T, line behaviour.Line, encoding string) encodingServer {
	t.Helper()
	b, _ := behaviour.ForLine(line)
	b.V3.NamingIgnoresPostForms = false
	b.API.OpensAdmin = !b.API.RemovesDeprecated

	record := new(refserver.Record)
	return encodingServer{refserver.RunT(t, refserver.WithBehaviour(b), refserver.WithRecord(record)), record, encoding}
}

// send returns the actions in the response to a request. They must be those that the server reads from the recorded events.
func (s encodingServer) send(t *testing.T, route, params string) []refserver.Action {
	t.Helper()
	g := NewWithT(t)
	method, path, _ := strings.Cut(route, " ")
	values, err := url.ParseQuery(params)
	g.Expect(err).To(Succeed())

	encode := encodings[s.encoding]
	if method == http.MethodGet {
		encode = encodings["query"]
	}
	query, mediaType, body := encode(values)
	request, _ := http.NewRequestWithContext(t.Context(), method, s.URL()+path+"?"+query, strings.NewReader(body))
	request.Header.Set("Content-Type", mediaType)

	before := s.record.Len()
	answer, err := http.DefaultClient.Do(request)
	g.Expect(err).To(Succeed())
	io.Copy(io.Discard, answer.Body)
	answer.Body.Close()

	response, err := s.record.Wait(t.Context(), before, func(e refserver.Event) bool { return e.Kind == refserver.EventResponse })
	g.Expect(err).To(Succeed())
	arrival := s.record.Events()[response.ReplyTo-1]
	g.Expect(s.Actions(arrival, nil)).To(Equal(arrival.Actions))
	g.Expect(arrival.Params()).To(Equal(values))
	return response.Actions
}

func does(verb refserver.Verb, name string, effect refserver.Effect) OmegaMatcher {
	return ConsistOf(And(
		HaveField("Verb", verb), HaveField("Namespace", "dev"), HaveField("Group", "shop"), HaveField("Name", name), HaveField("Effect", effect),
	))
}

func TestActionsAgreeWithTheStateInEachEncoding(t *testing.T) {
	const names = "namespaceId=dev&groupName=shop&serviceName=orders&ip=192.0.2.1&port=80&clusterName=east"
	const details = names + `&weight=2.5&metadata={"zone":"东 1"}`
	instance := refserver.Host{
		IP: "192.0.2.1", Port: 80, Cluster: "east", Weight: 2.5, Healthy: true, Enabled: true, Ephemeral: true, Metadata: map[string]string{"zone": "东 1"},
	}

	for encoding := range encodings {
		for _, api := range []struct{ instance, beat, config, read, key string }{
			{"/v1/ns/instance", "PUT /v1/ns/instance/beat", "/v1/cs/configs", "/v1/cs/configs", "tenant=dev&group=shop"},
			{"/v2/ns/instance", "", "/v2/cs/config", "/v2/cs/config", "namespaceId=dev&group=shop"},
			{"/v3/client/ns/instance", "POST /v3/client/ns/instance", "/v3/admin/cs/config", "/v3/client/cs/config", "namespaceId=dev&groupName=shop"},
		} {
			t.Run(encoding+api.instance, func(t *testing.T) {
				g := NewWithT(t)
				s := startEncoding(t, "3.0", encoding)
				stored := func() []naming.Instance {
					return s.Instances(naming.ServiceKey{Namespace: "dev", Group: "shop", Name: "orders"})
				}

				if api.beat != "" {
					g.Expect(s.send(t, api.beat, names+"&heartBeat=true")).To(does(refserver.VerbBeat, "orders", refserver.EffectIgnored))
				}
				g.Expect(s.send(t, "POST "+api.instance, names+"&weight=heavy")).To(ConsistOf(HaveField("Reason", ContainSubstring("heavy"))))
				registration := s.send(t, "POST "+api.instance, details)
				g.Expect(registration).To(does(refserver.VerbRegister, "orders", refserver.EffectDone))
				g.Expect(*registration[0].Instance).To(Equal(instance))
				g.Expect(stored()).To(ConsistOf(And(HaveField("Weight", 2.5), HaveField("Metadata", instance.Metadata))))
				g.Expect(s.send(t, "GET "+api.instance+"/list", "namespaceId=dev&groupName=shop&serviceName=orders")).
					To(does(refserver.VerbList, "orders", refserver.EffectDone))

				g.Expect(s.send(t, "DELETE "+api.instance, names+"&ephemeral=false")).To(does(refserver.VerbDeregister, "orders", refserver.EffectIgnored))
				g.Expect(stored()).To(HaveLen(1))
				g.Expect(s.send(t, "DELETE "+api.instance, names)).To(does(refserver.VerbDeregister, "orders", refserver.EffectDone))
				g.Expect(stored()).To(BeEmpty())

				key := api.key + "&dataId=app.yaml"
				g.Expect(s.send(t, "GET "+api.read, key)).To(does(refserver.VerbGet, "app.yaml", refserver.EffectNotFound))
				g.Expect(s.send(t, "POST "+api.config, key+"&content=a")).To(does(refserver.VerbPublish, "app.yaml", refserver.EffectDone))
				g.Expect(s.Configs()).To(ConsistOf(And(HaveField("Namespace", "dev"), HaveField("Group", "shop"))))
				g.Expect(s.send(t, "DELETE "+api.config, key)).To(does(refserver.VerbRemove, "app.yaml", refserver.EffectDone))
				g.Expect(s.Configs()).To(BeEmpty())
			})
		}
	}
}

func TestActionsOfPollsAndOfMissingRoutes(t *testing.T) {
	const poll = "app.yaml\x02shop\x02\x02dev\x01"
	for encoding := range encodings {
		for _, text := range []string{poll, url.QueryEscape(poll)} {
			params := "Listening-Configs=" + url.QueryEscape(text)
			g := NewWithT(t)
			g.Expect(startEncoding(t, "2.5", encoding).send(t, "POST /v1/cs/configs/listener", params)).
				To(does(refserver.VerbListen, "app.yaml", refserver.EffectDone))
			g.Expect(startEncoding(t, "3.2", encoding).send(t, "POST /v1/cs/configs/listener", params)).
				To(And(does(refserver.VerbListen, "app.yaml", refserver.EffectUnserved), ConsistOf(HaveField("Reason", HavePrefix("this line has no API v1")))))
		}
	}
}
