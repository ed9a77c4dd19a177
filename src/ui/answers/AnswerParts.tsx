// The parts of an answer that its screen, its chart and the search share.
import { Bug } from 'lucide-react';
import type { MouseEvent, ReactNode } from 'react';
import type { RelatedItem } from '../../content/questions/question.ts';
import type { Answer } from '../../faq/answer.ts';
import { t } from '../../translations/translate.ts';
import { noBreakBeforeUnits } from '../../wording/text/amounts.ts';
import { isEmbedded } from '../store/embedded.ts';
import { playgroundUrl } from '../store/saved/storage.ts';
import { isSingleFile } from '../store/singleFile.ts';
import './answerParts.css';

export function AnswerText({ answer: { text, source } }: { readonly answer: Answer }): ReactNode {
  return (
    <p className="answer-text">
      {noBreakBeforeUnits(text)} {source && <cite>{source.title}</cite>}
    </p>
  );
}

function openInPage(item: RelatedItem): void {
  void import('../app/openTarget.ts').then(({ openTarget }) => openTarget(item));
}

/** A plain click stays in the page, which keeps the reader's run. */
function follow(click: MouseEvent, item: RelatedItem): void {
  if (isEmbedded || click.ctrlKey || click.metaKey || click.shiftKey) return;
  click.preventDefault();
  openInPage(item);
}

/** Whether a relative URL leads to its target. The single file can't choose its path or query. */
const isLinkable = (url: string): boolean => !isSingleFile || url.startsWith('#');

export function AnswerLinks({ answer }: { readonly answer: Answer }): ReactNode {
  // An embed opens its targets in a new tab, which needs a link.
  const links = answer.links.filter(({ url }) => !isEmbedded || isLinkable(url));
  if (links.length === 0) return null;
  return (
    <nav className="answer-links" aria-label={t`Go on with`}>
      {t`Next:`}{' '}
      {links.map(({ title, url, item }) =>
        isLinkable(url) ? (
          <a
            key={title}
            href={isEmbedded ? new URL(url, playgroundUrl()).href : url}
            target={isEmbedded ? '_blank' : undefined}
            onClick={(click) => follow(click, item)}
          >
            {title}
          </a>
        ) : (
          <button key={title} type="button" className="text-button" onClick={() => openInPage(item)}>
            {title}
          </button>
        ),
      )}
    </nav>
  );
}

export function BugNote({ bugs }: { readonly bugs: readonly string[] }): ReactNode {
  if (bugs.length === 0) return null;
  const title = bugs.join(' · ');
  return (
    <p className="answer-bug">
      <Bug aria-hidden /> {t`This run has a bug on purpose: ${title}`}
    </p>
  );
}
