package containers

import (
	"encoding/base64"
	"fmt"
	"maps"
	"path"
	"strings"

	"github.com/distribution/reference"
	"github.com/moby/moby/api/types/network"
)

// The ports and the data of Nacos in a container.
var mainPort, grpcPort = network.MustParsePort("8848/tcp"), network.MustParsePort("9848/tcp")

const dataDir = "/home/nacos/data"

func hostName(node int) string { return fmt.Sprint("nacos-", node) }

// settings returns the arguments and the environment that make an image a node. Nacos 3.x needs the secret even without
// authentication.
func (o Options) settings(image, secret string) (args []string, env map[string]string) {
	var members []string
	for i := range o.Nodes {
		members = append(members, fmt.Sprintf("%s:%d", hostName(i), mainPort.Num()))
	}
	if name, err := reference.ParseNormalizedNamed(image); err == nil && path.Base(name.Name()) == "nacos-tck" {
		args = []string{"serve", "--host", "0.0.0.0", "--data", dataDir, "--members", strings.Join(members, ",")}
		if o.Address.Line != "" {
			args = append(args, "--line", o.Address.Line)
		}
		return args, o.Env
	}
	env = map[string]string{
		"MODE": "cluster", "PREFER_HOST_MODE": "hostname", "NACOS_SERVERS": strings.Join(members, " "),
		"JVM_XMS": "256m", "JVM_XMX": "512m", "JVM_XMN": "128m",
		"NACOS_AUTH_TOKEN":        base64.StdEncoding.EncodeToString([]byte(secret)),
		"NACOS_AUTH_IDENTITY_KEY": "serverIdentity", "NACOS_AUTH_IDENTITY_VALUE": secret,
		"NACOS_AUTH_ADMIN_ENABLE": "false", "NACOS_AUTH_CONSOLE_ENABLE": "false",
	}
	if o.Nodes == 1 {
		env["MODE"] = "standalone"
	} else if o.Env["SPRING_DATASOURCE_PLATFORM"] == "" {
		env["EMBEDDED_STORAGE"] = "embedded"
		env["NACOS_NAMESPACE_MIGRATE_RETRY_TIMES"] = "60" // by default, Nacos 3 ends if the first election takes more than 4 s
	}
	maps.Copy(env, o.Env)
	return nil, env
}
