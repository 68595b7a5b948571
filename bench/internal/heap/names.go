package heap

import (
	"regexp"
	"strings"
)

var (
	// generatedPart matches what differs between processes in the names of generated classes.
	generatedPart = regexp.MustCompile(`(\$\$Lambda|CGLIB|\$Proxy|Generated\w+Accessor|jdk\.proxy)[$\d][$\da-f]*|/\w+$`)
	primitives    = map[string]string{"B": "byte", "C": "char", "D": "double", "F": "float", "I": "int", "J": "long", "S": "short", "Z": "boolean"}

	// hiddenAddress ends the name of a hidden class in a dump. A histogram has a slash in place of the plus sign.
	hiddenAddress = regexp.MustCompile(`[+/](0x[\da-f]+|\d+)(;?)$`)

	ofJDK = regexp.MustCompile(`^(java|javax|jdk|sun|com\.sun)\.|^[a-z]+\[`)
	// container matches the collections and caches of libraries and servers, with their nested classes.
	container = regexp.MustCompile(`(Map|Cache|Queue|Deque|List|Set|Table)(\$[^.]*)?$|\$\$Lambda|\[]$`)
	// pool matches the classes that keep buffers for later use. Their number follows the largest load so far.
	pool = regexp.MustCompile(`^org\.apache\.(coyote|tomcat\.util|catalina\.connector|derby)\.|\.netty\.(buffer\.|util\.Recycler)|` +
		`^java\.lang\.ThreadLocal\$ThreadLocalMap$|\.InternalThreadLocalMap$`)
	// backReference matches the fields that the compiler gives to inner classes and lambdas.
	backReference = regexp.MustCompile(`^(this|arg|val)\$`)
)

// ClassName returns the name of a class in a histogram as Java's source code has it. The name is the same in each process.
func ClassName(name string) string {
	element := strings.TrimLeft(name, "[")
	dimensions := len(name) - len(element)
	if primitive, isPrimitive := primitives[element]; isPrimitive && dimensions > 0 {
		element = primitive
	} else if dimensions > 0 {
		element = strings.TrimSuffix(strings.TrimPrefix(element, "L"), ";")
	}
	return generatedPart.ReplaceAllString(element, "$1") + strings.Repeat("[]", dimensions)
}

// IsOfJDK reports whether a result of ClassName belongs to Java itself.
func IsOfJDK(class string) bool { return ofJDK.MatchString(class) }

// nameInDump is ClassName for the form "java/lang/String".
func nameInDump(name string) string {
	return ClassName(strings.ReplaceAll(hiddenAddress.ReplaceAllString(name, "$2"), "/", "."))
}
