package raft

// The bug of the running test. explain.test.ts puts the questions for it into raft.go.
var bug string

func planted(name string) bool { return bug == name }

// inTurn lets calls go out one after the other. It returns the function that ends this one's turn.
func inTurn(name string, turns chan bool) func() {
	if !planted(name) {
		return func() {}
	}
	turns <- true
	return func() { <-turns }
}
