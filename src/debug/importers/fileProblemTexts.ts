// Error messages for a recording that can't be opened, and warnings about how it was read.

import { later, t } from '../../translations/translate.ts';
import { encodingProblemText } from '../../wording/problems/encoding.ts';
import { joinWithCommas, plural, sentences } from '../../wording/text/richText.ts';
import type { FileProblem, ImportWarning } from '../recording/recording.ts';
import { RECORDING_LIMITS, type RecordingLimit } from '../recording/recordingLimits.ts';

const withThousands = (number: number): string => String(number).replace(/\B(?=(\d{3})+$)/g, ',');

const LIMIT_TEXTS: Readonly<Record<RecordingLimit, (max: number) => string>> = {
  text: (max) =>
    t`The file has more than ${withThousands(max / 2 ** 20)} MB of text. Record fewer tests at once, and open that.`,
  line: (max) => t`This line or event has more than ${max / 2 ** 20} MB of text. Write one event per line.`,
  runs: (max) => t`The file has more than ${withThousands(max)} runs. Divide it into several files.`,
  servers: (max) => t`The run has more than ${max} servers. Record one Raft group at a time.`,
  groupedServers: (max) => t`The run’s groups have more than ${withThousands(max)} servers. Record a shorter test.`,
  nesting: (max) => t`A value is nested more than ${max} levels deep. Write it as a text, or leave it out.`,
  entries: (max) => t`A list has more than ${withThousands(max)} entries. Record a shorter run.`,
  undescribed: (max) =>
    t`A range names more than ${withThousands(max)} entries that no “entry” line has described. Correct the range, or describe each entry before its first use.`,
};

/** `name` is the name of the file. */
export function fileProblemText(name: string, problem: FileProblem): string {
  switch (problem.code) {
    case 'empty':
      return t`${name} is empty.`;
    case 'bad-gzip':
      return t`${name} is damaged: it can’t be unpacked. It may have been changed while it was copied. Copy it again as a binary file.`;
    case 'cut-off':
      return t`${name} was cut off, and what is left of it can’t be read. Copy it again.`;
    case 'no-servers':
      return t`${name} has no servers in it. The test may have ended before it started any, or the file is not complete. The labs of 2026 need the newest raft-trace.go. Record it again.`;
    case 'other-page':
      return t`${name} is a web page, but not the one that the labs’ tester writes when a test fails. That one is named in the test’s output, after “wrote visualization to”.`;
    case 'damaged-page':
      return t`${name}, line ${problem.line}: The tester’s data are cut off or have been changed. Copy the page again, as the tester wrote it.`;
    case 'no-readable-event':
      return t`${name}, line ${problem.line}: This event can’t be read, and no other one names a server. An event has to be JSON, with straight double quotes, and have all fields of its kind.`;
    case 'newer-format':
      return t`${name} was written by a newer recorder (format ${problem.version}). Use a newer version of Raft Playground, or a recorder of format ${problem.known}.`;
    case 'past-limit':
      return t`${name}, line ${problem.line}: ${LIMIT_TEXTS[problem.limit](RECORDING_LIMITS[problem.limit])}`;
    case 'encoding':
      return t`${name}, line ${problem.line}: ${encodingProblemText(problem)}`;
    case 'unknown-format': {
      const { start } = problem;
      const begins =
        start === ''
          ? t`It has no text in it.`
          : t`It begins with “${start.length > 60 ? `${start.slice(0, 60)}…` : start}”.`;
      return sentences(
        t`${name} isn’t a recording that this page knows.`,
        begins,
        t`The page opens traces of the recorder, state traces of etcd’s Raft, the page that the labs’ tester writes when a test fails, RAFT-VIZ events, logs of etcd and hashicorp/raft that contain elections, and lines that your program printed, each with a time and a server.`,
      );
    }
  }
}

