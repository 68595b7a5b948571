package redact

import (
	"regexp"
	"strings"
)

const (
	spaces    = " \t\n"
	operators = ";&|()\n"
)

// word is a word of a shell command, without its quotes.
type word struct {
	decoded
	// from and to are its bounds in the command.
	from, to int
	// startsCommand is true after an operator such as ; or |.
	startsCommand bool
}

// shellText is a command as a shell reads it.
type shellText struct {
	words []word
	// quotes has, for each position of the command and for its end, the quote that is open there, or 0.
	quotes []byte
}

// splitWords also accepts a quote that is not closed.
func splitWords(command string) shellText {
	s := shellText{quotes: make([]byte, len(command)+1)}
	var next word
	for next.from < len(command) {
		if c := command[next.from]; strings.IndexByte(spaces+operators, c) >= 0 {
			next.startsCommand = next.startsCommand || strings.IndexByte(operators, c) >= 0
			next.from++
			continue
		}

		s.readWord(command, &next)
		s.words = append(s.words, next)
		next = word{from: next.to}
	}
	return s
}

// readWord completes a word of which only the start is known.
func (s shellText) readWord(command string, w *word) {
	var quote byte
	w.to = w.from
	for w.to < len(command) {
		i := w.to
		c := command[i]
		isEscape := c == '\\' && i+1 < len(command) && (quote == 0 || (quote == '"' && strings.IndexByte("\"\\$`", command[i+1]) >= 0))

		switch {
		case quote == 0 && strings.IndexByte(spaces+operators, c) >= 0:
			return
		case isEscape:
			w.add(command[i+1:i+2], i, i+2)
			w.to++
		case quote == 0 && (c == '\'' || c == '"'):
			quote = c
		case quote != 0 && c == quote:
			quote = 0
		default:
			w.keep(command, i, i+1)
		}
		w.to++
		s.quotes[w.to] = quote
	}
}

// inCommand moves a place from a word to the command. The place takes in the quotes around it if they are a pair.
func (s shellText) inCommand(w word, p place) place {
	earliest := w.from
	if p.from > 0 {
		earliest = w.ends[p.from-1]
	}
	latest := w.to
	if p.to < len(w.text) {
		latest = w.starts[p.to]
	}

	p.from = w.starts[p.from]
	p.to = w.ends[p.to-1]
	for from := earliest; from <= p.from; from++ {
		for to := latest; to >= p.to; to-- {
			if s.quotes[from] == s.quotes[to] {
				return place{from: from, to: to, secret: p.secret, isNumber: p.isNumber}
			}
		}
	}
	return p
}

var startsWithDollar = regexp.MustCompile(`^(\w+[: ])?\$`)

// isExpanded reports whether a place in a word only says where the shell takes the secret from: $VARIABLE or $(command).
func (s shellText) isExpanded(w word, p place) bool {
	prefix := startsWithDollar.Find(w.text[p.from:p.to])
	if prefix == nil {
		return false
	}

	dollar := p.from + len(prefix) - 1
	isEscaped := w.ends[dollar]-w.starts[dollar] > 1
	return !isEscaped && s.quotes[w.starts[dollar]] != '\''
}
