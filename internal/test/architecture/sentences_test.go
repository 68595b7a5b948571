package architecture

import (
	_ "embed"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

//go:embed searches.txt
var allowedSearches string

// TestNoCodeSearchesOurSentences: rewording a message must not change what the program does.
func TestNoCodeSearchesOurSentences(t *testing.T) {
	packages := map[string]map[string]*ast.File{}
	eachFile(t, func(file string, source *ast.File) {
		// The reference server and its mutants have the texts of Nacos. The operator reads runbooks as a person does.
		if isTest(file) || path.Base(file) == "earlier.go" || isIn(file, "refserver", "internal/test/operator") {
			return
		}

		if packages[path.Dir(file)] == nil {
			packages[path.Dir(file)] = map[string]*ast.File{}
		}
		packages[path.Dir(file)][file] = source
	})

	var found []string
	for _, files := range packages {
		found = append(found, sentenceSearches(files)...)
	}
	slices.Sort(found)

	allowed := strings.FieldsFunc(allowedSearches, func(r rune) bool { return r == '\n' || r == '\r' })
	for _, search := range slices.Compact(slices.Clone(found)) {
		if !slices.Contains(allowed, search) {
			t.Errorf("expected a typed field, found a search in a sentence. If another program has written it, add this to searches.txt:\n%s", search)
		}
	}
	for _, line := range allowed {
		if !strings.HasPrefix(line, "#") && !slices.Contains(found, line) {
			t.Errorf("the code no longer has this search; remove it from searches.txt: %s", line)
		}
	}
}

func TestSearchesInSentencesAreRecognized(t *testing.T) {
	const declarations = "package p; const tooSlow = `it was ` + `slow`; var took = regexp.MustCompile(`(\\d+) s after`);"

	for statement, isSearch := range map[string]bool{
		`strings.Contains(c.Reason, "--user")`:             true,
		`strings.Contains(strings.ToLower(c.Reason), "x")`: true,
		`strings.HasPrefix(first.Reason, second.Reason)`:   true,
		`strings.Contains(err.Error(), "GBK")`:             true,
		`strings.Cut(s, " It has left out")`:               true,
		`bytes.Contains(s, []byte("left out"))`:            true,
		`strings.HasSuffix(s, tooSlow)`:                    true,
		`slices.Contains(all, tooSlow)`:                    true,
		`took.FindStringSubmatch(s)`:                       true,
		`other.MatchString(f.Title)`:                       true,
		`_ = kind == tooSlow`:                              false,
		`_ = s == "not run"`:                               true,
		`_ = c.Reason == tooSlow`:                          true,
		`_ = c.Reason != reports.ReasonNewCheck`:           true,
		`switch s { case "not run": }`:                     true,
		`strings.Contains(x.Body, "data not exist")`:       false,
		`strings.Cut(c.Reason, "\n")`:                      false,
		`strings.HasPrefix(c.ID, "chaos.")`:                false,
		`_ = c.Reason == ""`:                               false,
		`_ = a.Reason == b.Reason`:                         false,
		`_ = c.Code == "too-late"`:                         false,
	} {
		source, err := parser.ParseFile(token.NewFileSet(), "", declarations+"func f() {"+statement+"}", 0)
		if err != nil {
			t.Fatal(err)
		}

		if found := sentenceSearches(map[string]*ast.File{"p.go": source}); (len(found) > 0) != isSearch {
			t.Errorf("%s: expected a search: %t, found %q", statement, isSearch, found)
		}
	}
}

var (
	searchFunction = regexp.MustCompile(`^(strings|bytes)\.(Contains|Count|Cut|EqualFold|(Last)?Index|Split\w*|\w+(Prefix|Suffix))$`)
	searchMethod   = regexp.MustCompile(`\.(MatchString|Find(All)?String\w*|ReplaceAllString)$`)

	// sentenceName matches the expressions that hold a sentence, and bodyName the expressions that hold the answer of a server.
	sentenceName = regexp.MustCompile(`(?i:\b(reason|sentence|title|description|detail|why|note|warning|doubt|advice))($|[ )])|` +
		`\.(Text|Problem|Violation|Error\(\))($|[ )])`)
	bodyName = regexp.MustCompile(`(?i)\bbody\b`)

	phrase       = regexp.MustCompile(`[a-z]{2} | [a-z]{2}`)
	punctuation  = regexp.MustCompile(`^"(\\.|[^a-zA-Z])*"$`)
	importedText = regexp.MustCompile(`^string\(\w+\.[A-Z]\w+\)$|^\w+\.Reason\w+$`)
)

// sentenceSearches returns the searches in the files of one package. It knows no types: it goes by the names of what is searched, and by
// the words that are searched for.
func sentenceSearches(files map[string]*ast.File) (found []string) {
	declared := declaredValues(files)
	for name, source := range files {
		ast.Inspect(source, func(n ast.Node) bool {
			for _, search := range declared.searchesIn(n) {
				found = append(found, name+": "+types.ExprString(search))
			}
			return true
		})
	}
	return found
}

// values are the constants and variables of a package, by name.
type values map[string]ast.Expr

func declaredValues(files map[string]*ast.File) values {
	declared := values{}
	for _, source := range files {
		ast.Inspect(source, func(n ast.Node) bool {
			if spec, isValue := n.(*ast.ValueSpec); isValue && spec.Type == nil { // a constant with a type is a typed field's value
				for i, value := range spec.Values {
					declared[spec.Names[i].Name] = value
				}
			}

			_, isFunction := n.(*ast.FuncDecl)
			return !isFunction
		})
	}
	return declared
}

func (v values) searchesIn(n ast.Node) []ast.Expr {
	switch n := n.(type) {
	case *ast.CallExpr:
		if v.isSearchingCall(n) {
			return []ast.Expr{n}
		}
	case *ast.BinaryExpr:
		isComparison := n.Op == token.EQL || n.Op == token.NEQ
		if isComparison && (v.comparesSentence(n.X, n.Y) || v.comparesSentence(n.Y, n.X)) {
			return []ast.Expr{n}
		}
	case *ast.CaseClause:
		return slices.DeleteFunc(slices.Clone(n.List), func(x ast.Expr) bool { return !isLiteralPhrase(x) })
	}
	return nil
}

func (v values) isSearchingCall(call *ast.CallExpr) bool {
	function, isSelector := call.Fun.(*ast.SelectorExpr)
	if !isSelector || len(call.Args) == 0 {
		return false
	}

	switch name := types.ExprString(function); {
	case name == "slices.Contains", name == "slices.Index":
		return v.isPhrase(call.Args[1])
	case searchFunction.MatchString(name):
		return v.searchesSentence(call.Args[0], call.Args[1])
	case name == "regexp.MatchString":
		return v.searchesSentence(call.Args[1], call.Args[0])
	case searchMethod.MatchString(name):
		return v.searchesSentence(call.Args[0], function.X)
	}
	return false
}

func (v values) searchesSentence(text, wanted ast.Expr) bool {
	return (matches(sentenceName, text) && !matches(punctuation, wanted)) || (v.isPhrase(wanted) && !matches(bodyName, text))
}

// comparesSentence allows a named constant with words as the value of a kind or an event, but not as a sentence.
func (v values) comparesSentence(text, wanted ast.Expr) bool {
	if !v.isPhrase(wanted) && !isImportedText(wanted) {
		return false
	}
	return matches(sentenceName, text) || (isLiteralPhrase(wanted) && !matches(bodyName, text))
}

func isLiteralPhrase(x ast.Expr) bool { return values{}.isPhrase(x) }

func isImportedText(x ast.Expr) bool { return matches(importedText, x) }

func matches(pattern *regexp.Regexp, x ast.Expr) bool {
	return pattern.MatchString(types.ExprString(x))
}

// isPhrase reports whether an expression is a constant text or pattern with a word next to a space.
func (v values) isPhrase(x ast.Expr) bool {
	switch x := x.(type) {
	case *ast.BasicLit:
		text, _ := strconv.Unquote(x.Value) // a number has no text
		return phrase.MatchString(text)
	case *ast.Ident:
		return v.isPhrase(v[x.Name])
	case *ast.BinaryExpr:
		return x.Op == token.ADD && (v.isPhrase(x.X) || v.isPhrase(x.Y))
	case *ast.CallExpr:
		return slices.Contains([]string{"[]byte", "string", "regexp.MustCompile"}, types.ExprString(x.Fun)) && v.isPhrase(x.Args[0])
	}
	return false
}
