// Finds out whether a word on the command line is a link, a scenario's file or a recording.

import { accessSync, constants, existsSync, readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { decodeText } from '../files/decodeText.ts';
import { printableLines } from '../files/printable.ts';
import { BOUNDS } from '../language/bounds.ts';
import { parse } from '../language/parse.ts';
import { decodeLink, encodeLink } from '../links/link.ts';
import { looksLikeLink } from '../links/linkRepair.ts';
import { ENGINE_VERSION } from '../model/version.ts';
import { encodingText } from '../wording/encoding.ts';
import { linkProblemText } from '../wording/linkProblem.ts';
import { errorText } from '../wording/scenario/errors.ts';
import type { Shown } from './pageServer.ts';
import { UsageError } from './program.ts';

/** Throws a UsageError. What is wrong with a recording, the page says. */
export async function whatToShow(name: string): Promise<Shown> {
  if ((name.includes('#') || looksLikeLink(name)) && !existsSync(name)) return linkIn(name);
  const scenario = sizeOf(name) <= BOUNDS.fileBytes ? scenarioIn(name) : null;
  return scenario ?? { recording: resolve(name) };
}

const refusal = (message: string) => new UsageError(printableLines(message));

function linkIn(address: string): Shown {
  const decoded = decodeLink(address);
  if (!decoded.ok) throw refusal(`${linkProblemText(decoded.error)} In a shell, put the link in quotes.`);
  return { link: encodeLink(decoded.link) };
}

function sizeOf(name: string): number {
  try {
    accessSync(name, constants.R_OK);
    const stats = statSync(name);
    if (stats.isFile()) return stats.size;
  } catch {
    throw refusal(`${name}: there is no such file, or it can’t be read. A link has a # in it, and needs quotes.`);
  }
  throw refusal(`${name} isn’t a file. Name a scenario or a recording.`);
}

/** The scenario as a link; null: the file is something else. */
function scenarioIn(name: string): Shown | null {
  const decoded = decodeText(readFileSync(name));
  const hasItsName = /\.raft$/i.test(name);
  if (!decoded.ok) {
    if (hasItsName) throw refusal(`${name}:${decoded.line}: ${encodingText(decoded)}`);
    return null;
  }
  const { text } = decoded;
  const parsed = parse(text);
  const view = { tab: null, speed: null, selection: null };
  if (parsed.ok)
    return { link: encodeLink({ engine: ENGINE_VERSION, preset: null, text, cursor: null, view, fingerprint: null }) };
  if (!hasItsName && !/^\s*raft +\d+\s*$/im.test(text)) return null;
  throw refusal(parsed.errors.map((error) => `${name}:${error.line}:${error.column}: ${errorText(error)}`).join('\n'));
}
