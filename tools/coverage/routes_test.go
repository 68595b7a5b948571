package main

import (
	"slices"
	"testing"
)

func TestRoutesOfAClass(t *testing.T) {
	const controller = `public class a.OrderController
{
        org.springframework.web.bind.annotation.GetMapping
        org.springframework.web.bind.annotation.PutMapping(
          value=["","one/{id}"]
          params=["a=b"]
        )
        org.springframework.web.bind.annotation.RequestMapping(
          value=["/any"]
        )
        org.springframework.web.bind.annotation.RequestMapping(
          method=[Lorg/springframework/web/bind/annotation/RequestMethod;.POST]
        )
}
    org.springframework.web.bind.annotation.RequestMapping(
      path=["/v1"]
    )
`
	const grpcHandler = "public class a.OrderRequestHandler extends a.RequestHandler<a.b.OrderRequest, a.b.OrderResponse>\n"

	for class, want := range map[string][]string{
		controller:  {"GET /v1", "PUT /v1", "PUT /v1/one/*", "ANY /v1/any", "POST /v1"},
		grpcHandler: {"OrderRequest"},
	} {
		if found := routesOf(class); !slices.Equal(found, want) {
			t.Errorf("expected %q, found %q", want, found)
		}
	}
}
