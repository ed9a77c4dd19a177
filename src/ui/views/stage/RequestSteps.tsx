// The steps of the request that the caption follows. Those that have happened are ticked.
import { Check } from 'lucide-react';
import type { ReactNode } from 'react';
import type { RequestStep } from '../../../wording/captions/captionText.ts';
import './requestSteps.css';

export function RequestSteps({ steps }: { readonly steps: readonly RequestStep[] }): ReactNode {
  const current = steps.find(({ isDone }) => !isDone);
  return (
    <ol className="request-steps">
      {steps.map((step, i) => (
        <li key={step.text} aria-current={step === current ? 'step' : undefined}>
          <span aria-hidden="true">{step.isDone ? <Check /> : i + 1}</span>
          {step.text}
        </li>
      ))}
    </ol>
  );
}
