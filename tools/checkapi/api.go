package main

import (
	"go/token"
	"go/types"
	"strings"

	"golang.org/x/tools/go/packages"
)

// api is a whole module in the form of one package.
//
// Within a package, apidiff follows a renamed type: it pairs each old type with the one new type that has taken its place in all
// declarations, and compares their fields and methods. Across packages it compares only names. In one package a move is a renaming,
// so it gets the full comparison, and so do the types of internal packages that the API exposes.
// Types of other modules are still compared by name, without their type arguments.
type api struct {
	modulePath string
	// joined defines all types of the module. Its scope has the exported names of the importable packages, such as "API/wire.Host".
	joined *types.Package
	// names has the names in that scope by package.
	names map[string][]string
}

// exportedPrefix begins each name in the joined package, because apidiff ignores names that begin with a small letter.
const exportedPrefix = "API/"

// newAPI joins the packages of a module, which cannot be used afterwards.
func newAPI(own []*packages.Package) *api {
	a := &api{
		modulePath: own[0].Module.Path,
		joined:     types.NewPackage("", "api"),
		names:      map[string][]string{},
	}
	for _, p := range own {
		a.add(p)
	}
	return a
}

func (a *api) add(p *packages.Package) {
	path := strings.TrimPrefix(p.PkgPath, a.modulePath+"/")
	var exported []string
	for _, name := range p.Types.Scope().Names() {
		object := p.Types.Scope().Lookup(name)
		joinedName := exportedPrefix + path + "." + name
		if defined, isType := object.(*types.TypeName); isType && !defined.IsAlias() {
			// Every use of the type refers to this object, so all of them now see a type of the joined package.
			*defined = *types.NewTypeName(token.NoPos, a.joined, joinedName, defined.Type())
		}
		if isImportable(p) && token.IsExported(name) {
			a.joined.Scope().Insert(a.declare(joinedName, object))
			exported = append(exported, joinedName)
		}
	}
	if isImportable(p) {
		a.names[path] = exported
	}
}

// declare returns an object of the joined package with the kind, the type and the value of the original.
func (a *api) declare(name string, original types.Object) types.Object {
	switch original := original.(type) {
	case *types.Const:
		return types.NewConst(token.NoPos, a.joined, name, original.Type(), original.Val())
	case *types.Func:
		return types.NewFunc(token.NoPos, a.joined, name, original.Signature())
	case *types.Var:
		return types.NewVar(token.NoPos, a.joined, name, original.Type())
	default:
		return types.NewTypeName(token.NoPos, a.joined, name, original.Type())
	}
}

// typeNamed returns the type that a name in the joined scope stands for, or nil.
func (a *api) typeNamed(name string) types.Type {
	if object, isType := a.joined.Scope().Lookup(name).(*types.TypeName); isType {
		return types.Unalias(object.Type())
	}
	return nil
}
