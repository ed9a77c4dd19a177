// Where the files of the package are, whether it's installed or a clone of the repository.
import { basename, dirname, join } from 'node:path';
import { programFile } from './program.ts';

/** The package has its programs in dist/cli. In the repository, scripts/run.mjs puts a program into .cache. */
export const isInRepository = (): boolean => basename(dirname(programFile())) === '.cache';

/** `path` is from the package's root. */
export const packageFile = (path: string): string =>
  join(dirname(programFile()), isInRepository() ? '..' : '../..', path);
