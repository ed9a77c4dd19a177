// What a failed test said, and why it failed.
import type { Explanation, RecordingInfo } from '../../../model/recording.ts';
import { cantTellText, FAILURE_TEXTS, ruledOutText } from '../../../wording/failures.ts';
import { ReasonList } from './ReasonList.tsx';

interface Props {
  readonly recording: RecordingInfo;
  readonly explanation: Explanation;
}

export function FailedTest({ recording, explanation }: Props) {
  const { message, failure, cause, signs } = explanation;
  const ruledOut = cause ? '' : ruledOutText(explanation, recording);
  return (
    <>
      <p className="muted failed-test">
        {message !== null && (recording.verdict?.isHang ? `The recorder ended it: ${message}.` : <q>{message}</q>)}{' '}
        {FAILURE_TEXTS[failure]}
      </p>
      {cause ? (
        <>
          <h3 className="heading">Likely cause</h3>
          <ReasonList reasons={[cause]} />
          {signs.length > 0 && <h3 className="heading">Also seen</h3>}
        </>
      ) : (
        <p>{cantTellText(explanation, recording)}</p>
      )}
      <ReasonList reasons={signs} />
      {ruledOut && <p className="muted">Ruled out: {ruledOut}</p>}
    </>
  );
}
