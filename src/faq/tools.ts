// The parts of the playground that do a job for the reader, as the search offers them.
import type { ToolId } from '../content/questions/question.ts';
import { later, type Untranslated } from '../translations/translate.ts';

export interface Tool {
  readonly title: Untranslated;
  /** One sentence. */
  readonly about: Untranslated;
  /** Other names for it, separated by ` | `. */
  readonly wordings: Untranslated;
  /** Relative to the page. A tool without an address of its own links to the area that has it. */
  readonly link: string;
}

export const TOOLS: Readonly<Record<ToolId, Tool>> = {
  lessons: {
    title: later`Learn Raft step by step`,
    about: later`Short lessons stop a running cluster, explain what happens, and ask what comes next.`,
    wordings: later`lessons | tutorial for beginners | course | introduction | animation | getting started | I am new to Raft | guided tour | teach me the basics | walkthrough`,
    link: '?area=learn',
  },
  play: {
    title: later`Play with a cluster`,
    about: later`Crash servers, cut links and send requests, then rewind and ask why something happened.`,
    wordings: later`sandbox | simulator | interactive visualization | try it out | experiment freely`,
    link: '?area=play',
  },
  exercises: {
    title: later`Write Raft’s rules yourself`,
    about: later`Write each decision of Raft as a small function, and watch a cluster run on it.`,
    wordings: later`exercises | coding practice | build my own Raft | programming challenges in the browser`,
    link: '?area=build',
  },
  'drawn-logs': {
    title: later`Draw logs, and see who can win`,
    about: later`Draw each server’s log, and see who can be elected and which entries are safe.`,
    wordings: later`drawn logs | exam question | practice quiz | are these logs possible | solve a past exam`,
    link: '#v=1&logs=1+2+2|1+3|1',
  },
  'lab-tests': {
    title: later`Watch the tests of MIT’s labs`,
    about: later`Each test of 6.824 and 6.5840 runs on the built-in Raft, so you can see what it does.`,
    wordings: later`lab tests | test suite | what does the tester do | run the 6.824 or 6.5840 tests in the browser`,
    link: '?area=test',
  },
  'find-bugs': {
    title: later`Search for a run that breaks a guarantee`,
    about: later`The playground tries events in many orders, and shows the shortest run that goes wrong.`,
    wordings: later`find bugs | model checking | fuzzing | counterexample | model checker | find a violation automatically`,
    link: '?area=test',
  },
  'write-scenario': {
    title: later`Write a scenario as text`,
    about: later`A few lines of text set up a cluster, cause faults and check the result.`,
    wordings: later`scenario editor | script | scenario language | script a sequence of failures | write my own test case | scenario syntax`,
    link: '#v=1&p=leader-crash&tab=scenario',
  },
  'write-lesson': {
    title: later`Write a lesson of your own`,
    about: later`Add stops, questions and goals to a run, and share it as a link.`,
    wordings: later`lesson editor | make a quiz | teach a class | create my own tutorial | author multiple choice questions | add captions or annotations`,
    link: '?area=learn',
  },
  homework: {
    title: later`Set homework`,
    about: later`Give students a link to your lesson, and they hand in a file with their answers.`,
    wordings: later`homework | assignment | link for students | create an assignment for my students | assign coursework to my class | assign homework`,
    link: '?area=learn',
  },
  grade: {
    title: later`Grade the students’ files`,
    about: later`The playground replays the files that students hand in, and makes a table of their points.`,
    wordings: later`grade homework | marks | autograder | submissions | Canvas | Moodle | LMS gradebook | export grades as CSV for Excel | upload grades to Canvas or Moodle | check my students’ answers | zip of submissions | score what the class handed in | spreadsheet of points | Blackboard | grade the files`,
    link: '?area=learn',
  },
  present: {
    title: later`Present in a lecture`,
    about: later`The page shows a run in large type, for a projector.`,
    wordings: later`presentation | projector | slides | full screen | classroom demo | give a talk | PowerPoint or Keynote | workshop or seminar`,
    link: '?area=play',
  },
  embed: {
    title: later`Embed a run in your page`,
    about: later`An iframe shows a live run in a blog, a course page or slides.`,
    wordings: later`embed | iframe | put it on my website | embed in slides | put it in my blog or wiki | HTML widget | reveal.js | postMessage API | Notion or Confluence or WordPress | include it in an article or lecture notes | add it to my website or blog | show it on my own site`,
    link: '?area=play',
  },
  record: {
    title: later`Debug your MIT lab`,
    about: later`The recorder runs your Go tests, and the playground shows what went wrong in your Raft.`,
    wordings: later`debug my Raft | recorder | trace | my lab test fails sometimes | flaky test | find the bug in my Go code | check my 6.824 or 6.5840 solution | visualize my own implementation | raft-playground record | check my Go lab`,
    link: '?area=debug',
  },
  'any-language': {
    title: later`Test a Raft in any language`,
    about: later`The command raft-playground run starts your program as a cluster, causes faults and checks the answers.`,
    wordings: later`test my implementation | Maelstrom | Jepsen | Raft in Python, Java, Rust or C++ | test my Rust implementation | test my Java implementation | test my Python implementation | check or verify my C++, C#, Golang, TypeScript, Kotlin, Scala, Elixir or Zig code | raft-playground run | check my Raft | Haskell OCaml Erlang Clojure Ruby Swift PHP Node.js | validate my own program or binary or library | test harness | conformance test | test in any language`,
    link: '?area=debug',
  },
  'cluster-logs': {
    title: later`Read the logs of a real cluster`,
    about: later`Drop the logs of etcd or hashicorp/raft on the page, and see each election with its likely cause.`,
    wordings: later`analyze log files | troubleshoot production | etcd, Consul, Vault or Nomad logs | paste or upload my etcd logs | parse journalctl or kubectl output | postmortem of an outage or incident | log analyzer or viewer | diagnose my Kubernetes cluster | etcd logs`,
    link: '?area=debug',
  },
};
