// Gives a seed to each property test that names none, so that it tries the same cases in every run.
import * as fc from 'fast-check';

fc.configureGlobal({ seed: 1 });
