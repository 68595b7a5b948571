//go:build linux

package main

import (
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures/launch/dist"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/mysql"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// startDatabase starts a server with the tables of the first version. The account has rights only on the schemas of nacos-tck.
func (r *round) startDatabase(ctx context.Context) error {
	var scripts []mysql.Script
	for _, d := range r.Path {
		script, err := readScript(ctx, d.Dir)
		if err != nil {
			return err
		}
		scripts = append(scripts, script)
	}

	dir := filepath.Join(r.Work, "mysql")
	if err := os.Mkdir(dir, 0o700); err != nil {
		return err
	}
	program, err := r.withGTIDs(ctx)
	if err != nil {
		return err
	}
	if r.server, err = mysql.Start(ctx, program, dir); err != nil {
		return err
	}
	r.schema, err = mysql.Create(ctx, r.server.Config, false, scripts[0], scripts[1:]...)
	return err
}

func readScript(ctx context.Context, dir string) (mysql.Script, error) {
	d, err := dist.Open(ctx, dir, "")
	if err != nil {
		return nil, err
	}
	text, err := d.Schema()
	if err != nil {
		return nil, err
	}
	return mysql.ParseScript(string(text))
}

// withGTIDs returns a program that runs MySQL with GTIDs, or else the program of MariaDB.
func (r *round) withGTIDs(ctx context.Context) (string, error) {
	version, err := exec.CommandContext(ctx, r.Database, "--version").Output()
	if err != nil || strings.Contains(string(version), "MariaDB") {
		return r.Database, err
	}
	wrapper := filepath.Join(r.Work, "mysqld")
	script := fmt.Sprintf("#!/bin/sh\nexec %s \"$@\" --gtid-mode=ON --enforce-gtid-consistency=ON\n", plaintext.ShellWord(r.Database))
	return wrapper, os.WriteFile(wrapper, []byte(script), 0o700)
}

// clientOptions returns the value of the variable DB.
func (r *round) clientOptions() string {
	db, _ := r.schema.Direct()
	host, port, _ := net.SplitHostPort(db.Address)
	return fmt.Sprintf("--no-defaults -h %s -P %s -u %s %s", host, port, db.User, db.Name)
}
