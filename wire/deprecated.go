package wire

// CodeDisconnected is the error code that a client reports when it has no connection.
//
// Deprecated: use the fields Code and Err of GRPCExchange.
const CodeDisconnected = -401
