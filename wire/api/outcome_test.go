package api

import "testing"

func TestAcknowledged(t *testing.T) {
	for body, want := range map[string]bool{
		"ok": true, "true": true, `{"code":0,"data":"ok"}`: true, `{"code":200,"message":"create user ok!"}`: true, `{"code":10200}`: true,
		"caused: Raft put failed;": false, "": false, "false": false, `{"code":0,"data":false}`: false, `{"code":30000}`: false,
		`{"code":0,"data":{"code":20404}}`: false, "<html>Log in</html>": false,
	} {
		if got := (Answer{Status: 200, Body: body}).Acknowledged(); got != want {
			t.Errorf("%q: expected %t", body, want)
		}
		if (Answer{Status: 500, Body: body}).Acknowledged() {
			t.Errorf("%q: expected that status 500 acknowledges nothing", body)
		}
	}
}

func TestMissingRouteOrMissingData(t *testing.T) {
	for body, lacksData := range map[string]bool{
		"config data not exist": true, "no matched ip found!": true, "service DEFAULT_GROUP@@a is not found!": true,
		"404 page not found": false, `{"status":404,"error":"Not Found","path":"/nacos/v1/ns/service"}`: false, "": false,
		"The URL /nacos/v1/ns/instance was not found on this server.": false,
	} {
		if a := (Answer{Status: 404, Body: body}); a.IsNotFound() != lacksData || a.LacksRoute() == lacksData {
			t.Errorf("%q: expected missing data: %t", body, lacksData)
		}
	}
}
