// Edits that keep each goroutine in its server's process. See rafttrace/goroutine.go.

package main

import (
	"go/ast"
	"strings"
)

// keepTimersInProcess lets the function of a time.AfterFunc belong to the server that has set the timer.
func (s *source) keepTimersInProcess() {
	s.calls(func(name string, call *ast.CallExpr) {
		if name == "time.AfterFunc" && len(call.Args) == 2 && s.tree.Name.Name != "labrpc" {
			s.insert(call.Args[1].Pos(), "rafttrace.InSameProcess(")
			s.insert(call.Args[1].End(), ")")
		}
	})
}

// stopLoopsWhenKilled stops the loops of a killed server, which can't notice that itself. Loops that count or go over a
// collection are left alone: they end anyway, and may hold a lock that all servers share, such as a logger's.
func (s *source) stopLoopsWhenKilled() {
	const stop = " rafttrace.StopIfKilled(); "
	ast.Inspect(s.tree, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.ForStmt:
			if n.Cond == nil || n.Post == nil {
				s.insert(n.Body.Lbrace+1, stop)
			}
		case *ast.RangeStmt:
			if over := s.text(n.X); strings.HasSuffix(over, ".C") || strings.HasPrefix(over, "time.Tick(") {
				s.insert(n.Body.Lbrace+1, stop)
			}
		}
		return true
	})
}
