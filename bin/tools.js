// The tools of the package. `raft-playground NAME` runs one.
export const TOOLS_BY_PURPOSE = {
  'Use the playground': {
    serve: 'serves the page on this machine',
    open: 'shows a scenario, a recording, logs or a link in the page',
    scenario: 'runs a scenario, or many seeds of it',
  },
  'Learn and teach': {
    faq: 'answers a question about Raft, with a link to the run that shows it',
    ask: 'answers questions about drawn logs: who can win, and what is safe',
    grade: 'grades the homework files that students have handed in',
  },
  'Debug your own Raft': {
    record: 'records the tests of your MIT lab with many seeds, and says what is wrong',
    recorder: 'writes raft-trace.go, which records the Raft of your MIT lab',
    trace: 'says what is wrong in a recording of your own Raft',
    run: 'tests a Raft in any language, under faults',
    new: 'writes a starter for such a Raft, in Python, JavaScript or Go',
  },
  'Test the built-in systems': {
    labs: 'runs the tests of the MIT labs on the built-in Raft',
    soak: 'runs many clusters with random faults',
    search: 'looks for a short run that breaks a guarantee',
    explore: 'checks every run of a small cluster',
    bugs: 'says which tests notice which bug',
    merge: 'puts the reports of several machines together',
  },
};

export const TOOLS = Object.fromEntries(Object.values(TOOLS_BY_PURPOSE).flatMap(Object.entries));

/** Returns the path of a tool's program in the repository. */
export const sourceOfTool = (name) =>
  /^(record|recorder|trace|run|new)$/.test(name) ? `src/debug/cli/${name}.ts` : `src/cli/${name}.ts`;
