// Writes what tally.mjs and slowest.mjs need to the file in TEST_REPORT. Vitest's own JSON report lacks the reason of a skip.
import { writeFileSync } from 'node:fs';

function reportOf(test) {
  const { state, note, errors } = test.result();
  const name = `${test.module.relativeModuleId} > ${test.fullName}`;
  return { name, tags: test.tags, state, note, error: errors?.[0]?.message };
}

/** A file's time includes importing it, which is where many files prepare their runs. */
function timeOf(module) {
  const { collectDuration, duration } = module.diagnostic();
  return { file: module.relativeModuleId, ms: collectDuration + duration };
}

export default class TallyReporter {
  onTestRunEnd(modules, unhandledErrors) {
    const tests = modules.flatMap((module) => [...module.children.allTests()]).map(reportOf);
    // A file that can't be loaded, or a hook that throws, fails outside of any test.
    const groupErrors = modules.flatMap((module) =>
      [module, ...module.children.allSuites()]
        .filter((group) => group.errors().length > 0)
        .map((group) => ({ name: module.relativeModuleId, error: group.errors()[0].message })),
    );
    const errors = [...groupErrors, ...unhandledErrors.map(({ message }) => ({ name: 'Vitest', error: message }))];
    writeFileSync(process.env.TEST_REPORT, JSON.stringify({ tests, errors, times: modules.map(timeOf) }));
  }
}
