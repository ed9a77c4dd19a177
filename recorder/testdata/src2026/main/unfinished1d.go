// The program of a lab that the student hasn't begun. It doesn't compile, and that must not stop the other labs.
package main

import tester "6.5840/tester1"

func main() { tester.InitDaemon(nil, missing) }
