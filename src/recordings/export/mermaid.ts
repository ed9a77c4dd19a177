// A run as a Mermaid sequence diagram, for notes and slides: https://mermaid.js.org/syntax/sequenceDiagram.html
import type { Event } from '../../model/event.ts';
import type { Node } from '../../model/world.ts';
import { t } from '../../translations/translate.ts';
import { messageText } from '../../wording/message.ts';
import { keyEvent } from './keyEvent.ts';
import type { Exporter } from './run.ts';

/** Mermaid refuses more characters, unless its `maxTextSize` says otherwise. */
const MOST_TEXT = 50_000;

/** If the diagram gets too long, it begins later. */
export function mermaidExporter(nodes: readonly Node[]): Exporter {
  const lines: string[] = [];
  return {
    step({ events }) {
      for (const event of events) {
        const line = lineOf(event);
        if (line !== null) lines.push(`  ${line}`);
      }
    },
    text() {
      const head = ['sequenceDiagram', ...nodes.map(({ id }) => `  participant ${id}`)];
      const leftOut = `  %% ${t`The diagram begins later, because Mermaid can’t draw longer ones.`}`;
      let room = MOST_TEXT - [...head, leftOut, ''].join('\n').length;
      const first = lines.findLastIndex((line) => {
        room -= line.length + 1;
        return room < 0;
      });
      return `${[...head, ...(first < 0 ? [] : [leftOut]), ...lines.slice(first + 1)].join('\n')}\n`;
    },
  };
}

function lineOf(event: Event): string | null {
  if (event.type === 'MessageDelivered' || event.type === 'MessageLost') {
    const { from, to, message } = event.envelope;
    const arrow = event.type === 'MessageLost' ? '-x' : '->>';
    return `${from}${arrow}${to}: ${plain(messageText(message).short)}`;
  }
  const key = keyEvent(event);
  return key && `Note over ${key.node}: ${plain(key.text)}`;
}

/** As entities: what would end a statement, begin a comment, or be taken for HTML. */
function plain(text: string): string {
  return text.replace(/[#;%<>&"\p{Cc}]/gu, (letter) => `#${letter.codePointAt(0)};`);
}
