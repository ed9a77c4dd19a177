package tester

// Tgid is the number of a group.
type Tgid int
