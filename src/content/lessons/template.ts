// What the lesson editor starts with, and the parts that it can add. Each part works wherever a cluster can elect a leader.

export const LESSON_TEMPLATE = `raft 1
title My first lesson
nodes 5

# Commands make things happen.
await leader
call c1 put x 1
await value x=1 on servers

# A stop waits for the student.
about leader
stop This server leads. All five have x = 1.

# Mark a choice "correct", or use "if".
question The leader crashes. Is x lost? {
  choice Yes
    if no leader
    because Four servers still have it.
  choice No
    if leader
    because The next leader has it, too.
}
let old = leader
crash $old
await leader
wait 100
reveal

# A goal is a task for the student.
about $old
goal Restart the crashed server. {
  reach count of up = 5
  hint Select it, and choose Restart.
  solve restart $old
}

wait 200
stop It follows the new leader now.
end
`;

export const LESSON_PARTS = {
  stop: `wait 100
stop Say what the picture shows.`,
  question: `question Will there be a leader in a second? {
  choice Yes
    if leader
    because Say why this is right or wrong.
  choice No
    if no leader
    because Say why this is right or wrong.
}
wait 1000
reveal`,
  goal: `await leader
goal Crash the leader. {
  reach no leader
  hint Select it, and choose Crash.
  solve crash leader
}`,
} as const;
