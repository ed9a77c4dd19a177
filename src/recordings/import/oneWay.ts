// Replies that are messages of their own: how they are recognised, and which request each one answers.
import { messageKind } from './names.ts';
import type { MessageKind, RecordedMessage } from './recording.ts';

const REPLY_ENDING = /[_ -]?(res|resp|response|reply|ok|ack|result)$/i;

/** The name of the request, if this is the name of a reply: `append_entries` of `append_entries_res`. */
export function requestNameOf(name: string): string | null {
  const request = name.replace(REPLY_ENDING, '');
  return request !== name && messageKind(request, []) !== 'Other' ? request : null;
}

export interface Unanswered<Request> {
  /** A request has arrived. */
  readonly add: (request: Request) => void;
  /** A reply is sent. Returns its request: the one that it names, or else the only one that it can answer, or else null. */
  readonly take: (
    reply: Pick<RecordedMessage, 'from' | 'to'>,
    kind: MessageKind,
    named: Request | undefined,
  ) => Request | null;
}

export function createUnanswered<Request extends Pick<RecordedMessage, 'from' | 'to' | 'kind'>>(): Unanswered<Request> {
  /** `unnamed`: so many of the requests have been answered, but it isn't known which. */
  const ways = new Map<string, { requests: Set<Request>; unnamed: number }>();
  return {
    add(request) {
      const key = `${request.from}>${request.to} ${request.kind}`;
      const way = ways.get(key) ?? { requests: new Set(), unnamed: 0 };
      ways.set(key, way);
      way.requests.add(request);
    },
    take({ from, to }, kind, named) {
      const way = ways.get(`${to}>${from} ${kind}`);
      if (!way) return named ?? null;
      const [only] = way.requests.size === 1 ? way.requests : [];
      const request = named ?? only;
      if (request) way.requests.delete(request);
      else way.unnamed++;
      if (way.unnamed >= way.requests.size) Object.assign(way, { requests: new Set(), unnamed: 0 });
      return request ?? null;
    },
  };
}
