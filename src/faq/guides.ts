// Directions to what the search can't start itself: items of menus, tools of the shell, and pages of the manual.
import type { ToolId } from '../content/questions/question.ts';
import { later } from '../translations/translate.ts';
import type { Tool } from './tools.ts';

interface Guide extends Omit<Tool, 'link'> {
  readonly id: string;
  /** The tool in which the reader follows the directions, if it's in the page. */
  readonly tool?: ToolId;
}

export const GUIDES: readonly Guide[] = [
  {
    id: 'server-menu',
    title: later`Crash, pause or disconnect one server`,
    about: later`In Play, right-click or long-press a server to open its menu.`,
    wordings: later`kill a follower | stop a specific server | restart a server | isolate a follower | simulate a GC pause | take down or knock out a follower | power off or unplug one server | unplug a server`,
    tool: 'play',
  },
  {
    id: 'member-menu',
    title: later`Remove a server, or make it the leader`,
    about: later`A server’s menu in Play changes its place in the cluster. Right-click or long-press the server.`,
    wordings: later`choose the leader by hand | transfer leadership by hand | kick out or delete a server | shrink the cluster | promote this learner | add a witness`,
    tool: 'play',
  },
  {
    id: 'disk-menu',
    title: later`Change a server’s disk or clock`,
    about: later`In Play, right-click or long-press a server. Its menu can take a snapshot, slow down or wipe the disk, and change the clock’s speed.`,
    wordings: later`simulate a disk failure | wipe or erase a disk | simulate clock drift | make a clock run fast | force a snapshot by hand`,
    tool: 'play',
  },
  {
    id: 'message-menu',
    title: later`Drop, delay or duplicate one message`,
    about: later`In Play, pause the run, and right-click or long-press a message on its way.`,
    wordings: later`drop a specific message | hold back a message | reorder messages by hand | intercept a heartbeat | drop one vote request or reply | drop or delay one AppendEntries | reorder messages`,
    tool: 'play',
  },
  {
    id: 'link-menu',
    title: later`Cut the link between two servers`,
    about: later`In Play, drag from one server to another to cut that direction, or type “cut n2 > n3” into the search. A link’s menu also makes it slow or lossy.`,
    wordings: later`break a connection | block traffic in one direction | simulate a one-way partition`,
    tool: 'play',
  },
  {
    id: 'inspect',
    title: later`Look inside a server or message`,
    about: later`In Play, pick a server or a message. The side column shows its fields.`,
    wordings: later`inspector | inspect a server’s state and variables | see nextIndex and matchIndex | see the contents or payload of a message | see a server’s current term and votedFor and commitIndex | see the stored keys and values | arguments of an AppendEntries or RequestVote`,
    tool: 'play',
  },
  {
    id: 'why',
    title: later`Ask why an event happened`,
    about: later`In Play, pick an event in the side column. A picture shows only what led to it.`,
    wordings: later`list of events | event log | trace the root cause | causal chain | one request along time | follow one request from the client to its answer`,
    tool: 'play',
  },
  {
    id: 'scenarios',
    title: later`Open a ready-made scenario`,
    about: later`In Play, the menu with the run’s name lists the scenarios.`,
    wordings: later`browse the presets | gallery of examples | load a sample or demo | list all scenarios | switch to another scenario | built-in demos`,
    tool: 'play',
  },
  {
    id: 'hand-in',
    title: later`Hand in your homework`,
    about: later`At the end of the lesson or test, choose Hand in. Send the file to your teacher.`,
    wordings: later`submit my assignment | turn in my answers | send my results to my professor`,
    tool: 'lessons',
  },
  {
    id: 'handout',
    title: later`Print a lesson for your class`,
    about: later`Open a lesson, and press Ctrl+P (⌘P). The handout has the answers at the end.`,
    wordings: later`print this for my class | print a handout for my students | worksheet or printout | printable lecture notes | lesson as a PDF`,
    tool: 'lessons',
  },
  {
    id: 'remote',
    title: later`Present a lecture with a remote control`,
    about: later`In a lesson, a remote’s PageDown continues, and its PageUp goes back.`,
    wordings: later`remote control | clicker | wireless presenter or laser pointer | next or previous slide`,
    tool: 'present',
  },
  {
    id: 'offline',
    title: later`Use the page offline`,
    about: later`The full site works offline after your first visit. There, Share also saves a lesson as one HTML file, which opens from a disk.`,
    wordings: later`offline | without internet or wifi | download a standalone HTML file | no connection | on a plane or train | airplane mode | PWA`,
    tool: 'embed',
  },
  {
    id: 'privacy',
    title: later`Where your work is stored`,
    about: later`Your work stays in your browser. There is no account, and nothing is uploaded. See docs/reference/formats.md.`,
    wordings: later`privacy | is my code uploaded | login or sign up for an account`,
  },
  {
    id: 'manual',
    title: later`Read the manual`,
    about: later`The manual is in the repository. docs/README.md lists its guides and references.`,
    wordings: later`documentation | docs | user guide | link format and URL parameters | file formats | compatibility between releases | contribute to the playground`,
  },
  {
    id: 'install',
    title: later`Install the command line tools`,
    about: later`One npm package has the page and all tools. “raft-playground serve” serves the page on your machine. See docs/reference/commands.md.`,
    wordings: later`CLI | terminal or shell | run it locally | npm or npx | raft-playground serve | raft-playground open | raft-playground faq | raft-playground ask`,
  },
  {
    id: 'hosting',
    title: later`Host a copy of the page`,
    about: later`“npm run build” writes static files for any web host. See docs/teach/hosting.md.`,
    wordings: later`self-host | deploy to GitHub Pages | publish the site on our university’s web server`,
  },
  {
    id: 'starter',
    title: later`Get starter code`,
    about: later`“raft-playground new” writes a starter in Go, JavaScript or Python. See docs/learn/write-a-raft.md.`,
    wordings: later`project template | skeleton | boilerplate | scaffold`,
  },
  {
    id: 'trace',
    title: later`Check a trace file`,
    about: later`Drop the file on the page, or run “raft-playground trace”. docs/debug/trace.md has the format.`,
    wordings: later`trace format | NDJSON or JSON schema | instrument my code | raft-trace.go`,
    tool: 'record',
  },
  {
    id: 'headless',
    title: later`Run scenarios in the shell`,
    about: later`“raft-playground scenario” runs a scenario with one seed or many, and “raft-playground labs” runs MIT’s tests on the built-in Raft.`,
    wordings: later`headless without a browser | run in CI | JSON output and exit status`,
  },
  {
    id: 'soak',
    title: later`Run many clusters with random faults`,
    about: later`“raft-playground soak” checks the built-in Raft with random options and faults. See docs/reference/search.md.`,
    wordings: later`soak test | chaos monkey | inject random failures`,
  },
  {
    id: 'explore',
    title: later`Check every run of a small cluster`,
    about: later`“raft-playground explore” tries all orders of events, within limits that you set. See docs/reference/search.md.`,
    wordings: later`exhaustive search | explore the state space | all interleavings`,
  },
  {
    id: 'bugs',
    title: later`See which tests notice which bug`,
    about: later`“raft-playground bugs” runs the tests with each known bug. docs/reference/bugs.md has the results.`,
    wordings: later`mutation testing | bugs that the tests miss or catch`,
  },
  {
    id: 'merge',
    title: later`Share test runs among machines`,
    about: later`Each machine runs with --shard I/N --report FILE, and “raft-playground merge” puts the reports together.`,
    wordings: later`merge or combine reports | run tests in parallel on several computers`,
  },
];
