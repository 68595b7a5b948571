package tomcat

import (
	"bytes"
	"errors"
	"io"
	"mime/multipart"
	"net/http"
	"strconv"

	"github.com/nacos-tck/nacos-tck/refserver/internal/java"
)

// Maximum sizes of multipart bodies.
// Source: Spring Boot spring.servlet.multipart.max-request-size and max-file-size; measured 2.5.1, 3.0.3.
const (
	MaxUpload = 10 << 20
	maxPart   = 1 << 20
)

// MultipartError rejects a multipart body.
type MultipartError struct {
	summary string
	// class is the Java class of the cause, text its message, and deeper the message of the next cause or empty.
	class, text, deeper string
	// TooLarge is true for a body that is too large, false for a malformed one.
	TooLarge bool
}

func (e *MultipartError) Error() string { return e.summary }

// Causes returns the messages of the chain of exceptions, the outermost first. Some versions of Spring wrap the exception for a
// malformed body in another one.
func (e *MultipartError) Causes(wrapped bool) []string {
	cause := "org.apache.tomcat.util.http.fileupload." + e.class + ": " + e.text
	switch {
	case e.TooLarge:
		return []string{e.summary + "; nested exception is java.lang.IllegalStateException: " + cause, cause, e.text}
	case wrapped:
		return []string{e.summary + "; nested exception is java.io.IOException: " + cause, cause, e.text, e.deeper}
	}
	return []string{e.summary + "; nested exception is " + cause, e.text, e.deeper}
}

func tooLarge(class, text string) *MultipartError {
	return &MultipartError{summary: "Maximum upload size exceeded", class: class, text: text, TooLarge: true}
}

func malformed(class, text, deeper string) *MultipartError {
	return &MultipartError{summary: "Failed to parse multipart servlet request", class: class, text: text, deeper: deeper}
}

const endedStream = "Stream ended unexpectedly"

func interrupted() *MultipartError {
	return malformed("impl.IOFileUploadException", "Processing of multipart/form-data request failed. "+endedStream, endedStream)
}

// addParts adds the parts of a multipart body, or none if one of them is unreadable.
func (f *Form) addParts(r *http.Request, boundary string) *MultipartError {
	switch {
	case r.ContentLength > MaxUpload:
		return tooLarge("impl.SizeLimitExceededException", "the request was rejected because its size ("+
			strconv.FormatInt(r.ContentLength, 10)+") exceeds the configured maximum ("+strconv.Itoa(MaxUpload)+")")
	case boundary == "":
		return malformed("FileUploadException", "the request was rejected because no multipart boundary was found", "")
	}
	parts := Form{First: map[string]string{}}
	var seen bytes.Buffer
	reader := multipart.NewReader(io.TeeReader(io.LimitReader(r.Body, MaxUpload+1), &seen), boundary)
	for range maxParams {
		part, err := reader.NextPart()
		if errors.Is(err, io.EOF) {
			if begins := "--" + boundary; bytes.Contains(seen.Bytes(), []byte(begins)) && !bytes.Contains(seen.Bytes(), []byte(begins+"--")) {
				return malformed("FileUploadException", endedStream, endedStream)
			}
			break
		}
		if err != nil {
			return interrupted()
		}
		if err := parts.addPart(part); err != nil {
			return err
		}
	}
	f.File = parts.File
	for name, value := range parts.First {
		values := parts.Repeated[name]
		if values == nil {
			values = []string{value}
		}
		for _, value := range values {
			f.put(name, value)
		}
	}
	return nil
}

func (f *Form) addPart(part *multipart.Part) *MultipartError {
	value, err := io.ReadAll(io.LimitReader(part, maxPart+1))
	switch {
	case err != nil:
		return interrupted()
	case len(value) > maxPart:
		return tooLarge("impl.FileSizeLimitExceededException", "The field "+part.FormName()+" exceeds its maximum permitted size of "+strconv.Itoa(maxPart)+" bytes.")
	case part.FileName() == "":
		f.put(part.FormName(), java.UTF8(string(value)))
	case part.FormName() == "file" && f.File == nil:
		f.File = value
	}
	return nil
}
