package mysql

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"net"
	"net/url"
	"os"
	"regexp"
	"strings"
	"time"

	driver "github.com/go-sql-driver/mysql"
)

// ParseDSN reads user:password@tcp(host:port)/, user:password@host:port, a mysql:// URL or a JDBC URL. It ignores the name of a schema.
// Its errors do not repeat the text, which has a password.
func ParseDSN(dsn string) (*driver.Config, error) {
	parse := parseURL
	if native.MatchString(dsn) {
		parse = driver.ParseDSN
		if strings.HasSuffix(dsn, ")") {
			dsn += "/"
		}
	}
	c, err := parse(dsn)
	if err != nil || c.User == "" {
		return nil, errors.New("expected start, or a server with a user such as root:password@tcp(127.0.0.1:3306)/")
	}
	c.Passwd = cmp.Or(c.Passwd, os.Getenv("MYSQL_PWD"))
	c.DBName = ""
	c.MultiStatements = false
	return c, nil
}

var native = regexp.MustCompile(`@(tcp|unix)\(|@/`)

func parseURL(text string) (*driver.Config, error) {
	text = strings.TrimPrefix(text, "jdbc:")
	if !strings.Contains(text, "://") {
		text = "mysql://" + text
	}
	u, err := url.Parse(text)
	if err != nil || u.Hostname() == "" || u.Scheme != "mysql" && u.Scheme != "mariadb" {
		return nil, errors.New("no URL of a MySQL server")
	}
	password, _ := u.User.Password()
	c := driver.NewConfig()
	query := u.Query()
	c.Net = "tcp"
	c.Addr = net.JoinHostPort(u.Hostname(), cmp.Or(u.Port(), "3306"))
	c.User = cmp.Or(u.User.Username(), query.Get("user"))
	c.Passwd = cmp.Or(password, query.Get("password"))
	c.TLSConfig = cmp.Or(query.Get("tls"), query.Get("useSSL"))
	return c, nil
}

// connect returns a pool of connections that use a schema, or none.
func connect(server *driver.Config, schema string) (*sql.DB, error) {
	c := server.Clone()
	c.DBName = schema
	c.Logger = &driver.NopLogger{}
	c.Timeout = 10 * time.Second
	c.ReadTimeout = time.Minute
	connector, err := driver.NewConnector(c)
	if err != nil {
		return nil, err
	}
	return sql.OpenDB(connector), nil
}

// execute runs one statement outside of any schema.
func execute(ctx context.Context, server *driver.Config, statement string) error {
	db, err := connect(server, "")
	if err != nil {
		return err
	}
	defer db.Close()
	_, err = db.ExecContext(ctx, statement)
	return err
}
