// What the engine needs for options that the paper's Raft doesn't have: PreVote, a window, and reads that skip the log.
import '../process/reads.ts';
import '../raft/preVote.ts';
import '../raft/readIndex.ts';
import '../raft/window.ts';
