// Learns from the syntax of a whole package what the hooks for services need to know.

package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"sort"
	"strings"
)

// A survey describes one package. It goes by names alone, so two methods or fields with one name count as one.
type survey struct {
	functions  map[string][]*ast.FuncDecl
	applyChans map[string]bool     // the fields and variables that are declared as channels of ApplyMsg
	channels   map[string]bool     // those that are declared as channels of any type
	comparedTo map[string][]string // for each constant, the fields that it's assigned to or compared with
	outside    map[string]bool     // the names after a dot in the packages that aren't Raft
}

// surveyPackages returns the survey of each package, by its folder.
func surveyPackages(packages []goPackage, files overlay) map[string]*survey {
	surveys, outside := map[string]*survey{}, map[string]bool{}
	for _, p := range packages {
		v := &survey{map[string][]*ast.FuncDecl{}, map[string]bool{}, map[string]bool{}, map[string][]string{}, outside}
		surveys[p.Dir] = v
		var trees []*ast.File
		for _, name := range p.files {
			if tree, err := parser.ParseFile(token.NewFileSet(), name, files.read(filepath.Join(p.Dir, name)), 0); err == nil {
				trees = append(trees, tree)
				ast.Inspect(tree, v.visit)
			}
		}
		for _, tree := range trees {
			if v.functions["Make"] == nil {
				addSelectors(tree, outside)
			}
		}
	}
	return surveys
}

func (v *survey) visit(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.FuncDecl:
		v.functions[n.Name.Name] = append(v.functions[n.Name.Name], n)
	case *ast.Field:
		for _, name := range n.Names {
			v.declare(name, n.Type)
		}
	case *ast.ValueSpec:
		for i, name := range n.Names {
			if v.declare(name, n.Type); i < len(n.Values) {
				v.declare(name, n.Values[i])
			}
		}
	case *ast.AssignStmt:
		for i := 0; i < len(n.Lhs) && i < len(n.Rhs); i++ {
			v.declare(n.Lhs[i], n.Rhs[i])
			v.compare(n.Lhs[i], n.Rhs[i])
		}
	case *ast.KeyValueExpr:
		v.compare(n.Key, n.Value)
	case *ast.BinaryExpr:
		v.compare(n.X, n.Y)
	}
	return true
}

// declare notes a name whose type or value is a channel.
func (v *survey) declare(name, typeOrValue ast.Expr) {
	if call, ok := typeOrValue.(*ast.CallExpr); ok && lastName(call.Fun) == "make" && len(call.Args) > 0 {
		typeOrValue = call.Args[0]
	}
	if channel, ok := typeOrValue.(*ast.ChanType); ok {
		v.channels[lastName(name)] = true
		if strings.HasSuffix(types.ExprString(channel.Value), "ApplyMsg") {
			v.applyChans[lastName(name)] = true
		}
	}
}

func (v *survey) compare(field, constant ast.Expr) {
	if name, ok := constant.(*ast.Ident); ok {
		v.comparedTo[name.Name] = append(v.comparedTo[name.Name], lastName(field))
	}
}

// lastName returns c for c, a.b.c and a.c[i], and "" for other expressions.
func lastName(x ast.Expr) string {
	switch x := x.(type) {
	case *ast.Ident:
		return x.Name
	case *ast.SelectorExpr:
		return x.Sel.Name
	case *ast.IndexExpr:
		return lastName(x.X)
	}
	return ""
}

func addSelectors(code ast.Node, names map[string]bool) {
	ast.Inspect(code, func(n ast.Node) bool {
		if selector, ok := n.(*ast.SelectorExpr); ok {
			names[selector.Sel.Name] = true
		}
		return true
	})
}

// usedBy returns the names of the fields and methods that some code uses, also in the functions of the package that it calls.
// What it starts with `go` is left out.
func (v *survey) usedBy(code ...ast.Node) map[string]bool {
	names, followed := map[string]bool{}, map[string]bool{}
	var visit func(n ast.Node) bool
	visit = func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.GoStmt:
			return false
		case *ast.SelectorExpr:
			names[n.Sel.Name] = true
		case *ast.CallExpr:
			if name := lastName(n.Fun); !followed[name] {
				followed[name] = true
				for _, f := range v.functions[name] {
					ast.Inspect(f, visit)
				}
			}
		}
		return true
	}
	for _, n := range code {
		ast.Inspect(n, visit)
	}
	return names
}

// appliedFields lists what a service uses while it applies entries and snapshots, with spaces between the names.
func (v *survey) appliedFields(hasRaft bool) string {
	var code []ast.Node
	for name, functions := range v.functions {
		for _, f := range functions {
			if name == "DoOp" || name == "Restore" || !hasRaft && (name == "Put" || name == "Append") {
				code = append(code, f)
			}
			for _, r := range v.receives(f) {
				code = append(code, r.handling)
			}
		}
	}
	var names []string
	for name := range v.usedBy(code...) {
		names = append(names, name)
	}
	sort.Strings(names)
	return strings.Join(names, " ")
}
