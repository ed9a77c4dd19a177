// Hooks for the labs after Raft: the functions that start a service, the clerks, and the names of the services' constants.

package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"regexp"
	"strconv"
	"strings"
)

var (
	startsService   = regexp.MustCompile(`^(StartServer|StartKVServer|StartServerShardGrp)$`)
	clerkMethod     = regexp.MustCompile(`^\w*(Clerk|Client)\.(Get|Put|Append|PutAppend|Join|Leave|Move|Query)$`)
	controllerCall  = regexp.MustCompile(`^ShardCtrler\.(InitConfig|InitController|ChangeConfigTo|Query)$`)
	compactsLog     = regexp.MustCompile(`^Raft\.([A-Z]\w*)?(Snap[sS]hot|Compact|Trim|Truncate|Discard)`)
	indexName       = regexp.MustCompile(`(?i)index|idx|applied`)
	controllerName  = regexp.MustCompile(`ctrl|master|controller`)
	stateFieldName  = regexp.MustCompile(`(?i)stat|stage|phase`)
	firstOfSequence = regexp.MustCompile(`^(iota( [+-] \d)?|-?\d)$`)
)

// serviceHook returns the hook of a function that is known by the pattern of its name and by its types, or "".
func (s *source) serviceHook(v *survey, name string, f *ast.FuncDecl) string {
	parameters, results := typesOf(f.Type.Params), typesOf(f.Type.Results)
	byPointer := f.Recv != nil && strings.HasPrefix(s.text(f.Recv.List[0].Type), "*")
	switch {
	case startsService.MatchString(name) && len(results) == 1:
		return s.startHook(v, parameters)
	case clerkMethod.MatchString(name) && byPointer && !strings.HasPrefix(name, "Test"),
		controllerCall.MatchString(name) && byPointer && len(parameters) < 2: // With two, it's the RPC handler of the older labs.
		return operationHook(f.Name.Name, len(parameters), len(results))
	case name == "Raft.CondInstallSnapshot" && strings.Join(results, " ") == "bool":
		return "defer rafttrace.Inside(self)(); taken := CALL; rafttrace.CondInstalled(self, taken); return taken"
	case compactsLog.MatchString(name) && (name == "Raft.Snapshot" || v.outside[f.Name.Name] && v.functions["Snapshot"] == nil):
		return snapshotHook(f, parameters, len(results))
	}
	return ""
}

// snapshotHook returns the hook of the method by which a service hands over a snapshot. Until 2020, students chose its name and
// its parameters.
func snapshotHook(f *ast.FuncDecl, parameters []string, results int) string {
	index, data := "nil", parameterOf(parameters, "[]byte")
	if len(parameters) == 2 {
		index = parameterOf(parameters, "int")
	}
	i := 0
	for _, field := range f.Type.Params.List {
		for _, name := range field.Names {
			if index == "nil" && parameters[i] == "int" && indexName.MatchString(name.Name) {
				index = "p" + strconv.Itoa(i)
			}
			i++
		}
	}
	if index == "nil" || data == "nil" {
		return ""
	}
	hook := fmt.Sprintf("defer rafttrace.Inside(self)(); rafttrace.Snapshot(self, %s, %s); ", index, data)
	if results > 0 {
		hook += "return "
	}
	return hook + "CALL"
}

// typesOf returns the type of each parameter or result.
func typesOf(fields *ast.FieldList) (list []string) {
	if fields == nil {
		return nil
	}
	for _, field := range fields.List {
		for i := 0; i == 0 || i < len(field.Names); i++ {
			list = append(list, types.ExprString(field.Type))
		}
	}
	return list
}

// parameterOf returns a hook's name for the first parameter whose type ends in a suffix, or "nil".
func parameterOf(parameters []string, suffix string) string {
	for i, p := range parameters {
		if p == suffix || strings.HasSuffix(p, "."+suffix) {
			return "p" + strconv.Itoa(i)
		}
	}
	return "nil"
}

// startHook returns the hook of a function that starts a server with its service. Each edition orders the parameters differently.
func (s *source) startHook(v *survey, parameters []string) string {
	name, serves := s.tree.Name.Name, "kv"
	if controllerName.MatchString(name) {
		serves = "controller"
	} else if strings.Contains(name, "shard") {
		serves = "shards"
	}
	hasRaft := !strings.Contains(name, "kvsrv")
	peers, me, gid := parameterOf(parameters, "ClientEnd"), parameterOf(parameters, "int"), parameterOf(parameters, "Tgid")
	if hasRaft && (peers == "nil" || me == "nil") {
		return ""
	}
	if me == "nil" {
		me = "0"
	}
	if gid == "nil" {
		if gid = "0"; serves == "shards" && len(parameters) > 4 && parameters[4] == "int" {
			gid = "p4"
		}
	}
	return fmt.Sprintf("defer rafttrace.NewProcess()(); started := rafttrace.Serve(rafttrace.Setup{Serves: %q, Group: int(%s), Me: %s, Peers: %s, "+
		"Persister: %s, HasRaft: %t, HasRSM: %t, Applied: %q}); service := CALL; started(service); return service",
		serves, gid, me, peers, parameterOf(parameters, "Persister"), hasRaft, v.functions["DoOp"] != nil, v.appliedFields(hasRaft))
}

func operationHook(method string, parameters, results int) string {
	list := func(prefix string, n int) string {
		names := make([]string, n)
		for i := range names {
			names[i] = prefix + strconv.Itoa(i)
		}
		return strings.Join(names, ", ")
	}
	begin := fmt.Sprintf("done := rafttrace.Operation(self, %q, %s); ", method, list("p", parameters))
	if results == 0 {
		return begin + "CALL; done()"
	}
	return begin + strings.Replace("R := CALL; done(R); return R", "R", list("r", results), -1)
}

// registerServiceNames tells the library the function that gives a key's shard, and the names of constants such as Pulling.
func (s *source) registerServiceNames(v *survey) {
	var calls []string
	for _, d := range s.tree.Decls {
		if f, ok := d.(*ast.FuncDecl); ok && f.Recv == nil && strings.EqualFold(f.Name.Name, "key2shard") &&
			strings.Join(typesOf(f.Type.Params), " ") == "string" && f.Type.Results.NumFields() == 1 {
			calls = append(calls, "rafttrace.ShardOf = func(key string) int { return int("+f.Name.Name+"(key)) }")
		}
		if group, ok := d.(*ast.GenDecl); ok && group.Tok == token.CONST && v.functions["Make"] == nil {
			calls = append(calls, v.constantCalls(group)...)
		}
	}
	if len(calls) > 0 {
		s.addToEnd("func init() { " + strings.Join(calls, "; ") + " }")
	}
}

// constantCalls registers a group of constants if it numbers the cases of something. Constants without a type of their own are
// registered for the fields in which the package keeps them.
func (v *survey) constantCalls(group *ast.GenDecl) (calls []string) {
	var names, fields []string
	for _, spec := range group.Specs {
		spec := spec.(*ast.ValueSpec)
		if len(spec.Names) != 1 || len(spec.Values) > 0 && !firstOfSequence.MatchString(types.ExprString(spec.Values[0])) {
			return nil
		}
		if name := spec.Names[0].Name; name != "_" {
			names = append(names, name)
			for _, field := range v.comparedTo[name] {
				if stateFieldName.MatchString(field) {
					fields = append(fields, field)
				}
			}
		}
	}
	if len(names) < 2 {
		return nil
	}
	for _, name := range names {
		calls = append(calls, fmt.Sprintf("rafttrace.Constant(%s, %q, %q)", name, name, strings.Join(fields, " ")))
	}
	return calls
}
