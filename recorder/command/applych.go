// Edits the places where the tester or a service takes a message from applyCh.

package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"strings"
)

// A receive is a place where a message is taken from a channel that may be applyCh. The library knows if it really is.
type receive struct {
	message, channel ast.Expr
	after            token.Pos   // where the message has just been taken
	condition        ast.Expr    // in place of after: the condition of `if m := <-applyCh; …`
	before           []token.Pos // where the code is about to wait for a message
	handling         ast.Node    // the statements that deal with it
}

// receives finds these places in some code.
func (v *survey) receives(code ast.Node) (found []receive) {
	add := func(message, channel ast.Expr, after token.Pos, before []token.Pos, handling []ast.Stmt) {
		name, ok := message.(*ast.Ident)
		if !ok || name.Name == "_" {
			return
		}
		if _, indexed := channel.(*ast.IndexExpr); !indexed && v.applyChans[lastName(channel)] || strings.HasSuffix(strings.ToLower(lastName(channel)), "applych") {
			found = append(found, receive{message, channel, after, nil, before, &ast.BlockStmt{List: handling}})
		}
	}
	// addAssignment takes m := <-applyCh, and ignores other statements.
	addAssignment := func(n ast.Stmt, after, before token.Pos, handling []ast.Stmt) {
		if a, ok := n.(*ast.AssignStmt); ok && len(a.Rhs) == 1 {
			if u, ok := a.Rhs[0].(*ast.UnaryExpr); ok && u.Op == token.ARROW {
				add(a.Lhs[0], u.X, after, []token.Pos{before}, handling)
			}
		}
	}
	addStatements := func(list []ast.Stmt) {
		for i, whole := range list {
			statement := whole
			if labeled, ok := whole.(*ast.LabeledStmt); ok {
				statement = labeled.Stmt
			}
			switch n := statement.(type) {
			case *ast.AssignStmt:
				addAssignment(n, n.End(), n.Pos(), list[i+1:])
			case *ast.IfStmt: // if m, ok := <-applyCh; ok { … }
				earlier := len(found)
				if addAssignment(n.Init, token.NoPos, whole.Pos(), list[i:]); len(found) > earlier {
					found[earlier].condition = n.Cond
				}
			case *ast.SelectStmt:
				for _, c := range n.Body.List {
					c := c.(*ast.CommClause)
					addAssignment(c.Comm, c.Colon+1, whole.Pos(), append(c.Body[:len(c.Body):len(c.Body)], list[i+1:]...))
				}
			case *ast.RangeStmt:
				if n.Value == nil {
					add(n.Key, n.X, n.Body.Lbrace+1, append(continuesOf(n.Body, whole), whole.Pos(), n.Body.Rbrace), n.Body.List)
				}
			}
		}
	}
	ast.Inspect(code, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.BlockStmt:
			addStatements(n.List)
		case *ast.CaseClause:
			addStatements(n.Body)
		case *ast.CommClause:
			addStatements(n.Body)
		}
		return true
	})
	return found
}

// continuesOf finds the statements in a loop's body that continue that loop. The loop is given with its label, if it has one.
func continuesOf(body *ast.BlockStmt, loop ast.Stmt) (found []token.Pos) {
	labeled, _ := loop.(*ast.LabeledStmt)
	innerEnd := token.NoPos // the end of the inner loop that is being visited
	ast.Inspect(body, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.ForStmt, *ast.RangeStmt:
			if n.End() > innerEnd {
				innerEnd = n.End()
			}
		case *ast.BranchStmt:
			ours := n.Label == nil && n.Pos() >= innerEnd || n.Label != nil && labeled != nil && n.Label.Name == labeled.Label.Name
			if n.Tok == token.CONTINUE && ours {
				found = append(found, n.Pos())
			}
		}
		return true
	})
	return found
}

// appliesAtOnce is false if the code only hands the message to another goroutine. Then nobody knows when it has been applied.
func (v *survey) appliesAtOnce(r receive) bool { return v.usedBy(r.handling)["Command"] }

// traceApplyCh records each message that is taken from applyCh, and tells the library when the service has finished with it.
func (s *source) traceApplyCh(v *survey) {
	for _, r := range v.receives(s.tree) {
		channel := s.text(r.channel)
		asksFirst := v.usedBy(r.handling)["CondInstallSnapshot"]
		apply := fmt.Sprintf("rafttrace.Apply(%s, %s, %t)", channel, s.text(r.message), asksFirst)
		if r.condition != nil {
			s.insert(r.condition.Pos(), "func() bool { "+apply+"; return true }() && (")
			s.insert(r.condition.End(), ")")
		} else {
			s.insert(r.after, "; "+apply+"; ")
		}
		if v.appliesAtOnce(r) {
			for _, at := range r.before {
				s.insert(at, "; rafttrace.Idle("+channel+"); ")
			}
		}
	}
}
