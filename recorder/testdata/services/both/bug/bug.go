// Package bug switches on one bug of the test labs at run time, so that they are compiled only once.
package bug

import "os"

var chosen = os.Getenv("LAB_BUG")

func Is(name string) bool { return chosen == name }
