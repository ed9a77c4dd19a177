module raft-playground/recorder

// The recorder is compiled under the go.mod of the user's lab, so it may use only the language of Go 1.13.
go 1.13
