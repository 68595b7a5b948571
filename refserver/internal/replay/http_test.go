package replay

import (
	"bytes"
	"compress/gzip"
	"context"
	"crypto/md5"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strings"
	"time"
)

// httpStep sends a request over HTTP.
type httpStep struct {
	StepHead `yaml:",inline"`
	Request  `yaml:",inline"`
	// Set sets variables to values of the answer.
	Set map[string]*program `yaml:"set"`
	// Timed makes Compare compare how long the answer took.
	Timed bool `yaml:"timed"`
}

// Request is what is sent, and what of the answer is kept.
type Request struct {
	// HTTP is the method and the path, which may have a query.
	HTTP string `yaml:"http"`
	// Base is console for requests to the port of the console.
	Base    string `yaml:"base"`
	Query   object `yaml:"query"`
	Headers object `yaml:"headers"`
	// Of these, at most one is the body.
	Form      *object        `yaml:"form"`
	JSON      any            `yaml:"json"`
	Raw       *string        `yaml:"raw"`
	Multipart *multipartBody `yaml:"multipart"`
	// Timeout is in seconds; 0 stands for 35.
	Timeout float64 `yaml:"timeout"`

	// Pick replaces the body of the answer by what the scenario specifies of it.
	Pick *program `yaml:"pick"`
	// Header are names of headers that Compare compares.
	Header []string `yaml:"hdr"`
	// Zip replaces the body by the texts of its entries, Brief by its length and MD5 sum.
	Zip   bool `yaml:"zip"`
	Brief bool `yaml:"brief"`
}

// sentRequest is a request as it is recorded.
type sentRequest struct {
	HTTP      string         `json:"http"`
	Headers   object         `json:"reqHeaders,omitempty"`
	Form      *object        `json:"form,omitempty"`
	JSON      any            `json:"json,omitempty"`
	Raw       string         `json:"raw,omitempty"`
	Multipart *multipartBody `json:"multipart,omitempty"`
}

// response is an answer as it is recorded.
type response struct {
	Status      int               `json:"status,omitempty"`
	ContentType *string           `json:"contentType"`
	Headers     map[string]string `json:"headers,omitempty"`
	Body        any               `json:"body"`
	// Compared are the headers that the step names, null when they are missing.
	Compared map[string]*string `json:"hdr,omitempty"`
	// Error is why there is no answer.
	Error string `json:"error,omitempty"`
	// T is when the request was sent, Took how long the answer took, both in seconds.
	T    float64 `json:"t"`
	Took float64 `json:"took"`
}

type httpRecord struct {
	Step string `json:"step"`
	sentRequest
	Timed    bool     `json:"timed,omitempty"`
	Response response `json:"response"`
}

func (s *httpStep) run(r *runner, id string) error {
	sent, answer, err := r.send(&s.Request)
	if err != nil {
		return err
	}
	r.record(httpRecord{Step: id, sentRequest: sent, Timed: s.Timed, Response: answer})
	for name, value := range s.Set {
		v, err := value.run(decoded(answer.Body), answer.Status, r.uid)
		if err != nil {
			return fmt.Errorf("set %s from the answer %s: %w", name, excerpt(jsonText(answer.Body)), err)
		}
		r.variables.set(name, plain(v))
	}
	return nil
}

// plain is the text of a scalar.
func plain(v any) string {
	if text, ok := v.(string); ok {
		return text
	}
	return jsonText(v)
}

// decoded is the JSON value of a body, or its text when it is none.
func decoded(body any) any {
	text, ok := body.(string)
	if !ok {
		return body
	}
	if v, err := parseJSON([]byte(text)); err == nil {
		return v
	}
	return text
}

// parseJSON reads one JSON value and keeps its numbers as they are.
func parseJSON(b []byte) (v any, err error) {
	decoder := json.NewDecoder(bytes.NewReader(b))
	decoder.UseNumber()
	if err := decoder.Decode(&v); err != nil {
		return nil, err
	}
	if _, err := decoder.Token(); !errors.Is(err, io.EOF) {
		return nil, errors.New("expected one JSON value, found more")
	}
	return v, nil
}

// send sends a request and returns what is recorded of both sides.
func (r *runner) send(q *Request) (sentRequest, response, error) {
	if r.overV3 {
		successor := overV3(*q, r.variables)
		q = &successor
	}
	method, target, ok := strings.Cut(r.variables.text(q.HTTP), " ")
	if !ok {
		return sentRequest{}, response{}, fmt.Errorf("expected a method and a path, found %q", q.HTTP)
	}
	if query := r.variables.object(q.Query); len(query) > 0 {
		separator := "?"
		if strings.Contains(target, "?") {
			separator = "&"
		}
		target += separator + encodeForm(query)
	}
	sent := sentRequest{HTTP: shorten(method + " " + target).(string), Headers: r.variables.object(q.Headers)}
	body, contentType, err := r.body(q, &sent)
	if err != nil {
		return sent, response{}, err
	}
	timeout := q.Timeout
	if timeout == 0 {
		timeout = 35
	}
	ctx, cancel := context.WithTimeout(r.ctx, time.Duration(timeout*float64(time.Second)))
	defer cancel()
	address := r.target.HTTP
	if q.Base == "console" && r.target.Console != "" {
		address = r.target.Console
	}
	req, err := newHTTPRequest(ctx, method, address, target, body)
	if err != nil {
		return sent, response{}, err
	}
	if contentType != "" {
		req.Header["Content-Type"] = []string{contentType}
	}
	for _, h := range sent.Headers {
		req.Header[h.key] = []string{fmt.Sprint(h.value)}
	}
	began := r.clock()
	answer := r.exchange(req, q)
	answer.T, answer.Took = round(began, 3), round(r.clock()-began, 4)
	return sent, answer, context.Cause(r.ctx)
}

