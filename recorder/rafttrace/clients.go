// Records the operations of a service's clients.

package rafttrace

import (
	"reflect"
	"sort"
	"strconv"
	"strings"
	"time"
)

// An operation is one call of a clerk's method by the test.
type operation struct {
	t          *recording
	id, client int
	manages    bool // whether it's a controller's work on the configuration, since 2025
}

// ShardOf is the lab's own function for the shard of a key. It's nil in labs without shards.
var ShardOf func(key string) int

// Operation is called when a method of a clerk begins. The method calls done with its results.
func Operation(clerk interface{}, method string, arguments ...interface{}) (done func(results ...interface{})) {
	t := currentRecording()
	var outer *operation
	if p := currentProcess(); p != nil {
		// This clerk works for a server or for another operation. Only a controller's own Get and Put count: they tell the configurations.
		if outer = p.operation; outer == nil || outer.t != t || !outer.manages || method == "Query" {
			t = nil
		}
	}
	if t == nil {
		return func(...interface{}) {}
	}
	shard := line{}
	if len(arguments) > 0 && outer == nil {
		if key, ok := arguments[0].(string); ok {
			t.pace()
			if ShardOf != nil && t.sharded {
				shard = shard.number("shard", ShardOf(key))
			}
		}
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	is := t.describeOperation(method, arguments)
	if is == nil {
		return func(...interface{}) {}
	}
	client, known := t.clients[clerk]
	if outer != nil {
		client = outer.client
	} else if !known {
		client = len(t.clients)
		t.clients[clerk] = client
	}
	t.operations++
	p := newProcess()
	p.operation = &operation{t, t.operations, client, strings.HasPrefix(method, "Init") || method == "ChangeConfigTo"}
	l := line{}.number("id", t.operations).number("client", client).object("is", append(is, shard...))
	if outer != nil {
		l = l.number("within", outer.id)
	}
	t.writeLocked("op", l.at(t.here()))
	leave := p.enter()
	return func(results ...interface{}) {
		leave()
		t.mu.Lock()
		defer t.mu.Unlock()
		t.writeLocked("done", append(line{}.number("id", p.operation.id), t.describeResults(method, results)...))
	}
}

const (
	operationTime = 20 * time.Millisecond // The labs' test of speed allows 33 ms.
	freeTime      = 100 * operationTime   // so many operations may come at any speed
	roundTime     = 5 * operationTime
)

// pace slows clients down to one operation for each operationTime, on virtual time. Computing takes no time there, so a test that
// writes for 15 seconds would grow a log that takes minutes to save again and again. Clients that had to wait go on together, at
// the start of a round, so that their operations still overlap.
func (t *recording) pace() {
	t.mu.Lock()
	now := time.Since(t.began)
	if t.busyUntil < now {
		t.busyUntil = now
	}
	t.busyUntil += operationTime
	wait := (t.busyUntil - freeTime).Truncate(roundTime) - now
	applies := virtual && t.hasRaft
	t.mu.Unlock()
	if applies && wait > 0 {
		time.Sleep(wait)
	}
}

// describeOperation returns nil for a method that only has the name of one of the lab's.
func (t *recording) describeOperation(method string, arguments []interface{}) line {
	var kinds []string
	var v []reflect.Value
	for i, argument := range arguments {
		v = append(v, reflect.ValueOf(argument))
		kinds = append(kinds, v[i].Kind().String())
	}
	is := func(kind string) line { return line{}.text("type", kind) }
	write := func(kind string) line { return is(kind).whole("key", v[0].String()).whole("value", v[1].String()) }
	switch method + "(" + strings.Join(kinds, ", ") + ")" {
	case "Get(string)":
		return is("get").whole("key", v[0].String())
	case "Put(string, string)", "Append(string, string)":
		return write(strings.ToLower(method))
	case "PutAppend(string, string, string)":
		return write(strings.ToLower(v[2].String()))
	case "Put(string, string, uint64)":
		return write("vput").number("version", int(v[2].Uint()))
	case "Join(map)":
		return is("join").object("groups", t.describeGroups(v[0]))
	case "Leave(slice)":
		return is("leave").json("gids", numbersOf(v[0]))
	case "Move(int, int)":
		return is("move").number("shard", int(v[0].Int())).number("gid", int(v[1].Int()))
	case "Query(int)":
		return is("query").number("num", int(v[0].Int()))
	case "Query()":
		return is("query").number("num", -1)
	case "InitConfig(ptr)":
		return append(is("init"), t.describeConfig(v[0])...)
	case "ChangeConfigTo(ptr)":
		return append(is("change"), t.describeConfig(v[0])...)
	case "InitController()":
		return is("recover")
	}
	return nil
}

func (t *recording) describeResults(method string, results []interface{}) line {
	var value, rest line
	problem := "OK"
	for _, result := range results {
		switch v := reflect.ValueOf(result); v.Kind() {
		case reflect.String:
			if v.Type().Name() == "Err" {
				problem = v.String()
			} else {
				value = value.whole("value", v.String())
			}
		case reflect.Uint64:
			value = value.number("version", int(v.Uint()))
		case reflect.Struct, reflect.Ptr:
			rest = t.describeConfig(v)
		}
	}
	outcome := "unknown"
	switch {
	case problem == "OK":
		return append(append(line{}.text("result", "ok"), value...), rest...)
	case method == "Get" && problem == "ErrNoKey":
		outcome = "ok"
	case method == "Get" || problem == "ErrVersion" || problem == "ErrNoKey":
		outcome = "fail"
	}
	return line{}.text("result", outcome).text("error", problem)
}

// describeConfig returns the field "config", or nothing if the value is no configuration.
func (t *recording) describeConfig(config reflect.Value) line {
	if config = reflect.Indirect(config); config.Kind() != reflect.Struct {
		return nil
	}
	num, shards := config.FieldByName("Num"), config.FieldByName("Shards")
	if !isInt(num) || shards.Kind() != reflect.Array && shards.Kind() != reflect.Slice {
		return nil
	}
	return line{}.object("config", line{}.number("num", int(num.Int())).json("shards", numbersOf(shards)).
		object("groups", t.describeGroups(config.FieldByName("Groups"))))
}

// describeGroups gives the numbers of each group's servers, for a map from gids to servers' names.
func (t *recording) describeGroups(groups reflect.Value) (described line) {
	if groups.Kind() != reflect.Map || !isInt(reflect.Zero(groups.Type().Key())) {
		return nil
	}
	gids := groups.MapKeys()
	sort.Slice(gids, func(i, j int) bool { return gids[i].Int() < gids[j].Int() })
	for _, gid := range gids {
		names, _ := groups.MapIndex(gid).Interface().([]string)
		var servers []int
		for _, name := range names {
			if n, known := t.numbers[name]; known {
				servers = append(servers, n)
			}
		}
		described = described.json(strconv.FormatInt(gid.Int(), 10), numbersOf(reflect.ValueOf(servers)))
	}
	return described
}

func isInt(v reflect.Value) bool { return v.Kind() >= reflect.Int && v.Kind() <= reflect.Int64 }

// numbersOf returns a list of numbers as JSON.
func numbersOf(list reflect.Value) string {
	var numbers []string
	for i := 0; i < list.Len() && isInt(list.Index(i)); i++ {
		numbers = append(numbers, strconv.FormatInt(list.Index(i).Int(), 10))
	}
	return "[" + strings.Join(numbers, ",") + "]"
}

// whole adds a text without shortening it.
func (l line) whole(key, s string) line { return appendQuoted(l.key(key), s) }

func (l line) object(key string, fields line) line { return appendObject(l.key(key), fields) }
