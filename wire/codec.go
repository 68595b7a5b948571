// Package wire has the payloads of the gRPC protocol, their codec, and HTTP and gRPC clients that return every exchange byte for
// byte.
package wire

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"

	"google.golang.org/protobuf/types/known/anypb"

	"github.com/nacos-tck/nacos-tck/wire/grpcpb"
)

// TypeOf returns the payload type name of v: the simple name of its Go type.
func TypeOf(v any) string {
	t := reflect.TypeOf(v)
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	return t.Name()
}

// Encode returns the payload of v. Requests name the sender in clientIP and may carry headers; responses have neither.
func Encode(v any, clientIP string, headers map[string]string) (*grpcpb.Payload, error) {
	body, err := Marshal(v)
	if err != nil {
		return nil, fmt.Errorf("encode %s: %w", TypeOf(v), err)
	}
	return Raw(TypeOf(v), body, clientIP, headers), nil
}

// Marshal returns JSON without the escapes for browsers, which a Java server does not write.
func Marshal(v any) ([]byte, error) { return AppendJSON(nil, v) }

// AppendJSON appends what Marshal returns to a buffer.
func AppendJSON(b []byte, v any) ([]byte, error) {
	switch v := v.(type) {
	case QueryServiceResponse:
		return appendViewed(b, &v.Response, v.ServiceInfo), nil
	case SubscribeServiceResponse:
		return appendViewed(b, &v.Response, v.ServiceInfo), nil
	case ServiceInfo:
		return appendServiceInfo(b, &v, nil), nil
	case EncodedServiceInfo:
		return appendServiceInfo(b, &v.ServiceInfo, v.EncodedHosts), nil
	case []Instance:
		return appendHosts(slices.Grow(b, hostSize*len(v)), v), nil
	}
	return appendAny(b, v)
}

// marshal is Marshal with encoding/json only.
func marshal(v any) ([]byte, error) { return appendAny(nil, v) }

func appendAny(start []byte, v any) ([]byte, error) {
	b := bytes.NewBuffer(start)
	e := json.NewEncoder(b)
	e.SetEscapeHTML(false)
	err := e.Encode(v)
	return bytes.TrimSuffix(b.Bytes(), []byte("\n")), err
}

// Raw returns a payload with any type and body, valid or not.
func Raw(payloadType string, body []byte, clientIP string, headers map[string]string) *grpcpb.Payload {
	whole := &struct { // one allocation for all three
		payload  grpcpb.Payload
		metadata grpcpb.Metadata
		body     anypb.Any
	}{
		metadata: grpcpb.Metadata{Type: payloadType, Headers: headers, ClientIp: clientIP},
		body:     anypb.Any{Value: body},
	}
	whole.payload.Metadata = &whole.metadata
	whole.payload.Body = &whole.body
	return &whole.payload
}

// ErrNull is the error for a body that is the JSON value null.
var ErrNull = errors.New("body is null")

// Decode reads the first JSON value of a payload's body into v, a pointer to a struct; see Unmarshal.
func Decode(p *grpcpb.Payload, v any) error {
	body := bytes.TrimPrefix(p.GetBody().GetValue(), []byte("\uFEFF"))
	d := decoder{body: body}
	if d.null() {
		return ErrNull
	}
	if err := Unmarshal(body, v); err != nil {
		return fmt.Errorf("decode %s: %w", p.GetMetadata().GetType(), err)
	}
	return nil
}
