// The quick reference below the editor's text.
import type { ReactNode } from 'react';
import { t } from '../../../translations/translate.ts';
import { essentialReference, scenarioReference } from '../../../wording/scenario/reference.ts';

export default function QuickReference(): ReactNode {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard
    <section className="script-reference" aria-label={t`Scenario language`} tabIndex={0}>
      {[...essentialReference(), ...scenarioReference()].map(({ title, lines }) => (
        <div key={title}>
          <h3 className="heading">{title}</h3>
          <pre translate="no">{lines.join('\n')}</pre>
        </div>
      ))}
    </section>
  );
}
