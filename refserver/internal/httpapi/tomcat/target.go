// Package tomcat imitates Tomcat, the web server of Nacos: the requests that it rejects, how it reads parameters and multipart
// bodies, and its error pages.
package tomcat

import (
	"net/http"
	"regexp"
	"strings"
)

// maxHeaders is the maximum number of headers of a request. Source: Tomcat maxHeaderCount; measured 1.4.8, 2.5.1, 3.0.3.
const maxHeaders = 100

// RefusalStatus returns the error status for a request that Tomcat rejects, 0 if it accepts it.
func RefusalStatus(r *http.Request) int {
	switch {
	case r.Method == http.MethodConnect:
		return http.StatusNotImplemented
	case !isLegal(r.RequestURI), leavesRoot(r.URL.EscapedPath()), headerCount(r) > maxHeaders:
		return http.StatusBadRequest
	}
	return 0
}

// headerCount counts the headers of a request, including Host and Transfer-Encoding, which net/http keeps elsewhere.
func headerCount(r *http.Request) int {
	n := 1 + len(r.TransferEncoding)
	for _, values := range r.Header {
		n += len(values)
	}
	return n
}

// leavesRoot reports whether a path leads above the root.
func leavesRoot(path string) bool {
	if !strings.Contains(path, "..") {
		return false
	}
	depth := 0
	for segment := range strings.SplitSeq(strings.TrimPrefix(path, "/"), "/") {
		switch segment {
		case "..":
			if depth--; depth < 0 {
				return true
			}
		case ".", "":
		default:
			depth++
		}
	}
	return false
}

// isLegal reports whether Tomcat accepts all characters of a request target.
func isLegal(target string) bool {
	for i := range len(target) {
		if isIllegal(target[i]) {
			return false
		}
	}
	path, query, _ := strings.Cut(target, "?")
	hasIllegalEscape := strings.Contains(path, "%") && illegalEscapes.MatchString(path)
	return !hasIllegalEscape && !strings.Contains(query, "[") && !strings.Contains(query, "]")
}

// illegalEscapes matches encoded characters that Tomcat rejects in a path.
var illegalEscapes = regexp.MustCompile(`(?i)%(2f|5c|00)`)

func isIllegal(r byte) bool {
	switch r {
	case '"', '#', '<', '>', '\\', '^', '`', '{', '|', '}':
		return true
	}
	return r <= ' ' || r >= 0x7F
}
