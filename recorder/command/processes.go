// Edits that keep each goroutine in its server's process. See rafttrace/goroutine.go.

package main

import "go/ast"

// keepTimersInProcess lets the function of a time.AfterFunc belong to the server that has set the timer.
func (s *source) keepTimersInProcess() {
	s.calls(func(name string, call *ast.CallExpr) {
		if name == "time.AfterFunc" && len(call.Args) == 2 && s.tree.Name.Name != "labrpc" {
			s.insert(call.Args[1].Pos(), "rafttrace.InSameProcess(")
			s.insert(call.Args[1].End(), ")")
		}
	})
}
