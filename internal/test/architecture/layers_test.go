package architecture

import (
	"go/ast"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// A rule forbids the packages in some folders to import those in others, directly or through other packages.
type rule struct {
	says string
	// from and never are folders. The packages in except are free of the rule, on either side.
	from, never, except []string
}

// tree has the folders of the module from the top to the bottom. The small libraries in internal lie below all of them.
var tree = []string{
	"cmd", "upgrade", "chaos", "clients", "doctor", "bench", "conformance", "operations", "fixtures", "refserver", "decision", "reports", "wire",
}

var (
	// ofServers are the products that test servers. The product clients drives the reference server itself.
	ofServers = []string{"bench", "chaos", "conformance", "doctor"}
	products  = append([]string{"clients"}, ofServers...)
	// serverData describes release lines, states and mutants of the reference server, and links none of its code.
	serverData = []string{"refserver/behaviour", "refserver/mutants", "refserver/seed"}
	domains    = below("refserver/internal", "accounts", "config", "locks", "naming", "ownedlocks")
	transports = below("refserver/internal", "grpcapi", "httpapi", "udppush")
	httpAreas  = below("refserver/internal/httpapi", "authapi", "configapi", "coreapi", "mcpapi", "namingapi")
)

var rules = slices.Concat(
	downward(tree),
	[]rule{
		{says: "the libraries in internal know no product", from: []string{"internal"}, never: tree, except: []string{"internal/test"}},
		{
			says: "to the products that test servers, the reference server is one more target",
			from: ofServers, never: []string{"refserver"}, except: serverData,
		},
		{says: "the engine knows nothing about Nacos", from: []string{"conformance/engine"}, never: []string{"fixtures", "wire"}},
		{
			says:  "the sweep judges its cases without the code that sends them",
			from:  []string{"conformance/internal/sweep/judge"},
			never: below("conformance/internal", "client", "sweep/aging", "sweep/send"),
		},
		{says: "domains know no transport", from: domains, never: transports},
	},
	independent("products share only the engine and the catalogue", products, "conformance/engine", "conformance/requirements"),
	independent("transports share only the domains", transports),
	independent("areas of the HTTP API do not know each other", httpAreas),
)

func below(parent string, names ...string) (folders []string) {
	for _, name := range names {
		folders = append(folders, path.Join(parent, name))
	}
	return folders
}

// downward returns the rules that no folder imports a folder above it.
func downward(folders []string) (all []rule) {
	for i := range folders {
		all = append(all, rule{says: "each folder imports only those below it", from: folders[i : i+1], never: folders[:i]})
	}
	return all
}

// independent returns the rules that no folder imports any of the others.
func independent(says string, folders []string, except ...string) (all []rule) {
	for i := range folders {
		others := slices.Concat(folders[:i], folders[i+1:])
		all = append(all, rule{says: says, from: folders[i : i+1], never: others, except: except})
	}
	return all
}

func TestLayers(t *testing.T) {
	imported := readImports(t)
	for _, r := range rules {
		for _, folder := range slices.Concat(r.from, r.never, r.except) {
			if _, err := os.Stat(filepath.Join(root, folder)); err != nil {
				t.Errorf("the rule %q names a folder that does not exist: %v", r.says, err)
			}
		}
		for _, chain := range r.violations(imported) {
			t.Errorf("%s, but: %s", r.says, strings.Join(chain, " → "))
		}
	}
}

func TestEachFolderHasAPlaceInTheTree(t *testing.T) {
	for pkg := range readImports(t) {
		if !isIn(pkg, tree...) && !isIn(pkg, "internal") {
			t.Errorf("expected %s in a folder of the tree: %v", pkg, tree)
		}
	}
}

func TestRulesSeeIndirectImports(t *testing.T) {
	r := rule{from: []string{"low"}, never: []string{"high"}, except: []string{"high/data", "low/test"}}
	imported := graph{"low/a": {"middle"}, "middle": {"high/b"}, "low/b": {"high/data", "higher"}, "low/test": {"high/b"}}
	want := [][]string{{"low/a", "middle", "high/b"}}
	if found := r.violations(imported); !slices.EqualFunc(found, want, slices.Equal) {
		t.Errorf("expected %v, found %v", want, found)
	}
}

// TestInternalStaysSmall: a newcomer should be able to read the list of its folders.
func TestInternalStaysSmall(t *testing.T) {
	const mostFolders = 20
	entries, err := os.ReadDir(filepath.Join(root, "internal"))
	if err != nil || len(entries) > mostFolders {
		t.Errorf("expected at most %d folders in internal, found %d (%v): put a package below its only user", mostFolders, len(entries), err)
	}
}

// graph has the packages of this module that each package imports.
type graph map[string][]string

// readImports reads the files for all systems. It leaves out tests.
func readImports(t *testing.T) graph {
	imported := graph{}
	eachFile(t, func(file string, source *ast.File) {
		if strings.HasSuffix(file, "_test.go") {
			return
		}
		for _, name := range imports(source) {
			if inside, isOurs := strings.CutPrefix(name, module+"/"); isOurs {
				imported[path.Dir(file)] = append(imported[path.Dir(file)], inside)
			}
		}
	})
	return imported
}

// violations returns the shortest chain of forbidden imports for each package that has one.
func (r rule) violations(imported graph) (chains [][]string) {
	isForbidden := func(pkg string) bool { return isIn(pkg, r.never...) && !isIn(pkg, r.except...) }
	for _, pkg := range slices.Sorted(maps.Keys(imported)) {
		if !isIn(pkg, r.from...) || isIn(pkg, r.except...) {
			continue
		}
		if chain := imported.shortestChain(pkg, isForbidden); chain != nil {
			chains = append(chains, chain)
		}
	}
	return chains
}

// shortestChain returns the imports that lead from a package to a wanted one, or nil.
func (g graph) shortestChain(from string, isWanted func(string) bool) []string {
	seen := map[string]bool{from: true}
	for queue := [][]string{{from}}; len(queue) > 0; queue = queue[1:] {
		chain := queue[0]
		last := chain[len(chain)-1]
		if isWanted(last) {
			return chain
		}
		for _, next := range g[last] {
			if !seen[next] {
				seen[next] = true
				queue = append(queue, slices.Concat(chain, []string{next}))
			}
		}
	}
	return nil
}
