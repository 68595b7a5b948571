// Package neterror recognizes the errors of sockets and pipes on every system.
//
// On Windows, constants such as syscall.ECONNREFUSED have numbers that Go has invented. No socket returns them, so errors.Is does
// not find them there.
package neterror

import (
	"errors"
	"runtime"
	"slices"
	"syscall"
)

// onWindows has the numbers that Windows returns in place of an error of Unix.
var onWindows = map[syscall.Errno][]syscall.Errno{
	syscall.EADDRINUSE:    {10048},            // WSAEADDRINUSE
	syscall.EADDRNOTAVAIL: {10049},            // WSAEADDRNOTAVAIL
	syscall.ECONNREFUSED:  {10061, 1225},      // WSAECONNREFUSED, ERROR_CONNECTION_REFUSED
	syscall.ECONNRESET:    {10054, 10053, 64}, // WSAECONNRESET, WSAECONNABORTED, ERROR_NETNAME_DELETED
	syscall.EPIPE:         {10058, 109, 232},  // WSAESHUTDOWN, ERROR_BROKEN_PIPE, ERROR_NO_DATA
}

// Is reports whether err wraps the error number, or its counterpart on this system.
func Is(err error, number syscall.Errno) bool {
	if errors.Is(err, number) {
		return true
	}

	found, hasNumber := errors.AsType[syscall.Errno](err)
	return hasNumber && runtime.GOOS == "windows" && slices.Contains(onWindows[number], found)
}
