package model

import "testing"

// TestLoginWithoutPort does not examine a server, which would have to be on port 8848.
func TestLoginWithoutPort(t *testing.T) {
	for _, c := range []struct {
		version, servers string
		defects          int
	}{
		{version: "1.4.6", servers: "nacos", defects: 1},
		{version: "2.2.0", servers: "a:8848, b", defects: 1},
		{version: "2.2.1", servers: "nacos"},
		{version: "1.4.6", servers: "a:8848,b:8848"},
		{version: "1.4.6", servers: "http://nacos"},
		{version: "1", servers: "nacos"},
		{servers: "nacos"},
	} {
		own := Client{ClientVersion: c.version}
		if own.AddLoginDefects(c.servers, true); len(own.LoginDefects) != c.defects {
			t.Errorf("client %q at %q: expected %d defects, found %v", c.version, c.servers, c.defects, own.LoginDefects)
		}
	}
}
