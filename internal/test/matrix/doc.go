// Package matrix runs the commands of nacos-tck on healthy deployments, and proves that their verdicts are right and that they do no
// harm. It has what is alike for all kinds of server:
//
//	plan/       the dimensions, their rules, and the choice of cells
//	reference/  cells of reference servers in virtual time, for "make check" and "make test-all"
//	official/   cells of official distributions, with the binary of nacos-tck
//	runner/     the program behind "make matrix", its stored results, and their page in docs/results
package matrix
