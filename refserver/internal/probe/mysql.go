package probe

import (
	"context"
	"database/sql/driver"
	"errors"
	"io"
	"regexp"
	"strings"

	"github.com/go-sql-driver/mysql"
)

// readOnlyCommand is the only command whose result counts: the probe of a read-only database fails.
const readOnlyCommand = "show global variables where variable_name='read_only'"

// changesData matches commands that write. Like the driver of the real server, the probe rejects them.
var changesData = regexp.MustCompile(`(?i)^(\s|/\*[^*]*\*/)*(insert|update|delete|drop|create|alter|truncate|rename)\b`)

// probeMySQL runs the command, on the connection of an earlier probe if that is still open.
func (p *Prober) probeMySQL(ctx context.Context, t Target) Result {
	err := p.command(ctx, t)
	switch {
	case err == nil:
		return Result{Outcome: Passed, Response: Measured, Reason: "mysql:+ok"}
	case errors.Is(err, errReadOnly):
		return Result{Outcome: Failed, Response: Longest, Reason: "mysql:error:" + err.Error()}
	}
	return Result{Outcome: FailedAtOnce, Response: Longest, Reason: "mysql:" + err.Error()}
}

var errReadOnly = errors.New("current node is slave!")

func (p *Prober) command(ctx context.Context, t Target) error {
	s, err := p.session(ctx, t)
	if err != nil {
		return err
	}
	command := text(t.Command)
	switch {
	case t.Command == nil:
		err = errors.New("SQL String cannot be NULL")
	case strings.TrimSpace(command) == "":
		err = errors.New("SQL String cannot be empty")
	case changesData.MatchString(command):
		err = errors.New("Statement.executeQuery() cannot issue statements that do not produce result sets.")
	default:
		err = s.run(ctx, command)
	}
	if s.lives() {
		p.sessions.give(t.Owner, s)
	} else {
		s.Close()
	}
	return err
}

// session returns the open connection of the target's owner, or a new one.
func (p *Prober) session(ctx context.Context, t Target) (session, error) {
	if s, ok := p.sessions.take(t.Owner); ok && s.lives() {
		return s, nil
	}
	cfg := mysql.NewConfig()
	cfg.User = text(t.User)
	cfg.Passwd = text(t.Password)
	cfg.Net = "tcp"
	cfg.Addr = t.address()
	cfg.Timeout = p.b.Timeout
	cfg.ReadTimeout = p.b.Timeout
	cfg.WriteTimeout = p.b.Timeout
	cfg.DialFunc = p.dial
	cfg.Logger = &mysql.NopLogger{}
	cfg.TLSConfig = "preferred" // the default of Connector/J, which Nacos uses: encrypted where the database offers it
	connector, err := mysql.NewConnector(cfg)
	if err != nil {
		return session{}, err
	}
	conn, err := connector.Connect(ctx)
	return session{conn}, err
}

// session is a connection to a database.
type session struct{ driver.Conn }

func (s session) lives() bool {
	v, ok := s.Conn.(driver.Validator)
	return ok && v.IsValid()
}

// run runs a command. For readOnlyCommand it also checks the result.
func (s session) run(ctx context.Context, command string) error {
	rows, err := s.Conn.(driver.QueryerContext).QueryContext(ctx, command, nil)
	if err != nil {
		return err
	}
	defer rows.Close()
	if command != readOnlyCommand {
		return nil
	}
	row := make([]driver.Value, len(rows.Columns()))
	if err := rows.Next(row); errors.Is(err, io.EOF) || err == nil && len(row) < 2 {
		return errors.New("Illegal operation on empty result set.")
	} else if err != nil {
		return err
	}
	if value, ok := row[1].([]byte); ok && string(value) == "ON" {
		return errReadOnly
	}
	return nil
}

func text(s *string) string {
	if s == nil {
		return ""
	}
	return *s
}
