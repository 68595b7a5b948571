package yamlfile

import (
	"slices"
	"strings"

	"github.com/goccy/go-yaml/parser"
	"github.com/goccy/go-yaml/scanner"
	"github.com/goccy/go-yaml/token"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
)

// tokens returns the tokens of the file without comments. Of a prefix, it returns those that the rest cannot change.
func (d *decoder) tokens() (token.Tokens, error) {
	if err := d.checkRepeats(); err != nil {
		return nil, err
	}
	tokens := scan(d.text)
	if invalid := tokens.InvalidToken(); d.prefix && (invalid == nil || isCutOff(d.text, invalid)) {
		tokens = complete(tokens)
	}
	markers := 0
	for _, t := range tokens {
		switch t.Type {
		case token.InvalidType:
			return nil, d.syntaxError(t.Position.Line, t.Error)
		case token.DocumentHeaderType, token.DocumentEndType:
			if markers++; markers > maxDepth { // the library groups documents by recursion
				return nil, d.errorAt(t.Position.Line, "%w", inputfile.Exceeded("one document"))
			}
		}
	}
	return tokens, nil
}

func scan(text string) token.Tokens {
	var s scanner.Scanner
	s.Init(text)
	tokens, _ := s.Scan() // it ends at the first mistake, with an invalid token
	return slices.DeleteFunc(tokens, func(t *token.Token) bool { return t.Type == token.CommentType })
}

// isValidDirective lets the library parse the tokens from % to ---.
func isValidDirective(tokens token.Tokens) bool {
	end := slices.IndexFunc(tokens, func(t *token.Token) bool { return t.Type == token.DocumentHeaderType })
	_, err := parser.Parse(tokens[:min(end+1, maxDepth)], 0)
	return err == nil
}

// isCutOff reports whether a token may be invalid only because the prefix ends.
func isCutOff(prefix string, invalid *token.Token) bool {
	if strings.HasPrefix(invalid.Error, "could not find end character") {
		return true
	}
	const lookahead = 64 // more than the scanner needs
	again := scan(prefix[:max(0, len(prefix)-lookahead)]).InvalidToken()
	return again == nil || again.Error != invalid.Error || *again.Position != *invalid.Position
}

// complete cuts the tokens of a prefix before the last key or value, which may go on.
func complete(tokens token.Tokens) token.Tokens {
	const longestValue, longestKey = 16, 1024 // in tokens, and in bytes for a key of a struct
	for i := len(tokens) - 2; i >= max(0, len(tokens)-longestValue); i-- {
		switch tokens[i].Type {
		case token.MappingValueType, token.SequenceEntryType, token.CollectEntryType, token.SequenceStartType, token.MappingStartType:
			return tokens[:i+1]
		}
	}
	isLong := func(t *token.Token) bool { return len(strings.TrimSpace(t.Value)) > longestKey }
	if len(tokens) > longestValue || slices.ContainsFunc(tokens, isLong) {
		return tokens // text without structure is wrong however it goes on
	}
	return nil
}

// checkRepeats limits the three patterns for which the scanner needs quadratic time.
func (d *decoder) checkRepeats() error {
	line := 1
	emptyLines := 0
	tabs := 0
	angles := 0
	for i := range len(d.text) {
		switch c := d.text[i]; {
		case c == ' ', c == '\r' && strings.HasPrefix(d.text[i:], "\r\n"):
		case c == '\n', c == '\r':
			line = line + 1
			emptyLines = emptyLines + 1
			tabs = 0
			angles = 0
		case c == '\t':
			tabs++
		case c == '<':
			emptyLines = 0
			angles = angles + 1
		default:
			emptyLines = 0
			angles = 0
		}
		if max(emptyLines-1, tabs, angles) > maxRepeats {
			return d.errorAt(line, "%w", inputfile.Exceeded("at most %d empty lines in a row, < in a row, or tabs in a line", maxRepeats))
		}
	}
	return nil
}
