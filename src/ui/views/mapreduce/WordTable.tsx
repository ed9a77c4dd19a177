// A lesson's table of a word count. Each map task fills a row, and each reduce task adds up a column.
import type { ReactNode } from 'react';
import type { KeyValue, TaskId } from '../../../model/jobs/mapreduce.ts';
import { FIRST_SHARD_GROUP } from '../../../model/kv/shard.ts';
import { nodeOf, type World } from '../../../model/world.ts';
import { t } from '../../../translations/translate.ts';
import { taskLabel } from '../../figures/names.ts';
import { groupColor } from '../../theme/groupColor.ts';
import { wordFlowOf } from './wordFlow.ts';
import './wordTable.css';

export default function WordTable({ world }: { readonly world: World }) {
  const flow = wordFlowOf(world);
  if (flow === null) return null;
  const { words, maps, reduces } = flow;
  const pairs = (records: readonly KeyValue[] | null, framed?: readonly string[]) =>
    records && (
      <Records records={records.map(({ key, value }) => ({ key, values: [value] }))} words={words} framed={framed} />
    );
  const quoted = words.filter((word) =>
    [`“${word}”`, `"${word}"`].some((one) => world.director.stop?.action.text.includes(one)),
  );
  // A stop about the store is about the newest files: those of the map tasks, until there is output.
  const { stop } = world.director;
  const marked = stop?.step === world.step && stop.about?.kind === 'nodes' ? stop.about.sets.flat() : [];
  const isAboutFiles =
    marked.some((id) => nodeOf(world, id)?.kind === 'store') && reduces.every(({ output }) => !output);
  // Rows and columns are tasks, so their position is their identity.
  const numbers = reduces.map((_, reduce) => reduce);
  return (
    <div className="word-table">
      <table aria-label={t`The words, from input to output`}>
        <thead>
          <tr>
            <th scope="col">{t`task`}</th>
            <th scope="col">{t`input`}</th>
            {numbers.map((n) => (
              <th key={n} scope="col">{t`file number ${n}`}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {[...maps.entries()].map(([number, { input, workers, files }]) => (
            <tr key={number}>
              <th scope="row">
                <TaskChip task={{ kind: 'map', number }} workers={workers} />
              </th>
              <td className="word-input">
                {[...input.entries()].map(([i, text]) => (
                  <Word key={i} word={text} words={words}>
                    {text}
                  </Word>
                ))}
              </td>
              {numbers.map((n) => (
                <FileCell key={n} isMarked={isAboutFiles && Boolean(files[n])}>
                  {pairs(files[n] ?? null)}
                </FileCell>
              ))}
            </tr>
          ))}
          <tr className="word-shuffle">
            <th scope="row" colSpan={2}>
              <b>{t`shuffle`}</b> <span>{t`equal words come together`}</span>
            </th>
            {[...reduces.entries()].map(([n, { groups }]) => (
              <FileCell key={n}>{groups && <Records records={groups} words={words} />}</FileCell>
            ))}
          </tr>
          <tr className="word-output">
            <th scope="row" colSpan={2}>
              <b>{t`output`}</b> <span>{t`the sum for each word`}</span>
            </th>
            {[...reduces.entries()].map(([number, { workers, output }]) => (
              <FileCell key={number}>
                {pairs(output, quoted) ?? <TaskChip task={{ kind: 'reduce', number }} workers={workers} />}
              </FileCell>
            ))}
          </tr>
        </tbody>
      </table>
    </div>
  );
}

/** A task's name, filled while a worker has the task. */
function TaskChip({ task, workers }: { readonly task: TaskId; readonly workers: readonly string[] }) {
  return <span className={`word-task ${task.kind}${workers.length > 0 ? ' running' : ''}`}>{taskLabel(task)}</span>;
}

function FileCell({ isMarked, children }: { readonly isMarked?: boolean; readonly children: ReactNode }) {
  return <td className={isMarked ? 'word-file marked' : 'word-file'}>{children}</td>;
}

interface RecordsProps {
  readonly records: readonly { readonly key: string; readonly values: readonly string[] }[];
  readonly words: readonly string[];
  /** The words that the stop's sentence quotes. */
  readonly framed?: readonly string[] | undefined;
}

/** Shows the records of the followed words, and an ellipsis for the others. */
function Records({ records, words, framed }: RecordsProps) {
  const followed = words.flatMap((word) => records.filter(({ key }) => key === word));
  return (
    <span className="word-records">
      {[...followed.entries()].map(([i, { key, values }]) => (
        <Word key={i} word={key} words={words} isFramed={framed?.includes(key)}>
          {key} <b>{values.join(', ')}</b>
        </Word>
      ))}
      {followed.length < records.length && <span>…</span>}
    </span>
  );
}

interface WordProps {
  readonly word: string;
  readonly words: readonly string[];
  readonly isFramed?: boolean | undefined;
  readonly children: ReactNode;
}

/** A followed word has the same colour everywhere. */
function Word({ word, words, isFramed, children }: WordProps) {
  const place = words.indexOf(word);
  if (place < 0) return children;
  return (
    <mark className={isFramed ? 'framed' : undefined} style={{ '--word': groupColor(FIRST_SHARD_GROUP + 1 + place) }}>
      {children}
    </mark>
  );
}
