// Package reference has the tests that run the matrix of deployments on reference servers, in memory and in virtual time.
package reference
