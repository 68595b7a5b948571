//go:build unix

package main

import (
	"context"
	"crypto/md5"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"strings"
)

const (
	group        = "DEFAULT_GROUP"
	configSuffix = ".yaml"
)

// configParameters identifies a configuration in the v1 and the v3 API.
func (s *server) configParameters(config string) url.Values {
	return url.Values{
		"dataId": {config}, "group": {group}, "tenant": {s.namespace},
		"groupName": {group}, "namespaceId": {s.namespace},
	}
}

// digest returns the MD5 of a configuration, empty if it does not exist.
func (s *server) digest(ctx context.Context, config string) (string, error) {
	content, err := s.call(ctx, http.MethodGet, s.routes().config, s.configParameters(config), nil)
	if isNotFound(err) {
		return "", nil
	}
	if err == nil && s.hasV3() {
		var found struct{ Data *struct{ Content string } }
		if err = json.Unmarshal(content, &found); err != nil || found.Data == nil {
			return "", err
		}
		content = []byte(found.Data.Content)
	}
	if err == nil && len(content) == 0 {
		return "", errors.New("expected the content of the configuration or status 404, got status 200 without content")
	}
	return digestOf(string(content)), err
}

// digestOf returns the MD5 of a content. Both are empty for a configuration that does not exist.
func digestOf(content string) string {
	if content == "" {
		return ""
	}
	sum := md5.Sum([]byte(content))
	return hex.EncodeToString(sum[:])
}

func (s *server) publish(ctx context.Context, config, content string) error {
	return s.publishTo(ctx, config, content, nil)
}

// publishGray publishes for clients on this machine only.
func (s *server) publishGray(ctx context.Context, config, content string) error {
	addresses, err := machineAddresses()
	if err != nil {
		return err
	}
	return s.publishTo(ctx, config, content, map[string]string{"betaIps": strings.Join(addresses, ",")})
}

func (s *server) publishTo(ctx context.Context, config, content string, header map[string]string) error {
	parameters := s.configParameters(config)
	parameters.Set("content", content)
	_, err := s.call(ctx, http.MethodPost, s.routes().publish, parameters, header)
	return err
}

// endGray withdraws what publishGray published.
func (s *server) endGray(ctx context.Context, config string) error {
	parameters := s.configParameters(config)
	parameters.Set("beta", "true")
	_, err := s.call(ctx, http.MethodDelete, s.routes().gray, parameters, nil)
	return err
}

// search returns the data ids that the admin API finds for the first part of a data id.
func (s *server) search(ctx context.Context, config string) ([]string, error) {
	parameters := s.configParameters(config)
	parameters.Set("dataId", strings.TrimSuffix(config, configSuffix)+"*")
	parameters.Set("search", "blur")
	parameters.Set("pageNo", "1")
	parameters.Set("pageSize", "10")
	body, err := s.call(ctx, http.MethodGet, s.routes().search, parameters, nil)
	if err != nil {
		return nil, err
	}
	type page struct{ PageItems []struct{ DataID string } }
	var found struct {
		page
		Data page // of v3
	}
	if err := json.Unmarshal(body, &found); err != nil {
		return nil, fmt.Errorf("expected a page of configurations, got %q: %w", body, err)
	}
	names := []string{}
	for _, item := range append(found.PageItems, found.Data.PageItems...) {
		names = append(names, item.DataID)
	}
	return names, nil
}

// machineAddresses returns all IPv4 addresses of this machine: clients differ in the one that they report.
func machineAddresses() ([]string, error) {
	all, err := net.InterfaceAddrs()
	var found []string
	for _, address := range all {
		if network, ok := address.(*net.IPNet); ok && network.IP.To4() != nil {
			found = append(found, network.IP.String())
		}
	}
	return found, err
}
