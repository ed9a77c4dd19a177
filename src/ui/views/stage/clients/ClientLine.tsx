// The clients' requests in one line, for a picture whose ring has given its room to the logs.
import type { ReactNode } from 'react';
import { clerksOf, type World } from '../../../../model/world.ts';
import { opText } from '../../../../wording/text/op.ts';
import { clerksInLesson } from '../lessonFocus.ts';
import { clerkCardContent, lastOperations } from './ClerkCard.tsx';
import { looksLikeAnswer } from './earlierRead.ts';

export default function ClientLine({ world }: { readonly world: World }): ReactNode {
  const ids = clerksInLesson(world);
  const lastOf = lastOperations(world.operations, ids);
  return (
    <ul className="learn-clients">
      {clerksOf(world)
        .filter(({ id }) => ids.includes(id))
        .map((clerk) => {
          const last = lastOf[clerk.id];
          const { op, status } = clerkCardContent(clerk, looksLikeAnswer(last, world) ? undefined : last);
          return (
            <li key={clerk.id} data-node={clerk.id}>
              <b>{clerk.id}</b> {op && <code translate="no">{opText(op)}</code>} {status[0]}
            </li>
          );
        })}
    </ul>
  );
}
