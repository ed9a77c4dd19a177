// The buttons of a shared run: one plays it up to the sender's moment, and one jumps there.
import { MapPin, Pause, Play } from 'lucide-react';
import type { ReactNode } from 'react';
import { compareMoments } from '../../../model/scenario/moment.ts';
import { t } from '../../../translations/translate.ts';
import { session } from '../../app/pageSession.ts';
import { showMoment, shownMoment, watchShared } from '../../session/tour.ts';
import type { SharedMoment } from '../../store/sharedMoment.ts';
import { usePage } from '../../store/store.ts';
import { Button } from '../Button.tsx';
import './tour.css';

export default function TourButtons({ shared }: { readonly shared: SharedMoment }): ReactNode {
  const side = usePage((state) => Math.sign(compareMoments(shownMoment(state), shared)));
  const isWatching = usePage(({ playing }) => playing) && side < 0;
  const label = isWatching ? t`Wait here` : side < 0 ? t`Keep watching` : t`Watch from the start`;
  return (
    <div className="tour-buttons">
      <Button
        className="small"
        aria-label={label}
        title={label}
        onClick={() => (isWatching ? session.pause() : void watchShared(session, shared))}
      >
        {isWatching ? <Pause aria-hidden /> : <Play aria-hidden />}
        <span>{label}</span>
      </Button>
      {side !== 0 && (
        <Button
          className="small bare to-shared"
          aria-label={t`Shared moment`}
          title={t`Shared moment`}
          onClick={() => void showMoment(session, shared)}
        >
          <MapPin aria-hidden />
          <span>{t`Shared moment`}</span>
        </Button>
      )}
    </div>
  );
}
