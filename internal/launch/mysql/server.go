package mysql

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	driver "github.com/go-sql-driver/mysql"
	"github.com/moby/moby/api/types/container"
	"github.com/moby/moby/api/types/network"
	"github.com/testcontainers/testcontainers-go"

	"github.com/nacos-tck/nacos-tck/internal/launch"
	"github.com/nacos-tck/nacos-tck/internal/launch/docker"
	"github.com/nacos-tck/nacos-tck/internal/launch/process"
	"github.com/nacos-tck/nacos-tck/internal/launch/process/supervisor"
	"github.com/nacos-tck/nacos-tck/internal/poll"
)

// Image is the database for machines that have none installed.
const Image = "mysql:8.4"

// Server is a database server that ends with the run.
type Server struct {
	Config *driver.Config
	io.Closer
	// ended returns how the server has ended with its last output, or "" while it runs.
	ended func(context.Context) string
}

// Installed returns the path of mariadbd or mysqld, "" if there is none. Debian has them outside of the PATH of users.
func Installed() string {
	for _, name := range []string{"mariadbd", "mysqld", "/usr/sbin/mariadbd", "/usr/sbin/mysqld"} {
		if path, err := exec.LookPath(name); err == nil {
			return path
		}
	}
	return ""
}

// Start runs the program with its files in dir, or without a program a container. The server has a random password.
func Start(ctx context.Context, program, dir string) (*Server, error) {
	s := &Server{Config: driver.NewConfig()}
	s.Config.Net = "tcp"
	s.Config.Passwd = rand.Text()
	var err error
	if program != "" {
		err = s.startProcess(ctx, program, dir)
	} else if err = s.startContainer(ctx); err != nil {
		err = fmt.Errorf("expected mariadbd or mysqld on the PATH, or a container of %s; or name a server with --mysql DSN: %w", Image, err)
	}
	if err == nil {
		err = s.await(ctx)
	}
	if err == nil {
		return s, nil
	}
	if s.Closer != nil {
		err = errors.Join(err, s.Close())
	}
	return nil, fmt.Errorf("start a database: %w", err)
}

func (s *Server) await(ctx context.Context) (err error) {
	poll.Until(ctx, launch.DefaultWait, 200*time.Millisecond, func() bool {
		if how := s.ended(ctx); how != "" {
			err = errors.New(how)
			return true
		}
		err = execute(ctx, s.Config, "DO 1")
		return err == nil
	})
	return err
}

func describeEnd(status string, tail func() string) string {
	if status == "" {
		return ""
	}
	return fmt.Sprintf("it ended (%s); its output ends with: %s", status, tail())
}

func (s *Server) startProcess(ctx context.Context, program, dir string) error {
	s.Config.User = "nacos"
	place := process.Place{Home: dir}
	accounts := filepath.Join(dir, "accounts.sql")
	sql := fmt.Sprintf("CREATE USER 'nacos'@'127.0.0.1' IDENTIFIED BY '%s';\nGRANT ALL ON `%s%%`.* TO 'nacos'@'127.0.0.1';\n",
		s.Config.Passwd, namePrefix)
	if err := os.WriteFile(accounts, []byte(sql), 0o600); err != nil {
		return err
	}
	options := []string{"--no-defaults", "--datadir=" + place.Data(), "--tmpdir=" + dir} // without the settings of an installed server
	if os.Geteuid() == 0 {
		options = append(options, "--user=root")
	}
	run := func(args ...[]string) *process.Program {
		return &process.Program{Command: func(process.Place) (supervisor.Command, error) {
			return supervisor.Command{Args: slices.Concat(args...)}, nil
		}}
	}
	installer, flags := initializer(ctx, program)
	server, err := process.New(process.Options{Place: place, Log: filepath.Join(dir, "log"), Program: run([]string{installer}, options, flags)})
	if err != nil {
		return err
	}
	s.Closer = server
	s.ended = func(context.Context) string { return describeEnd(server.Status(), server.Tail) }
	if err := server.Start(); err != nil {
		return err
	}
	select {
	case <-server.Done():
	case <-ctx.Done():
		return ctx.Err()
	}
	if server.Status() != "exit status 0" {
		return fmt.Errorf("%s: %s", installer, s.ended(ctx))
	}

	// The installer takes seconds, in which another program could have taken a port that was chosen earlier.
	address, err := process.FreeAddress()
	if err != nil {
		return err
	}
	s.Config.Addr = address.String()
	server.Replace(run([]string{program}, options, []string{
		"--bind-address=127.0.0.1", fmt.Sprint("--port=", address.Port()), "--socket=socket", "--loose-mysqlx=OFF",
		"--skip-name-resolve", "--max-connections=500", "--init-file=" + accounts,
		"--loose-log-bin-trust-function-creators=ON", // for the triggers of a read-only database
	}))
	return server.Start()
}

// initializer returns the program that creates the system tables, with its flags. MariaDB also goes by the name mysqld.
func initializer(ctx context.Context, server string) (program string, flags []string) {
	version, _ := exec.CommandContext(ctx, server, "--version").Output() // its start shows the error
	if !bytes.Contains(version, []byte("MariaDB")) {
		return server, []string{"--initialize"}
	}
	const name = "mariadb-install-db"
	flags = []string{"--skip-test-db", "--skip-name-resolve"}
	for _, folder := range []string{"bin", "scripts"} {
		if path, err := exec.LookPath(filepath.Join(server, "..", "..", folder, name)); err == nil {
			return path, flags
		}
	}
	return name, flags
}

func (s *Server) startContainer(ctx context.Context) error {
	engine, err := docker.Open(ctx)
	if err != nil {
		return err
	}
	s.Closer = engine
	s.Config.User = "root"
	if err := engine.Pull(ctx, Image); err != nil {
		return err
	}
	ctx, cancel := docker.Uninterrupted(ctx)
	defer cancel()
	inner := network.MustParsePort("3306/tcp")
	return docker.OnFreePorts(func(port int) error {
		started, err := engine.RunContainer(ctx, Image,
			testcontainers.WithEnv(map[string]string{"MYSQL_ROOT_PASSWORD": s.Config.Passwd}),
			testcontainers.WithCmd("--max-connections=500"), testcontainers.WithExposedPorts(inner.String()),
			testcontainers.WithHostConfigModifier(func(c *container.HostConfig) { c.PortBindings = network.PortMap{inner: engine.Binding(port)} }))
		s.Config.Addr = net.JoinHostPort(engine.Host, strconv.Itoa(port))
		s.ended = func(ctx context.Context) string {
			return describeEnd(docker.Status(ctx, started), func() string { return docker.Tail(ctx, started, nil) })
		}
		return err
	})
}
