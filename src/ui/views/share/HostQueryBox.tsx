// The box that adds the host's query to the links of a single file.
import { type ReactNode, useId } from 'react';
import { useStore } from 'zustand';
import { t } from '../../../translations/translate.ts';
import { sharedQuery } from '../../store/sharedQuery.ts';
import { hostQuery } from '../../store/singleFile.ts';

export function HostQueryBox(): ReactNode {
  const { isIncluded } = useStore(sharedQuery);
  const id = useId();
  if (hostQuery() === '') return null;
  return (
    <div className="share-query">
      <div className="share-kinds">
        <label>
          <input
            type="checkbox"
            checked={isIncluded}
            aria-describedby={id}
            onChange={() => sharedQuery.setState({ isIncluded: !isIncluded })}
          />
          {t`Include the part of the address after “?”`}
        </label>
      </div>
      <p id={id}>{t`Your site may need it to find this page, but it may contain your personal access token.`}</p>
    </div>
  );
}
