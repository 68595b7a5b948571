package snapshot

// Stored returns the rows of stored.yaml.
var Stored = stored
