// Edits that tell the recorder why a test fails.

package main

import (
	"go/ast"
	"regexp"
	"strings"
)

// failingCall matches the calls that fail a test, such as cfg.t.Fatalf and log.Fatal.
var failingCall = regexp.MustCompile(`^((?:[\w.]+\.)?(?:t|T|tb)\.(?:Fatal|Error)|log\.Fatal)(f|ln)?$`)

// traceFailures passes the message of each failure through the recorder. The calls stay where they are, because they print their line.
func (s *source) traceFailures() {
	ast.Inspect(s.tree, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.CallExpr:
			if m := failingCall.FindStringSubmatch(s.text(n.Fun)); m != nil && s.takesMessage(n, m[1], m[2]) {
				kind := m[2]
				if kind == "" && m[1] != "log.Fatal" {
					kind = "ln" // Package testing puts spaces between all values.
				}
				s.insert(n.Lparen+1, "rafttrace.Fail"+kind+"(")
				s.insert(n.Rparen, ")")
			}
		case *ast.FuncDecl: // Since 2025 the tester has a Fatalf of its own, which only prints.
			if p := n.Type.Params.List; n.Name.Name == "Fatalf" && s.tree.Name.Name == "tester" && n.Body != nil && len(p) == 2 &&
				len(p[0].Names) == 1 && len(p[1].Names) == 1 {
				s.insert(n.Body.Lbrace+1, " rafttrace.Failf("+p[0].Names[0].Name+", "+p[1].Names[0].Name+"...); ")
			}
		case *ast.ExprStmt: // The tester's handler of Ctrl+C would end the program before the stacks are written, and stops the virtual clock.
			if strings.HasPrefix(s.text(n), "signal.Notify(") {
				s.insert(n.Pos(), "if false { ")
				s.insert(n.End(), " }")
			}
		}
		return true
	})
}

// takesMessage tells the functions of the packages log and testing from others that have the same name.
func (s *source) takesMessage(call *ast.CallExpr, function, suffix string) bool {
	wanted := "testing"
	if function == "log.Fatal" {
		wanted = "log"
		if call.Fun.(*ast.SelectorExpr).X.(*ast.Ident).Obj != nil {
			return false // a variable
		}
	}
	for _, spec := range s.tree.Imports {
		if importPath(spec) == wanted && spec.Name == nil {
			return len(call.Args) > 0
		}
	}
	// A file of the tester may use cfg.t without importing its type.
	return wanted == "testing" && len(call.Args) > 0 && strings.HasSuffix(function, "t.Fatal") && suffix == "f"
}
