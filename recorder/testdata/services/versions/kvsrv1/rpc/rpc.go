// Package rpc has the requests of a store with versions, as in the labs since 2025.
package rpc

type Err string

const (
	OK             Err = "OK"
	ErrNoKey       Err = "ErrNoKey"
	ErrVersion     Err = "ErrVersion"
	ErrMaybe       Err = "ErrMaybe"
	ErrWrongLeader Err = "ErrWrongLeader"
	ErrWrongGroup  Err = "ErrWrongGroup"
)

type Tversion uint64

type GetArgs struct{ Key string }

type PutArgs struct {
	Key, Value string
	Version    Tversion
}

type Reply struct {
	Err     Err
	Value   string
	Version Tversion
}
