// The lesson editor's starting text, and the snippets that it can insert. Each snippet works in any cluster that can elect a
// leader.
import { t } from '../../translations/translate.ts';

/** The starting text. It becomes the author's own text, so its captions and comments are translated. */
export const lessonTemplate = (): string => `raft 1
title ${t`My first lesson`}
nodes 5

# ${t`Commands make things happen.`}
await leader
call c1 put x 1
await value x=1 on servers

# ${t`"show" says what the next stops draw.`}
# ${t`It also has roles, timeline and history.`}
show servers, clients, logs, terms

# ${t`A stop waits for the student.`}
about leader
stop ${t`This server leads. All five have x = 1.`}

# ${t`Mark a choice "correct", or use "if".`}
question ${t`The leader crashes. Is x lost?`} {
  choice ${t`Yes [as prediction]`}
    if no leader
    because ${t`Four servers still have it.`}
  choice ${t`No [as prediction]`}
    if leader
    because ${t`The next leader has it, too.`}
}
let old = leader
crash $old
await leader
wait 100
reveal

# ${t`A goal is a task for the student.`}
about $old
goal ${t`Restart the crashed server.`} {
  reach count of up = 5
  hint ${t`Select it, and choose Restart.`}
  solve restart $old
}

wait 200
stop ${t`It follows the new leader now.`}
end
`;

export const lessonSnippets = (): Readonly<Record<'stop' | 'question' | 'goal', string>> => ({
  stop: `wait 100
stop ${t`Say what the picture shows.`}`,
  question: `question ${t`Will there be a leader in a second?`} {
  choice ${t`Yes [as prediction]`}
    if leader
    because ${t`Say why this is right or wrong.`}
  choice ${t`No [as prediction]`}
    if no leader
    because ${t`Say why this is right or wrong.`}
}
wait 1000
reveal`,
  goal: `await leader
goal ${t`Crash the leader.`} {
  reach no leader
  hint ${t`Select it, and choose Crash.`}
  solve crash leader
}`,
});
