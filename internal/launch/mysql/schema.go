// Package mysql gives the nodes of a run a schema of their own, on a MySQL server of the user or on one that it starts.
package mysql

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	driver "github.com/go-sql-driver/mysql"

	"github.com/nacos-tck/nacos-tck/internal/atomicfile/journal"
	"github.com/nacos-tck/nacos-tck/internal/launch/process"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/wire"
)

// Schema implements launch.Database.
type Schema struct {
	server *driver.Config
	name   string
	// journal is nil on a server that ends with the run.
	journal *journal.Journal[string]
	proxy   *wire.Proxy // nil if the nodes connect directly
	delay   delay

	mu sync.Mutex
	// changes has the statements for each later version. The first upgraded ones have run.
	changes  [][]string
	upgraded int
}

const journalKind, namePrefix = "schemas", "nacos_tck_"

var ownName = regexp.MustCompile(`^` + namePrefix + `[a-z2-7]{12}$`)

// Create makes a schema with the tables of a script. later has the scripts of later versions, nil where unknown. On a server that
// stays, it first drops the schemas of runs that were killed.
func Create(ctx context.Context, server *driver.Config, stays bool, script Script, later ...Script) (*Schema, error) {
	s := &Schema{server: server, name: namePrefix + strings.ToLower(rand.Text()[:12])}
	earlier := script
	for _, next := range later {
		var changes []string
		for _, statement := range next.Since(earlier) {
			if !slices.Contains(slices.Concat(s.changes...), statement) {
				changes = append(changes, statement)
			}
		}
		s.changes = append(s.changes, changes)
		earlier = slices.Concat(earlier, next)
	}
	if err := execute(ctx, server, "DO 1"); err != nil {
		return nil, fmt.Errorf("expected a MySQL server at %s that accepts the user %s: %w", server.Addr, server.User, err)
	}
	var number int
	if stays {
		prefix := url.QueryEscape(server.Addr) + "@"
		abandoned, _, err := journal.Abandoned[string](journalKind, prefix)
		for _, j := range abandoned {
			_ = drop(server, j) // it may belong to another user, whose next run drops it
		}
		if err != nil {
			return nil, err
		}
		s.journal = journal.New[string](journalKind, prefix)
		if number, err = s.journal.Add(s.name); err != nil {
			return nil, err
		}
	}
	err := execute(context.WithoutCancel(ctx), server, "CREATE DATABASE "+s.name+" CHARACTER SET utf8mb4")
	if _, refused := errors.AsType[*driver.MySQLError](err); refused && stays {
		s.journal.Undone(number)
		err = fmt.Errorf("%w; the user needs: GRANT ALL ON `nacos\\_tck\\_%%`.*", err)
	}
	if err == nil {
		err = s.run(ctx, script.Since(nil))
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("create a schema at %s: %w", server.Addr, err), s.Close())
	}
	return s, nil
}

func (s *Schema) run(ctx context.Context, statements []string) error {
	db, err := connect(s.server, s.name)
	if err != nil {
		return err
	}
	defer db.Close()
	for _, text := range statements {
		if _, err := db.ExecContext(ctx, text); err != nil {
			return fmt.Errorf("%s: %w", plaintext.Cut(text, 60), err)
		}
	}
	return nil
}

// Direct implements launch.Database.
func (s *Schema) Direct() (process.Database, bool) { return s.at(s.server.Addr), s.server.Net == "tcp" }

// Through implements launch.Database.
func (s *Schema) Through(l net.Listener) process.Database {
	s.proxy = wire.StartProxyOn(l, s.server.Addr, func(ctx context.Context, address string) (net.Conn, error) {
		conn, err := (&net.Dialer{Timeout: 10 * time.Second}).DialContext(ctx, s.server.Net, address)
		if err != nil {
			return nil, err
		}
		return slowConn{Conn: conn, delay: &s.delay}, nil
	})
	return s.at(s.proxy.Address())
}

func (s *Schema) at(address string) process.Database {
	useTLS := s.server.TLSConfig != "" && s.server.TLSConfig != "false"
	return process.Database{
		Address: address, Name: s.name, User: s.server.User, Password: s.server.Passwd,
		Parameters: "characterEncoding=utf8&connectTimeout=10000&socketTimeout=30000&autoReconnect=true&useUnicode=true" +
			"&serverTimezone=UTC&allowPublicKeyRetrieval=true&useSSL=" + strconv.FormatBool(useTLS),
	}
}

// Upgrade implements launch.Database.
func (s *Schema) Upgrade(ctx context.Context, step int) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	for ; s.upgraded <= step && s.upgraded < len(s.changes); s.upgraded++ {
		if err := s.run(ctx, s.changes[s.upgraded]); err != nil {
			return err
		}
	}
	return nil
}

// Changes returns the statements of Upgrade.
func (s *Schema) Changes(step int) []string { return s.changes[step] }

// Close drops the schema if its server stays.
func (s *Schema) Close() error {
	if s.proxy != nil {
		s.proxy.Close()
	}
	if s.journal == nil {
		return nil
	}
	return drop(s.server, s.journal)
}

func drop(server *driver.Config, j *journal.Journal[string]) error {
	defer j.Close()
	for number, name := range j.Pending() {
		if !ownName.MatchString(name) {
			continue
		}
		if err := execute(context.Background(), server, "DROP DATABASE IF EXISTS "+name); err != nil {
			return fmt.Errorf("the schema %s is left at %s; the next run with this server drops it: %w", name, server.Addr, err)
		}
		j.Undone(number)
	}
	return nil
}
