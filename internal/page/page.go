// Package page has the frame of all HTML pages: one file that needs no network, with one style sheet for screens, phones, dark
// mode and paper. Report adds the layout that the pages of all runs share.
package page

import (
	"crypto/sha256"
	_ "embed"
	"encoding/base64"
	"fmt"
	"html"
	"html/template"
	"io"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

//go:embed style.css
var style string

// Page is an HTML file. Its texts come from servers and users: only the template and the script of the page are interpreted.
type Page struct {
	Title string
	// Content is the template of the body, executed with Data.
	Content *template.Template
	Data    any
	// Script is optional. The page must be readable without it.
	Script string
}

// Write writes the page. Invisible characters of its texts become visible escapes.
func (p Page) Write(w io.Writer) error {
	var content strings.Builder
	if err := p.Content.Execute(&content, p.Data); err != nil {
		return err
	}
	policy := "default-src 'none'; style-src 'unsafe-inline'; img-src data:"
	scriptElement := ""
	if p.Script != "" {
		hash := sha256.Sum256([]byte(p.Script))
		policy += "; script-src 'sha256-" + base64.StdEncoding.EncodeToString(hash[:]) + "'"
		scriptElement = "<script>" + p.Script + "</script>\n"
	}
	title := html.EscapeString(p.Title)
	_, err := fmt.Fprintf(w, `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="%s">
<link rel="icon" href="data:,">
<title>%s</title>
<style>
%s</style>
</head>
<body>
<main>
%s</main>
%s</body>
</html>
`, policy, plaintext.Escape(title), style, plaintext.Escape(content.String()), scriptElement)
	return err
}
