// The field for the key that a job's table follows.
import { type ReactNode, useId } from 'react';
import type { JobName } from '../../../model/jobs/mapreduce.ts';
import { t } from '../../../translations/translate.ts';

interface Props {
  readonly job: JobName;
  readonly text: string;
  /** The keys to suggest. The first is followed while the field is empty. */
  readonly frequent: readonly string[];
  readonly onChange: (text: string) => void;
}

export const hasWordKeys = (job: JobName): boolean => job === 'wordcount' || job === 'index';

export function FollowField({ job, text, frequent, onChange }: Props): ReactNode {
  const list = useId();
  return (
    <>
      <label className="job-follow">
        {hasWordKeys(job) ? t`Follow a word` : t`Follow a key`}
        <input
          className="field code"
          list={list}
          value={text}
          placeholder={frequent[0]}
          spellCheck={false}
          autoCapitalize="off"
          autoComplete="off"
          onChange={({ target }) => onChange(target.value)}
        />
      </label>
      <datalist id={list}>
        {frequent.map((key) => (
          <option key={key} value={key}>
            {key}
          </option>
        ))}
      </datalist>
    </>
  );
}
