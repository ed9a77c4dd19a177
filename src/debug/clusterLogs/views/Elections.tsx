// The list of a cluster's elections. The open one shows its likely cause, and the log lines for it.

import { ChevronRight } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { t } from '../../../translations/translate.ts';
import { scrollIntoSight } from '../../../ui/browser/scrollIntoSight.ts';
import { Button } from '../../../ui/widgets/Button.tsx';
import { count } from '../../../wording/text/richText.ts';
import {
  causeCountsText,
  ELECTION_CAUSE_NAMES,
  electionEvidenceText,
  electionOutcomeText,
  electionsTitle,
  electionTermText,
  memberNameLookup,
} from '../electionTexts.ts';
import type { LoggedCluster, LoggedElection } from '../report.ts';
import { Evidence, timeText } from './Evidence.tsx';

/** The number of elections shown at first. An unstable cluster has thousands. */
const PAGE_SIZE = 100;

interface Props {
  readonly cluster: LoggedCluster;
  /** The index of the open election. */
  readonly chosen: number | null;
  readonly choose: (election: number | null) => void;
}

export function Elections({ cluster, chosen, choose }: Props) {
  const [limit, setLimit] = useState(PAGE_SIZE);
  const shown = cluster.elections
    .slice(0, Math.max(limit, (chosen ?? 0) + 1))
    .map((election, place) => ({ election, place }));
  const rest = cluster.elections.length - shown.length;
  return (
    <section className="cluster-part">
      <header>
        <h3>{electionsTitle(cluster)}</h3>
        {shown.length > 1 && <p className="muted">{causeCountsText(cluster)}</p>}
      </header>
      <ol className="cluster-list">
        {shown.map(({ election, place }) => (
          <Election
            key={place}
            cluster={cluster}
            election={election}
            isOpen={place === chosen}
            toggle={() => choose(place === chosen ? null : place)}
          />
        ))}
      </ol>
      {rest > 0 && (
        <Button onClick={() => setLimit(2 * shown.length)}>{t`Show more (${count(rest, 'election')} left)`}</Button>
      )}
    </section>
  );
}

interface ElectionProps {
  readonly cluster: LoggedCluster;
  readonly election: LoggedElection;
  readonly isOpen: boolean;
  readonly toggle: () => void;
}

function Election({ cluster, election, isOpen, toggle }: ElectionProps) {
  const nameOf = memberNameLookup(cluster);
  const item = useRef<HTMLLIElement>(null);
  useEffect(() => {
    if (isOpen) scrollIntoSight(item.current);
  }, [isOpen]);
  const anyTime = election.time ?? cluster.elections.find(({ time }) => time)?.time;
  return (
    <li ref={item}>
      <button type="button" className="election-row" aria-expanded={isOpen} onClick={toggle}>
        <ChevronRight aria-hidden />
        <span className="election-term">{electionTermText(election)}</span>
        <span className="election-outcome">{electionOutcomeText(election, nameOf)}</span>
        <span className={`election-cause ${election.cause === 'unknown' ? 'muted' : 'known'}`}>
          {t(ELECTION_CAUSE_NAMES[election.cause])}
        </span>
        <span
          className="election-time"
          title={election.time ?? undefined}
          data-sample={anyTime && timeText(cluster, anyTime)}
        >
          {election.time && timeText(cluster, election.time)}
        </span>
      </button>
      {isOpen && (
        <div className="cluster-detail">
          <p>{electionEvidenceText(election, cluster)}</p>
          <Evidence cluster={cluster} lines={election.evidence} />
        </div>
      )}
    </li>
  );
}
