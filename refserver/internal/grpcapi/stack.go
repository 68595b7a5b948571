package grpcapi

// callStack is about as much stack as the deepest of the frequent requests needs.
const callStack = 12 << 10

// growStack makes the stack of a new goroutine large enough for a call in one step. grpc-go starts a goroutine for each call, and the
// runtime would otherwise copy its stack several times, each time with more frames. Its pool of goroutines is no way out: the stream
// of each client would keep one of them.
//
//go:noinline
func growStack(at int) byte {
	var room [callStack]byte
	return room[at]
}
