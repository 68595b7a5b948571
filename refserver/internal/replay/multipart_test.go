package replay

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"mime/multipart"
	"strings"
)

// multipartBody is a form with a file.
type multipartBody struct {
	Fields object      `yaml:"fields" json:"fields,omitempty"`
	File   *uploadFile `yaml:"file" json:"file,omitempty"`
}

// uploadFile is a text, or a zip archive of texts.
type uploadFile struct {
	Name string  `yaml:"name" json:"name"`
	Text string  `yaml:"text" json:"text,omitempty"`
	Zip  *object `yaml:"zip" json:"zip,omitempty"`
}

// multipart replaces the variables in m.
func (v *variables) multipart(m *multipartBody) *multipartBody {
	replaced := &multipartBody{Fields: v.object(m.Fields)}
	if m.File != nil {
		replaced.File = &uploadFile{Name: v.text(m.File.Name), Text: v.text(m.File.Text)}
		if m.File.Zip != nil {
			replaced.File.Zip = new(v.object(*m.File.Zip))
		}
	}
	return replaced
}

func (m *multipartBody) encode() (body []byte, contentType string, err error) {
	var b bytes.Buffer
	form := multipart.NewWriter(&b)
	for _, field := range m.Fields {
		if err := form.WriteField(field.key, fmt.Sprint(field.value)); err != nil {
			return nil, "", err
		}
	}
	if m.File != nil {
		content, err := m.File.content()
		if err != nil {
			return nil, "", err
		}
		file, err := form.CreateFormFile("file", m.File.Name)
		if err != nil {
			return nil, "", err
		}
		if _, err := file.Write(content); err != nil {
			return nil, "", err
		}
	}
	err = form.Close() // writes the last boundary
	return b.Bytes(), form.FormDataContentType(), err
}

func (f *uploadFile) content() ([]byte, error) {
	if f.Zip == nil {
		return []byte(f.Text), nil
	}
	var b bytes.Buffer
	archive := zip.NewWriter(&b)
	for _, entry := range *f.Zip {
		w, err := archive.Create(entry.key)
		if err != nil {
			return nil, err
		}
		if _, err := io.WriteString(w, fmt.Sprint(entry.value)); err != nil {
			return nil, err
		}
	}
	err := archive.Close()
	return b.Bytes(), err
}

// unzip returns the texts in a zip archive by their names.
func unzip(content []byte) (map[string]string, error) {
	archive, err := zip.NewReader(bytes.NewReader(content), int64(len(content)))
	if err != nil {
		return nil, err
	}
	entries := map[string]string{}
	for _, f := range archive.File {
		r, err := f.Open()
		if err != nil {
			return nil, err
		}
		text, err := io.ReadAll(r)
		if err != nil {
			return nil, err
		}
		entries[f.Name] = strings.ToValidUTF8(string(text), "\uFFFD")
	}
	return entries, nil
}
