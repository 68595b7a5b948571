package orders_test

import (
	"net/http"
	"net/url"
	"testing"
)

// registerWithRetries stands for a client: it registers until the server accepts.
func registerWithRetries(t *testing.T, server string) {
	t.Helper()
	for range 10 {
		if post(t, server+"/v1/ns/instance", url.Values{"serviceName": {"orders"}, "ip": {"10.0.0.1"}, "port": {"8080"}}) == http.StatusOK {
			return
		}
	}
	t.Fatal("the server accepted no registration")
}

func publishAs(t *testing.T, server, user, password string) int {
	t.Helper()
	return post(t, server+"/v1/cs/configs", url.Values{
		"dataId": {"app.yaml"}, "group": {"DEFAULT_GROUP"}, "content": {"port: 8080"}, "username": {user}, "password": {password},
	})
}

func post(t *testing.T, address string, form url.Values) int {
	t.Helper()
	response, err := http.PostForm(address, form)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	return response.StatusCode
}
