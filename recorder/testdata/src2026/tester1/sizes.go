package tester

func (ps *Persister) Checkpoint() *Persister { return ps.Copy() }

func (ps *Persister) RaftStateSize() int { return len(ps.ReadRaftState()) }

func (ps *Persister) SnapshotSize() int { return len(ps.ReadSnapshot()) }
