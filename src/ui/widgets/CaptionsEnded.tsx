// Says why a scenario's captions have ended early. The explanation is loaded only when a line has failed.
import type { Director } from '../../model/scenario/director.ts';
import { lazyView } from '../lazy/lazyView.ts';

const Reason = lazyView(() => import('./CaptionsEndedReason.tsx'));

export function CaptionsEnded({ director, className }: { readonly director: Director; readonly className: string }) {
  const [failure] = director.failures;
  if (!failure || director.caption === null || director.handStep !== null) return null;
  return <Reason failure={failure} className={className} />;
}
