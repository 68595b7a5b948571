//go:build unix

package supervisor

import (
	"bytes"
	"errors"
	"fmt"
	"net"
	"os"
	"syscall"
)

type operation int

const (
	opSetUp operation = iota
	opRun
	opSignal
	opErase
	opRemove
	opFill
	opFree
	opSocket
	opSetAddress
)

// request is sent as JSON. The response is the text of an error, if any, and a zero byte. It can carry an open file.
type request struct {
	Op         operation
	Config     Config         `json:",omitzero"`
	Command    Command        `json:",omitzero"`
	Dir        string         `json:",omitzero"`
	Pattern    string         `json:",omitzero"`
	Signal     syscall.Signal `json:",omitzero"`
	SocketType int            `json:",omitzero"`
}

func socketPair() (ours *net.UnixConn, theirs *os.File, err error) {
	syscall.ForkLock.RLock() // another child that inherited our end would keep the supervisor alive
	fds, err := syscall.Socketpair(syscall.AF_UNIX, syscall.SOCK_STREAM, 0)
	if err == nil {
		syscall.CloseOnExec(fds[0])
		syscall.CloseOnExec(fds[1])
	}
	syscall.ForkLock.RUnlock()
	if err != nil {
		return nil, nil, err
	}
	if ours, err = unixConn(fds[0]); err != nil {
		return nil, nil, errors.Join(err, syscall.Close(fds[1]))
	}
	return ours, os.NewFile(uintptr(fds[1]), "supervisor"), nil
}

// unixConn takes over a file descriptor.
func unixConn(fd int) (*net.UnixConn, error) {
	file := os.NewFile(uintptr(fd), "supervisor")
	defer file.Close()
	conn, err := net.FileConn(file)
	if err != nil {
		return nil, err
	}
	return conn.(*net.UnixConn), nil
}

// writeResponse closes the file.
func writeResponse(conn *net.UnixConn, file *os.File, failure error) error {
	var text, rights []byte
	if failure != nil {
		text = []byte(failure.Error())
	}
	if file != nil {
		defer file.Close()
		rights = syscall.UnixRights(int(file.Fd()))
	}
	_, _, err := conn.WriteMsgUnix(append(text, 0), rights, nil)
	return err
}

func readResponse(conn *net.UnixConn) (file *os.File, err error) {
	var text []byte
	part := make([]byte, 256)
	rights := make([]byte, syscall.CmsgSpace(4))
	for !bytes.HasSuffix(text, []byte{0}) {
		n, rightsSize, flags, _, err := conn.ReadMsgUnix(part, rights)
		if err != nil {
			return nil, fmt.Errorf("the supervisor has ended: %w", err)
		}
		if flags&syscall.MSG_CTRUNC != 0 {
			return nil, syscall.EMFILE
		}
		text = append(text, part[:n]...)
		if messages, _ := syscall.ParseSocketControlMessage(rights[:rightsSize]); len(messages) > 0 {
			fds, err := syscall.ParseUnixRights(&messages[0])
			if err != nil {
				return nil, err
			}
			file = os.NewFile(uintptr(fds[0]), "supervisor")
		}
	}
	if len(text) > 1 {
		return nil, errors.New(string(text[:len(text)-1]))
	}
	return file, nil
}
