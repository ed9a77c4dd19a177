// The example recording, with the source of its Raft. recorder/example.ts makes both, and they are fetched on request.
import sourceUrl from '../../../recorder/testdata/example/raft.go?url';
import traceUrl from '../../../recorder/testdata/example/trace.ndjson.gz?url';
import { t } from '../../translations/translate.ts';
import { notify } from '../../ui/session/notices.ts';
import { pageStore } from '../../ui/store/store.ts';
import { openRecording, recordings } from '../page/openRecording.ts';
import type { SourceFiles } from '../page/sourceFiles.ts';

let example: { readonly file: File; readonly sources: SourceFiles } | null = null;

async function download(url: string): Promise<Blob> {
  const response = await fetch(url);
  if (!response.ok) throw new Error(response.statusText);
  return response.blob();
}

export async function openExample(): Promise<void> {
  const files = await Promise.all([download(traceUrl), download(sourceUrl)]).catch(() => null);
  if (!files)
    return notify(pageStore, {
      tone: 'warning',
      title: t`The example can’t be loaded`,
      detail: t`You may be offline, or the page may have been updated since you opened it.`,
      action: { label: t`Try again`, run: () => void openExample() },
    });
  const [trace, source] = files;
  const sources = { chosen: [{ path: 'raft/raft.go', text: () => source.text() }], served: async () => [] };
  example = { file: new File([trace], 'example.ndjson.gz'), sources };
  await openRecording(example.file);
}

/** Returns null unless the example is open. Its source is kept apart from the user's, whose file has the same name. */
export const exampleSources = (): SourceFiles | null =>
  example?.file === recordings.lastFile() ? example.sources : null;
