// Package markedseed makes a snapshot whose secrets package marked can find.
package markedseed

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/test/marked"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

// namesOfSeed are the texts of a seed that are names, addresses or keywords. Any other text, also that of a new field, can be a secret.
var namesOfSeed = strings.Fields(`Namespace.ID Namespace.Name Service.Namespace Service.Group Service.Name Selector.Type Cluster.Name
	Checker.Type Instance.IP Instance.Cluster Instance.App Instance.Nulls Instance.ID InstanceMetadata.IP InstanceMetadata.Cluster
	Config.Namespace Config.Group Config.DataID Config.Beta Config.Tag Config.Type Config.AppName User.Name Role.Role Role.User
	Permission.Role Permission.Resource Permission.Action Capacity.Namespace Capacity.Group Switch.Entry`)

// New returns the snapshot of a server with a login. It has a secret in each field that can hold one, or else an error names that field.
func New(random *rand.Rand) (seed.Seed, error) {
	secret := func() string { return marked.Secret(random, marked.Without(",:|=& ")) }
	short := func() *string { return new(marked.Mark + fmt.Sprint(random.Uint32())) }
	metadata := func() map[string]string {
		return map[string]string{"key": secret(), "preserved.register.source": secret(), "preserved.heart.beat.timeout": "15000"}
	}
	label := *short()

	s := seed.Seed{
		Snapshot: &seed.Snapshot{
			Time: "2026-01-01T00:00:00Z", Format: 2, Contents: true, DataKeys: true, Nodes: []seed.Node{{Address: "192.0.2.1:8848", Version: "2.5.1"}},
			Anonymous: map[string]string{"read configurations": "refused", "list users": "refused"},
		},
		Namespaces: []seed.Namespace{{ID: "dev", Name: "dev", Description: short()}},
		Services: []seed.Service{{
			Name: "orders", Metadata: metadata(),
			Selector: &seed.Selector{Type: "label", Expression: "CONSUMER.label." + label + " = PROVIDER.label." + label},
			Clusters: []seed.Cluster{
				{Name: "web", Checker: seed.Checker{Type: "HTTP", Path: "/" + *short(), Headers: "Token:" + secret()}, Metadata: metadata()},
				{Name: "db", Checker: seed.Checker{Type: "MYSQL", User: short(), Password: new(secret()), Command: new(secret())}},
			},
			Instances: []seed.Instance{
				{IP: "127.62.1.1", Port: 9, Cluster: "web", Metadata: metadata()}, {IP: "127.62.1.2", Port: 9, Cluster: "db"},
			},
			InstanceMetadata: []seed.InstanceMetadata{{IP: "127.62.1.1", Port: 9, Cluster: "web", Metadata: metadata()}},
			EphemeralBeside:  []seed.Instance{{IP: "127.62.1.3", Port: 9, Metadata: metadata()}},
		}},
		Configs: []seed.Config{
			{DataID: "app", Content: secret(), Tags: []string{*short()}, Desc: new(secret()), Use: short(), Effect: short(), Schema: new(secret())},
			{DataID: "app", Beta: "127.62.1.4", Content: secret()},
			{DataID: "app", Tag: "gray", Content: secret()},
			{DataID: "cipher-app", Namespace: "dev", Content: secret(), EncryptedDataKey: *short()},
			{DataID: "hashed", ContentHash: "sha256:" + *short(), EncryptedDataKeyHash: "sha256:" + *short()},
		},
		Users: []seed.User{
			{Name: "alice", Password: *short()},
			{Name: "bob", PasswordHash: "$2a$04$" + strings.Repeat(marked.Mark, 13) + "."},
			{Name: "carol", PasswordFingerprint: "sha256:" + *short()},
		},
		Switches: []seed.Switch{{Entry: "limitedUrlMap", Value: "/" + *short() + ":429"}},
	}

	isMarked := markedFields(s)
	for _, field := range textFields(reflect.TypeFor[seed.Seed]()) {
		if !isMarked[field] && !slices.Contains(namesOfSeed, field) {
			return s, fmt.Errorf("expected a secret in %s of markedseed.New, or that field in namesOfSeed", field)
		}
	}
	return s, nil
}

// textFields returns the fields with texts below a type, as Type.Field. It leaves out the description of a snapshot, which no server gets.
func textFields(t reflect.Type) (names []string) {
	for field := range t.Fields() {
		element := field.Type
		for slices.Contains([]reflect.Kind{reflect.Pointer, reflect.Slice, reflect.Map}, element.Kind()) {
			element = element.Elem()
		}

		switch {
		case !field.IsExported() || element == reflect.TypeFor[seed.Snapshot]():
		case element.Kind() == reflect.Struct:
			names = append(names, textFields(element)...)
		case element.Kind() == reflect.String:
			names = append(names, t.Name()+"."+field.Name)
		}
	}
	return names
}

// markedFields returns the fields of a seed that have a mark in some item.
func markedFields(s seed.Seed) map[string]bool {
	isMarked := map[string]bool{}

	var visit func(v reflect.Value, name string)
	visit = func(v reflect.Value, name string) {
		switch v.Kind() {
		case reflect.String:
			isMarked[name] = isMarked[name] || marked.Find(v.String()) != ""
		case reflect.Pointer:
			visit(v.Elem(), name)
		case reflect.Slice, reflect.Map:
			for _, element := range v.Seq2() {
				visit(element, name)
			}
		case reflect.Struct:
			for field, value := range v.Fields() {
				if field.IsExported() {
					visit(value, v.Type().Name()+"."+field.Name)
				}
			}
		default: // numbers and truth values
		}
	}
	visit(reflect.ValueOf(s), "")

	return isMarked
}
