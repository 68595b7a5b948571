package wire

// CodeDisconnected is the error code that a client reports when it has no connection.
//
// Deprecated: use the fields Code and Err of GRPCExchange.
const CodeDisconnected = -401

// orToken serves the deprecated field Token of options.
func orToken(c Credentials, token string) Credentials {
	if c == nil && token != "" {
		return Token(token)
	}
	return c
}
