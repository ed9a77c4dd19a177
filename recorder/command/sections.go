// Tells the library where critical sections begin and end, and where a goroutine lets others know of something.

package main

import (
	"go/ast"
	"go/token"
	"regexp"
)

func (s *source) traceSections(v *survey) {
	s.eachStatement(func(n, labeled ast.Stmt) {
		if deferred, ok := n.(*ast.DeferStmt); ok && isUnlock(methodCalled(deferred.Call)) {
			s.surround("", n, "; defer rafttrace.LeaveSection()")
		}
		if statement, ok := n.(*ast.ExprStmt); ok {
			switch method := methodCalled(statement.X); {
			case method == "Lock" || method == "RLock":
				s.surround("", n, "; rafttrace.EnterSection()")
			case isUnlock(method):
				s.surround("rafttrace.LeaveSection(); ", n, "")
			case method == "Wait":
				s.surround("rafttrace.PublishAll(); ", n, "")
			}
		}
		if loop, ok := n.(*ast.RangeStmt); ok && loop.Value == nil && v.isChannel(loop.X) {
			s.surround("rafttrace.Publish(); ", labeled, "")
			s.insert(loop.Body.Lbrace+1, " rafttrace.Publish(); ") // after a continue
			s.endBlock(loop.Body, "rafttrace.Publish() ")
		}
		if choice, ok := n.(*ast.SelectStmt); ok {
			for _, clause := range choice.Body.List {
				s.traceSend(v, clause.(*ast.CommClause).Comm, labeled)
			}
			s.surround("rafttrace.Publish(); ", labeled, "")
		} else if s.meetsOthers(n) {
			s.traceSend(v, n, n)
			s.surround("rafttrace.Publish(); ", n, "")
		}
	})
}

// methodCalled returns the name of a method that is called without arguments, or "".
func methodCalled(x ast.Expr) string {
	if call, ok := x.(*ast.CallExpr); ok && len(call.Args) == 0 {
		if method, ok := call.Fun.(*ast.SelectorExpr); ok {
			return method.Sel.Name
		}
	}
	return ""
}

func isUnlock(method string) bool { return method == "Unlock" || method == "RUnlock" }

// meetsOthers says whether a simple statement sends, receives, sleeps or starts a goroutine.
func (s *source) meetsOthers(n ast.Stmt) (meets bool) {
	switch n.(type) {
	case *ast.SendStmt, *ast.GoStmt:
		return true
	case *ast.ExprStmt, *ast.AssignStmt, *ast.ReturnStmt:
		inspectAlwaysEvaluated(n, func(n ast.Node) {
			switch n := n.(type) {
			case *ast.UnaryExpr:
				meets = meets || n.Op == token.ARROW
			case *ast.CallExpr:
				meets = meets || s.text(n.Fun) == "time.Sleep" || s.text(n.Fun) == "close"
			}
		})
	}
	return meets
}

// traceSend tells the library where a message may be sent on applyCh, and which one.
func (s *source) traceSend(v *survey, n, before ast.Stmt) {
	send, ok := n.(*ast.SendStmt)
	if !ok || !isPure(send.Chan) || v.functions["Make"] == nil {
		return
	}
	message := "nil"
	if isPure(send.Value) && isVariable(send.Value) {
		message = oneLine(send.Value)
	} else if literal, ok := send.Value.(*ast.CompositeLit); ok {
		for _, element := range literal.Elts {
			pair, ok := element.(*ast.KeyValueExpr)
			if ok && s.text(pair.Key) == "SnapshotValid" && s.text(pair.Value) == "true" {
				message = "true"
				break
			}
			if ok && s.text(pair.Key) == "CommandIndex" && isPure(pair.Value) {
				message = oneLine(pair.Value)
			}
		}
	}
	s.surround("rafttrace.Sends("+oneLine(send.Chan)+", "+message+"); ", before, "")
}

var channelName = regexp.MustCompile(`(Ch|Chan|Channel|^ch|^C)$`)

// isChannel guesses by the name. A wrong guess only changes when a state line is written.
func (v *survey) isChannel(x ast.Expr) bool {
	return v.channels[lastName(x)] || channelName.MatchString(lastName(x))
}
