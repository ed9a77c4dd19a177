// Edits around the statements at which a goroutine may wait: for the stacks of a hang, and for the pauses of virtual time.
// They only add whole statements, so they fit together with any other edit.

package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"path/filepath"
	"regexp"
	"strings"
)

// sites counts the statements that have been given a number. Line numbers would change a seed's run with each added print.
var sites int

func newSite() int {
	sites++
	return sites
}

// statements visits each statement before and after which another one can be put. `start` is before its labels.
func (s *source) statements(visit func(statement ast.Stmt, start token.Pos)) {
	ast.Inspect(s.tree, func(n ast.Node) bool {
		var list []ast.Stmt
		switch n := n.(type) {
		case *ast.BlockStmt:
			list = n.List
		case *ast.CaseClause:
			list = n.Body
		case *ast.CommClause:
			list = n.Body
		}
		for _, statement := range list {
			start := statement.Pos()
			for labeled, ok := statement.(*ast.LabeledStmt); ok; labeled, ok = statement.(*ast.LabeledStmt) {
				statement = labeled.Stmt
			}
			visit(statement, start)
		}
		return true
	})
}

// plainMethod matches a method that can be named a second time without any effect, such as rf.locks[i].Lock.
var plainMethod = regexp.MustCompile(`^[\pL\d_.\[\]]+\.(\w+)$`)

// methodCall returns "rf.mu.Lock" and "Lock" for the call rf.mu.Lock(). For other kinds of calls it returns nothing.
func (s *source) methodCall(x ast.Expr) (method, name string) {
	if call, ok := x.(*ast.CallExpr); ok && len(call.Args) == 0 {
		if m := plainMethod.FindStringSubmatch(s.text(call.Fun)); m != nil {
			return m[0], m[1]
		}
	}
	return "", ""
}

// calledMethod is methodCall for a statement.
func (s *source) calledMethod(statement ast.Stmt) (method, name string) {
	if x, ok := statement.(*ast.ExprStmt); ok {
		return s.methodCall(x.X)
	}
	return "", ""
}

func usesChannel(statement ast.Stmt) bool {
	receives := func(x ast.Expr) bool {
		u, ok := x.(*ast.UnaryExpr)
		return ok && u.Op == token.ARROW
	}
	switch n := statement.(type) {
	case *ast.SendStmt, *ast.SelectStmt:
		return true
	case *ast.ExprStmt:
		return receives(n.X)
	case *ast.AssignStmt:
		return receives(n.Rhs[0])
	}
	return false
}

var goStatement = regexp.MustCompile(`(?m)^\s*go (?:[\w.]+\.)?(\w+)\(`)

// startedFunctions returns the names of the functions that a package starts with go.
func (files overlay) startedFunctions(p goPackage) map[string]bool {
	names := map[string]bool{}
	for _, name := range p.files {
		for _, m := range goStatement.FindAllSubmatch(files.read(filepath.Join(p.Dir, name)), -1) {
			names[string(m[1])] = true
		}
	}
	return names
}

// goroutineBodies returns the bodies of the functions in this file with which a goroutine begins.
func (s *source) goroutineBodies(started map[string]bool) (bodies []*ast.BlockStmt) {
	ast.Inspect(s.tree, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.GoStmt:
			if f, ok := n.Call.Fun.(*ast.FuncLit); ok {
				bodies = append(bodies, f.Body)
			}
		case *ast.FuncDecl:
			if n.Body != nil && started[n.Name.Name] {
				bodies = append(bodies, n.Body)
			}
		}
		return true
	})
	return bodies
}

// traceWaits notes who takes which lock, and when a goroutine begins to wait.
func (s *source) traceWaits(started map[string]bool) {
	for _, body := range s.goroutineBodies(started) {
		s.insert(body.Lbrace+1, " rafttrace.Waiting(0); ")
	}
	s.statements(func(statement ast.Stmt, start token.Pos) {
		line := s.files.Position(statement.Pos()).Line
		switch method, name := s.calledMethod(statement); {
		case name == "Lock" || name == "RLock" || name == "Wait":
			s.insert(statement.Pos(), fmt.Sprintf("{ rafttraceWait := rafttrace.Locking(%d, %d, %s); ", newSite(), line, method))
			s.insert(statement.End(), "; rafttraceWait.Locked() }")
		case name == "RUnlock":
			s.insert(statement.Pos(), "rafttrace.RUnlocking("+method+"); ")
		case usesChannel(statement):
			s.insert(start, fmt.Sprintf("rafttrace.Waiting(%d); ", line))
		}
		if deferred, ok := statement.(*ast.DeferStmt); ok {
			if method, name := s.methodCall(deferred.Call); name == "RUnlock" {
				s.insert(statement.End(), "; defer rafttrace.RUnlocking("+method+")")
			}
		}
	})
}

var applyChannel = regexp.MustCompile(`(?i)(apply|commit)\w*$`)

// addPauses lets a goroutine pause where its order with others matters. A reply is always followed by one of these places.
func (s *source) addPauses(started map[string]bool) {
	pause := func() string { return fmt.Sprintf("rafttrace.Pause(%d)", newSite()) }
	for _, body := range s.goroutineBodies(started) {
		s.insert(body.Lbrace+1, " "+pause()+"; ")
	}
	s.statements(func(statement ast.Stmt, start token.Pos) {
		if send, ok := statement.(*ast.SendStmt); ok && applyChannel.MatchString(s.text(send.Chan)) {
			s.insert(send.End(), "; rafttrace.SlowApplier()")
		}
		switch _, name := s.calledMethod(statement); {
		case name == "Lock" || name == "RLock" || name == "Wait" || usesChannel(statement):
			s.insert(start, pause()+"; ")
		case name == "Unlock" || name == "RUnlock":
			s.insert(statement.End(), "; "+pause())
		}
	})
}

// slowDownSpinning watches the loops that may wait for something without sleeping: those that don't count.
func (s *source) slowDownSpinning() {
	s.statements(func(statement ast.Stmt, start token.Pos) {
		switch n := statement.(type) {
		case *ast.ForStmt:
			header := string(s.original[s.offset(n.For):s.offset(n.Body.Lbrace)])
			if n.Init == nil && n.Post == nil && !strings.ContainsAny(header, ";\n") {
				s.insert(n.For+token.Pos(len("for")), " rafttraceLoop := (rafttrace.Loop{}); ")
				s.insert(n.Body.Lbrace, "; rafttraceLoop.Turn() ")
			}
		case *ast.BranchStmt:
			if n.Tok == token.GOTO {
				s.insert(n.Pos(), "rafttrace.LoopIteration(); ")
			}
		case *ast.GoStmt: // A goroutine that starts its successor is a loop too.
			s.insert(n.Pos(), "rafttrace.LoopIteration(); ")
		}
	})
}

// watchGoroutines makes all edits of this file that the options call for.
func (s *source) watchGoroutines(o options, started map[string]bool) {
	if s.isLibrary() {
		return
	}
	if o.virtual() {
		s.slowDownSpinning()
		if !s.isTest() {
			s.addPauses(started)
		}
	}
	if !o.race { // The recorder's own lock would order the goroutines, and so hide data races.
		s.traceWaits(started)
	}
}
