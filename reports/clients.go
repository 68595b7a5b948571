package reports

// clientStatements says which clients will work with the server.
func clientStatements(*Run) []Statement { return nil }
