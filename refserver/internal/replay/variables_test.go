package replay

import (
	"crypto/md5"
	"encoding/hex"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
)

// variables are the values that the texts of a scenario refer to: ${name} is a variable, ${rep:x:300} is x 300 times, and
// ${md5:text} is the MD5 sum of text, in which variables are replaced first.
type variables struct {
	mu      sync.Mutex
	values  map[string]string
	unknown map[string]bool
}

func newVariables() *variables {
	return &variables{values: map[string]string{}, unknown: map[string]bool{}}
}

func (v *variables) set(name, value string) {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.values[name] = value
}

// check returns an error that names the variables that were used and never set.
func (v *variables) check() error {
	v.mu.Lock()
	defer v.mu.Unlock()
	if len(v.unknown) == 0 {
		return nil
	}
	return fmt.Errorf("the scenario uses variables that nothing sets: %s", strings.Join(slices.Sorted(maps.Keys(v.unknown)), ", "))
}

var (
	variable = regexp.MustCompile(`\$\{([\w.]+)\}`)
	repeated = regexp.MustCompile(`\$\{rep:([^:}]+):(\d+)\}`)
	summed   = regexp.MustCompile(`\$\{md5:([^}]*)\}`)
)

func (v *variables) text(s string) string {
	if !strings.Contains(s, "${") {
		return s
	}
	s = variable.ReplaceAllStringFunc(s, func(found string) string {
		name := found[2 : len(found)-1]
		v.mu.Lock()
		defer v.mu.Unlock()
		value, known := v.values[name]
		if !known {
			v.unknown[name] = true
			return found
		}
		return value
	})
	s = repeated.ReplaceAllStringFunc(s, func(found string) string {
		m := repeated.FindStringSubmatch(found)
		n, err := strconv.Atoi(m[2])
		if err != nil {
			return found
		}
		return strings.Repeat(m[1], n)
	})
	return summed.ReplaceAllStringFunc(s, func(found string) string {
		sum := md5.Sum([]byte(summed.FindStringSubmatch(found)[1]))
		return hex.EncodeToString(sum[:])
	})
}

// in replaces the variables in all texts of a value, keys included.
func (v *variables) in(value any) any {
	switch value := value.(type) {
	case string:
		return v.text(value)
	case object:
		return v.object(value)
	case []any:
		list := make([]any, len(value))
		for i := range value {
			list[i] = v.in(value[i])
		}
		return list
	}
	return value
}

func (v *variables) object(o object) object {
	if o == nil {
		return nil
	}
	replaced := make(object, len(o))
	for i, m := range o {
		replaced[i] = member{v.text(m.key), v.in(m.value)}
	}
	return replaced
}
