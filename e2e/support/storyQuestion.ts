// A question that shows its story. The network heals after the question.

export const STORY_QUESTION = `raft 1
title Whose write is first?
nodes 5  clerks 2
timeout n1
await leader n1
call c1 put x 1
await answered
partition n1, n2, c1 | n3, n4, n5, c2
wait 100
call c1 put x 2
wait 600
call c2 put x 3
show servers, clients, logs, terms, timers, messages, story
question c1 asks for x = 2, and c2 for x = 3. Whose write is confirmed first? {
  hide verdicts
  choice c1’s, because n1 is the leader
    because It reaches only n2.
  choice c2’s, after an election
    correct
    because Only its side has a majority.
  choice Neither, until the network heals
    because Three servers are enough.
}
wait 1500
heal
wait 1500
reveal
end
`;
