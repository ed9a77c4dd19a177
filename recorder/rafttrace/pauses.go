// Varies the order of goroutines on virtual time. Without pauses, nothing would ever happen between an Unlock and the next Lock.
// A goroutine is only held up as a busy computer could hold it up, so a correct program stays correct.

package rafttrace

import (
	"flag"
	"math/rand"
	"regexp"
	"runtime"
	"strconv"
	"time"
)

var pausesAreOn = flag.Bool("rafttrace.pauses", true, "let goroutines pause on virtual time")

// A strength says how a seed pauses. Short pauses reorder goroutines that were woken together. Long ones let a message or a
// timer come in between.
type strength struct {
	short, long time.Duration // the longest pause of each kind
	share       float64       // of the statements at which there are long pauses
}

// The seeds take turns with these. Even the longest pause, after a heartbeat of 100 ms, starts no election.
var strengths = []strength{
	{100 * time.Microsecond, 10 * time.Millisecond, 0.5},
	{time.Millisecond, 30 * time.Millisecond, 0.3},
	{300 * time.Microsecond, 30 * time.Millisecond, 1},
	{10 * time.Microsecond, 0, 0},
}

// Tests that measure speed get the weakest, because their limits are meant for an idle computer.
var measuresSpeed = regexp.MustCompile(`Speed`)

// A pauseSite is a statement at which goroutines pause.
type pauseSite struct {
	pausesLong bool
	restsUntil time.Time
}

// Only one goroutine runs at a time, and it's never preempted, so this needs no lock.
var pauses struct {
	strength
	random     *rand.Rand
	sites      []*pauseSite
	calmUntil  time.Time
	quickUntil map[*process]time.Time // when a server's applier may be slow again
}

func startPauses() {
	n, _ := strconv.ParseInt(seed, 10, 64)
	pauses.random = rand.New(rand.NewSource(n + 2))
	pauses.quickUntil = map[*process]time.Time{}
	pauses.strength = strengths[(n+int64(len(strengths))-1)%int64(len(strengths))]
	if tests := flag.Lookup("test.run"); tests != nil && measuresSpeed.MatchString(tests.Value.String()) {
		pauses.strength = strengths[len(strengths)-1]
	}
}

func mayPause() bool {
	if !*pausesAreOn || currentRecording() == nil {
		return false
	}
	if pauses.random == nil {
		startPauses()
	}
	return true
}

func upTo(most time.Duration) time.Duration {
	return time.Duration(pauses.random.Float64() * float64(most))
}

// SlowApplier is called after a send to the service, which may take its time. Then a snapshot can arrive before the sender has
// gone on. It happens only in Raft's own tests of snapshots: they allow for it, and those of the services may not.
func SlowApplier() {
	if !mayPause() || pauses.long == 0 || !watch.hasSnapshots || watch.hasClients {
		return
	}
	if now := time.Now(); now.After(pauses.quickUntil[currentProcess()]) && pauses.random.Intn(4) == 0 {
		pause := upTo(300 * time.Millisecond)
		pauses.quickUntil[currentProcess()] = now.Add(upTo(10 * pause))
		time.Sleep(pause)
	}
}

// Pause may hold up the calling goroutine. site is the number of the statement.
func Pause(site int) {
	if !mayPause() {
		return
	}
	for len(pauses.sites) <= site {
		pauses.sites = append(pauses.sites, &pauseSite{pausesLong: pauses.random.Float64() < pauses.share})
	}
	s, now, draw := pauses.sites[site], time.Now(), pauses.random.Intn(16)
	switch {
	case s.pausesLong && draw < 8 && now.After(s.restsUntil) && now.After(pauses.calmUntil):
		// The statement then rests, so that rare ones get their turn. All stay calm for a while, so that pauses don't add up.
		pause := upTo(pauses.long)
		s.restsUntil, pauses.calmUntil = now.Add(upTo(100*pause)), now.Add(2*pause)
		time.Sleep(pause)
	case draw%8 == 0:
		time.Sleep(upTo(pauses.short))
	case draw%8 == 1:
		runtime.Gosched()
	}
}
