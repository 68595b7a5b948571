package tomcat

import (
	"errors"
	"io"
	"mime"
	"net/http"
	"net/url"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/java"
)

const (
	// MaxForm is the maximum size of the form of a POST. A larger form is ignored.
	// Source: Tomcat maxPostSize; measured 1.4.8, 2.5.1, 3.0.3.
	MaxForm = 2 << 20
	// maxFilteredForm is the maximum size of forms of other methods, which a filter of Spring reads. A larger form is ignored.
	// Real servers have no limit: 1.4.8, 2.5.1 and 3.0.3 read 11 MiB.
	maxFilteredForm = 32 << 20
	// maxParams is the maximum number of parameters in the query and the form of a POST. Further ones are ignored.
	// Source: Tomcat maxParameterCount; measured 2.5.1, 3.0.3.
	maxParams = 10_000
	// smallForm is the maximum Content-Length for which memory is allocated before the form arrives.
	smallForm = 64 << 10
)

// Form has the parameters in the query and the body of a request.
type Form struct {
	// First has the first value of each parameter, Repeated all values of repeated parameters.
	First    map[string]string
	Repeated map[string][]string
	// Brackets is true if a parameter name ends in [].
	Brackets bool
	// File is the first uploaded file named file, nil for none.
	File []byte
	// Multipart is the error of reading a multipart body.
	Multipart *MultipartError

	// left is the number of parameters that can be added.
	left int
}

// ErrChunks rejects a body with invalid chunks, or one that does not arrive.
var ErrChunks = errors.New("Invalid chunk header") // Tomcat's message

// ReadQuery reads the parameters in the query of a request.
func ReadQuery(r *http.Request) Form {
	f := Form{First: map[string]string{}, left: maxParams}
	f.add(r.URL.RawQuery)
	return f
}

// ReadForm reads the parameters of a request. It ignores all bodies if bodies is false.
// It fails with ErrChunks, and for malformed escapes in the form of a PUT, PATCH or DELETE.
func ReadForm(r *http.Request, bodies bool) (f Form, err error) {
	f = ReadQuery(r)
	if r.Body == nil || r.Body == http.NoBody || !bodies {
		return f, nil
	}
	kind, parameters, _ := mime.ParseMediaType(r.Header.Get("Content-Type"))
	switch {
	case kind == "multipart/form-data":
		f.Multipart = f.addParts(r, parameters["boundary"])
	case kind != "application/x-www-form-urlencoded":
	case r.Method == http.MethodPost:
		text, err := readForm(r, MaxForm)
		f.add(text)
		return f, err
	case r.Method == http.MethodPut, r.Method == http.MethodPatch, r.Method == http.MethodDelete:
		text, err := readForm(r, maxFilteredForm)
		if err != nil {
			return f, err
		}
		if strings.EqualFold(parameters["charset"], "iso-8859-1") {
			return f, f.addFiltered(text, fromLatin1)
		}
		return f, f.addFiltered(text, java.UTF8)
	}
	return f, nil
}

// readForm reads a form. It returns empty text if the form is too large.
func readForm(r *http.Request, most int64) (string, error) {
	var text []byte
	var err error
	if size := r.ContentLength; size > 0 && size <= smallForm {
		text = make([]byte, size)
		_, err = io.ReadFull(r.Body, text)
	} else {
		text, err = io.ReadAll(io.LimitReader(r.Body, most+1))
	}
	switch {
	case err != nil:
		return "", ErrChunks
	case int64(len(text)) > most:
		return "", nil
	}
	return string(text), nil
}

// add adds encoded pairs. It ignores malformed ones.
func (f *Form) add(encoded string) {
	for pair := range strings.SplitSeq(encoded, "&") {
		if pair == "" {
			continue
		}
		if f.left--; f.left < 0 {
			return
		}
		name, value, _ := strings.Cut(pair, "=")
		name, err := url.QueryUnescape(name)
		if err != nil || name == "" {
			continue
		}
		if value, err = url.QueryUnescape(value); err == nil {
			f.put(name, java.UTF8(value))
		}
	}
}

// addFiltered adds encoded pairs. It fails for malformed escapes.
func (f *Form) addFiltered(encoded string, decode func(string) string) error {
	for pair := range strings.SplitSeq(encoded, "&") {
		name, value, _ := strings.Cut(pair, "=")
		for _, part := range []*string{&name, &value} {
			if bad := BadEscape(*part); bad != "" {
				return errors.New(bad)
			}
			text, _ := url.QueryUnescape(*part) // all escapes are valid
			*part = decode(text)
		}
		if name != "" {
			f.put(name, value)
		}
	}
	return nil
}

func (f *Form) put(name, value string) {
	f.Brackets = f.Brackets || strings.HasSuffix(name, "[]")
	first, taken := f.First[name]
	if !taken {
		f.First[name] = value
		return
	}
	if f.Repeated == nil {
		f.Repeated = map[string][]string{}
	}
	if f.Repeated[name] == nil {
		f.Repeated[name] = []string{first}
	}
	f.Repeated[name] = append(f.Repeated[name], value)
}

func fromLatin1(text string) string {
	runes := make([]rune, 0, len(text))
	for _, b := range []byte(text) {
		runes = append(runes, rune(b))
	}
	return string(runes)
}

// BadEscape returns the message of java.net.URLDecoder for the first malformed escape, empty if there is none.
func BadEscape(text string) string {
	for {
		_, rest, found := strings.Cut(text, "%")
		switch {
		case !found:
			return ""
		case len(rest) < 2:
			return "URLDecoder: Incomplete trailing escape (%) pattern"
		}
		if i := strings.IndexFunc(rest[:2], isNotHex); i >= 0 {
			return `URLDecoder: Illegal hex characters in escape (%) pattern - Error at index ` + strconv.Itoa(i) + ` in: "` + rest[:2] + `"`
		}
		text = rest[2:]
	}
}

func isNotHex(r rune) bool { return !strings.ContainsRune("0123456789abcdefABCDEF", r) }