// newHTTPRequest makes a request whose path goes over the network as it is written. Headers that Go would add are left out.
func newHTTPRequest(ctx context.Context, method, address, target string, body []byte) (*http.Request, error) {
	req, err := http.NewRequestWithContext(ctx, method, "http://"+address, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	path, query, hasQuery := strings.Cut(target, "?")
	req.URL = &url.URL{Scheme: "http", Host: address, Opaque: path, RawQuery: query, ForceQuery: hasQuery}
	req.Header["User-Agent"] = nil
	req.Header["Accept-Encoding"] = []string{"identity"}
	return req, nil
}

// body returns the body of a request and its type, and notes what is recorded of it.
func (r *runner) body(q *Request, sent *sentRequest) (content []byte, contentType string, err error) {
	switch {
	case q.Form != nil:
		form := r.variables.object(*q.Form)
		short := shorten(form).(object)
		sent.Form = &short
		return []byte(encodeForm(form)), "application/x-www-form-urlencoded", nil
	case q.JSON != nil:
		value := r.variables.in(ordered(q.JSON))
		sent.JSON = shorten(value)
		return []byte(jsonText(value)), "application/json", nil
	case q.Raw != nil:
		text := r.variables.text(*q.Raw)
		sent.Raw = shorten(text).(string)
		return []byte(text), "", nil
	case q.Multipart != nil:
		sent.Multipart = r.variables.multipart(q.Multipart)
		return sent.Multipart.encode()
	}
	return nil, "", nil
}

// encodeForm is url.Values.Encode in the order of the scenario.
func encodeForm(o object) string {
	pairs := make([]string, len(o))
	for i, m := range o {
		pairs[i] = url.QueryEscape(m.key) + "=" + url.QueryEscape(fmt.Sprint(m.value))
	}
	return strings.Join(pairs, "&")
}

// unrecorded are headers of answers that say nothing of the server's decisions.
var unrecorded = map[string]bool{"Date": true, "Content-Length": true, "Keep-Alive": true, "Connection": true, "Transfer-Encoding": true}

// withoutWriteErrors lets the response decide the result of a request. A server can refuse a long body and close the connection
// before the client has sent all of it. Package http would then return the response or the error of the write, whichever comes first.
type withoutWriteErrors struct{ net.Conn }

func (c withoutWriteErrors) Write(data []byte) (int, error) {
	c.Conn.Write(data) // the next read reports a closed connection
	return len(data), nil
}

// exchange sends a request on a connection of its own.
func (r *runner) exchange(req *http.Request, q *Request) response {
	transport := &http.Transport{
		DialContext: func(ctx context.Context, _, address string) (net.Conn, error) {
			conn, err := r.target.Network.Dial(ctx, address)
			if err != nil {
				return nil, err
			}
			return withoutWriteErrors{conn}, nil
		},
		DisableCompression: true,
	}
	defer transport.CloseIdleConnections()
	resp, err := transport.RoundTrip(req)
	if err != nil {
		return response{Error: err.Error()}
	}
	defer resp.Body.Close()
	body, err := readBody(resp)
	if err != nil {
		return response{Error: fmt.Sprintf("status %d, then: %v", resp.StatusCode, err)}
	}
	answer := response{Status: resp.StatusCode, ContentType: header(resp, "Content-Type"), Headers: map[string]string{}}
	for name := range resp.Header {
		if !unrecorded[name] {
			answer.Headers[name] = *header(resp, name)
		}
	}
	if q.Header != nil {
		answer.Compared = map[string]*string{}
		for _, name := range q.Header {
			answer.Compared[name] = header(resp, name)
		}
	}
	answer.Body = q.reduce(body, resp.StatusCode, r.uid)
	return answer
}

// header returns the values of a header, nil when it is missing.
func header(resp *http.Response, name string) *string {
	values := resp.Header.Values(name)
	if values == nil {
		return nil
	}
	return new(strings.Join(values, ", "))
}

func readBody(resp *http.Response) ([]byte, error) {
	if resp.Header.Get("Content-Encoding") != "gzip" {
		return io.ReadAll(resp.Body)
	}
	unpacked, err := gzip.NewReader(resp.Body)
	if err != nil {
		return nil, fmt.Errorf("unpack the body: %w", err)
	}
	return io.ReadAll(unpacked)
}

// reduce returns what is recorded of a body.
func (q *Request) reduce(body []byte, status int, uid string) any {
	text := strings.ToValidUTF8(string(body), "\uFFFD")
	switch {
	case q.Pick != nil:
		return q.Pick.result(decoded(text), status, uid)
	case q.Zip:
		if entries, err := unzip(body); err == nil {
			return entries
		}
	case q.Brief:
		sum := md5.Sum(body)
		return map[string]any{"len": len(body), "md5": hex.EncodeToString(sum[:])}
	}
	return text
}

// excerpt is the beginning of a text.
func excerpt(s string) string {
	const most = 160
	if runes := []rune(s); len(runes) > most {
		return string(runes[:most])
	}
	return s
}
