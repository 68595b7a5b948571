package mysql

import (
	"context"
	"database/sql"
	"errors"
	"regexp"
)

// Existing is a schema of the user, which is only read.
type Existing struct{ db *sql.DB }

// schemaInDSN matches the end of each form that ParseDSN takes.
var schemaInDSN = regexp.MustCompile(`/([^/@?]+)(\?[^@]*)?$`)

// OpenExisting takes a DSN as ParseDSN does, but with the name of a schema. It does not connect yet.
func OpenExisting(dsn string) (*Existing, error) {
	server, err := ParseDSN(dsn)
	schema := schemaInDSN.FindStringSubmatch(dsn)
	if err != nil || schema == nil {
		return nil, errors.New("expected a server with a user and a schema, such as nacos:password@tcp(127.0.0.1:3306)/nacos_config")
	}

	db, err := connect(server, schema[1])
	return &Existing{db: db}, err
}

// Count runs a statement whose result is one number.
func (e *Existing) Count(ctx context.Context, statement string, args ...any) (count int, err error) {
	err = e.db.QueryRowContext(ctx, statement, args...).Scan(&count)
	return count, err
}

// Close closes the connections.
func (e *Existing) Close() error { return e.db.Close() }
