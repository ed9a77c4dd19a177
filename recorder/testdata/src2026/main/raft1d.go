package main

import (
	"log"
	"os"

	raft "6.5840/raft1"
	tester "6.5840/tester1"
)

func main() {
	if err := tester.InitDaemon(os.Args[1:], raft.NewServer); err != nil {
		log.Fatal(err)
	}
}