export const TRUNCATED_FILE_TEXT = later`The file was cut off, so the rest of the run is missing. Copy it again.`;

export function importWarningText(remark: ImportWarning): string {
  switch (remark.code) {
    case 'damaged-lines':
      return plural(
        remark.count,
        t`Line ${remark.line} couldn’t be read and wasn’t checked. It isn’t JSON, or a field is missing or wrong.`,
        t`${withThousands(remark.count)} lines couldn’t be read and weren’t checked. The first is line ${remark.line}. They aren’t JSON, or a field is missing or wrong.`,
      );
    case 'other-lines':
      return plural(
        remark.count,
        t`Line ${remark.line} isn’t a known event, and was left out.`,
        t`${withThousands(remark.count)} lines aren’t known events, and were left out. The first is line ${remark.line}.`,
      );
    case 'no-term':
      return plural(
        remark.count,
        t`The request in line ${remark.line} has no term that can be read. Write it as a number called “term”.`,
        t`${withThousands(remark.count)} requests have no term that can be read. The first is in line ${remark.line}. Write it as a number called “term”.`,
      );
    case 'other-calls':
      return plural(
        remark.count,
        t`The request in line ${remark.line} isn’t an RPC of Figure 2, and wasn’t checked.`,
        t`${withThousands(remark.count)} requests aren’t RPCs of Figure 2, and weren’t checked. The first is in line ${remark.line}.`,
      );
    case 'other-events':
      return plural(
        remark.count,
        t`The event in line ${remark.line} is of an unknown kind. It’s shown as a note, and wasn’t checked.`,
        t`${withThousands(remark.count)} events are of unknown kinds. They’re shown as notes, and weren’t checked. The first is in line ${remark.line}.`,
      );
    case 'no-call':
      return plural(
        remark.count,
        t`Line ${remark.line} has no matching “call” line before it, and was left out.`,
        t`${withThousands(remark.count)} lines belong to no “call” before them, and were left out. The first is line ${remark.line}.`,
      );
    case 'cut-line':
      return t`The last event, in line ${remark.line}, is cut off and was left out.`;
    case 'no-verdict':
      return t`The recording ends before its test did, so the test may have failed. Copy the whole file, or record the test again.`;
    case 'missing-lines':
      return t`Lines are missing: the logs have entries that no “entry” line describes. Copy the whole file, or record the test again.`;
    case 'empty-run':
      return t`Another run begins in line ${remark.line}. It has no servers, so it wasn’t checked.`;
    case 'full':
      return t`The recording reached its maximum size in line ${remark.line}. The rest of the run wasn’t checked.`;
    case 'time-goes-back':
      return t`The time goes back in line ${remark.line}. The lines were checked in the order of the file. If you joined several files, sort their lines by time.`;
    case 'implied-logs':
      return t`The logs are implied by the messages: a leader has what it sends, and a follower what it has confirmed.`;
    case 'empty-entries':
      return t`The logs couldn’t be checked, because their entries are written as null. If an older raft-trace.go wrote the file, record it again.`;
    case 'termless-entries':
      return t`The logs couldn’t be checked, because no term was found in their entries. These checks need a term in each entry.`;
    case 'counts-from-zero':
      return t`The program counts its log from 0. Here the first entry is entry 1, as it is for the service.`;
    case 'time-unit':
      return t`The whole run takes only ${withThousands(remark.us)} microseconds. The unit of “t” is the microsecond, so multiply milliseconds by 1,000, and seconds by 1,000,000.`;
    case 'renamed':
      return t`The servers have other names here: ${joinWithCommas(...remark.names.map(([name, id]) => t`${name} is ${id} [as its other name]`))}.`;
    case 'encoding':
      return t`Line ${remark.line}: ${encodingProblemText(remark)}`;
  }
}

export function internalErrorText(name: string, error: string): string {
  return t`${name} couldn’t be checked, because of a bug in this program. Please report it with the file: ${error}`;
}
