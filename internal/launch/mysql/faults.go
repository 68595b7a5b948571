package mysql

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strings"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/launch/faults"
)

// Inject implements launch.Database. No fault changes the server, so its other users notice nothing.
func (s *Schema) Inject(ctx context.Context, f cluster.Fault) (cluster.Undo, error) {
	switch f.Kind {
	case cluster.SlowDatabase:
		return s.delay.start(f.By), nil
	case cluster.ReadOnlyDatabase:
		return s.refuseChanges(ctx)
	default:
		return s.Interrupt(), nil
	}
}

// Interrupt closes the connections of Through, and new connections at once.
func (s *Schema) Interrupt() cluster.Undo {
	open := s.proxy.Clients()
	s.proxy.Interrupt()
	return func(context.Context) (cluster.Effect, error) {
		s.proxy.Resume()
		if open == 0 {
			return "", nil
		}
		return faults.Effectf("%d connections to the database were closed, and new ones refused", open), nil
	}
}

// delay is the fault cluster.SlowDatabase.
type delay struct {
	nanoseconds atomic.Int64
	// answers counts the answers that were delayed.
	answers atomic.Int64
}

func (d *delay) start(by time.Duration) cluster.Undo {
	d.answers.Store(0)
	d.nanoseconds.Store(int64(by))
	return func(context.Context) (cluster.Effect, error) {
		d.nanoseconds.Store(0)
		if d.answers.Load() == 0 {
			return "", nil
		}
		return faults.Effectf("%d answers of the database were delayed", d.answers.Load()), nil
	}
}

// slowConn is a connection to the server.
type slowConn struct {
	net.Conn
	delay *delay
}

// Read holds an answer back until its delay is over, or the fault has ended.
func (c slowConn) Read(b []byte) (int, error) {
	const step = 10 * time.Millisecond

	n, err := c.Conn.Read(b)
	if n == 0 || c.delay.nanoseconds.Load() == 0 {
		return n, err
	}

	c.delay.answers.Add(1)
	for arrival := time.Now(); time.Since(arrival) < time.Duration(c.delay.nanoseconds.Load()); {
		time.Sleep(step)
	}
	return n, err
}

// readOnlyError is the error of a server with the option read_only.
const readOnlyError = "SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = 1290, " +
	"MESSAGE_TEXT = 'The MySQL server is running with the --read-only option so it cannot execute this statement'"

// refuseChanges gives each table triggers that fail, because the option read_only would affect all schemas of the server.
func (s *Schema) refuseChanges(ctx context.Context) (cluster.Undo, error) {
	tables, err := s.tables(ctx)
	if err != nil {
		return nil, fmt.Errorf("list the tables: %w", err)
	}

	var create, drop []string
	for i, table := range tables {
		quoted := "`" + strings.ReplaceAll(table, "`", "``") + "`"
		for _, change := range []string{"INSERT", "UPDATE", "DELETE"} {
			name := fmt.Sprint("read_only_", i, "_", change)
			create = append(create, fmt.Sprintf("CREATE TRIGGER %s BEFORE %s ON %s FOR EACH ROW %s", name, change, quoted, readOnlyError))
			drop = append(drop, "DROP TRIGGER IF EXISTS "+name)
		}
	}

	if err := s.run(ctx, create); err != nil {
		return nil, errors.Join(err, s.run(context.WithoutCancel(ctx), drop))
	}
	return func(ctx context.Context) (cluster.Effect, error) {
		return faults.Effectf("%d tables refused changes", len(tables)), s.run(ctx, drop)
	}, nil
}

func (s *Schema) tables(ctx context.Context) (names []string, err error) {
	db, err := connect(s.server, s.name)
	if err != nil {
		return nil, err
	}
	defer db.Close()

	rows, err := db.QueryContext(ctx, "SELECT table_name FROM information_schema.tables WHERE table_schema = DATABASE() AND table_type = 'BASE TABLE'")
	if err != nil {
		return nil, err
	}
	defer rows.Close()

	for rows.Next() {
		var name string
		if err := rows.Scan(&name); err != nil {
			return nil, err
		}
		names = append(names, name)
	}
	return names, rows.Err()
}
