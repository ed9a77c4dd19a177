// What each release has stored in a browser. These texts never change: a new format adds its own.

interface Stored {
  readonly localStorage: Readonly<Record<string, string>>;
  readonly sessionStorage: Readonly<Record<string, string>>;
}

export const QUORUM = 'return Math.floor(servers / 2) + 1; // kept from an earlier visit';
export const UNFINISHED = 'return term > // not finished';
export const DRAFT = 'raft 1\nseed 106\nawait leader\n# my unfinished draft\n';

const LAYOUTS = {
  'react-resizable-panels:raft-playground.right': '{"inspector":68,"events":32}',
  'react-resizable-panels:raft-playground.left': '{"stage":62,"tabs":38}',
  'react-resizable-panels:raft-playground.columns': '{"left":74,"right":26}',
};

const CODE = `"code":{"electionQuorum":"${QUORUM}","adoptTerm":"${UNFINISHED}"},"passed":{"electionQuorum":"${QUORUM}"}`;

/** What the release at commit 2bb73dd stored. */
export const FIRST_RELEASE: Stored = {
  localStorage: { ...LAYOUTS, 'raft-playground.preferences': '{"theme":"light","speed":0.1}' },
  sessionStorage: { 'raft-playground.run': '["","v=1&e=1&t=raft%201%0Anodes%203%0Aawait%20leader"]' },
};

/** What the release at commit 9d712c86 stored. */
export const SECOND_RELEASE: Stored = {
  localStorage: {
    ...FIRST_RELEASE.localStorage,
    'raft-playground.home': 'play',
    'raft-playground.draft': DRAFT,
    'raft-playground.exercises': `{"open":"adoptTerm",${CODE}}`,
    'raft-playground.lessons': '{"finished":["one-server","choose-a-leader"],"lesson":"terms","stop":6}',
  },
  sessionStorage: {
    'raft-playground.presented': 'play',
    'raft-playground.allowed-code': '["return 1;"]',
    'raft-playground.visit.0':
      '{"area":"play","testTab":"labs","link":"v=1&e=1&p=first-election","recordedStep":null,"futures":null}',
  },
};

/** The first format that names its version. */
export const VERSION_1: Stored = {
  localStorage: {
    ...SECOND_RELEASE.localStorage,
    'raft-playground.preferences': '{"version":1,"theme":"light","speed":0.1}',
    'raft-playground.exercises': `{"version":1,"open":"adoptTerm",${CODE}}`,
    'raft-playground.lessons': '{"version":1,"finished":["one-server","choose-a-leader"],"lesson":"terms","stop":6}',
    'raft-playground.copies': '{"version":1,"items":[]}',
  },
  sessionStorage: {
    'raft-playground.presented': 'play',
    'raft-playground.allowed-code': '{"version":1,"codes":["return 1;"]}',
    'raft-playground.visit.0':
      '{"version":1,"area":"play","testTab":"labs","link":"v=1&e=1&p=first-election","recordedStep":null,"futures":null}',
  },
};

export const FILE_OF_VERSION_1 = `{"format":"raft-playground-work","version":1,
"lessons":${VERSION_1.localStorage['raft-playground.lessons']},
"exercises":${VERSION_1.localStorage['raft-playground.exercises']},
"draft":${JSON.stringify(DRAFT)},
"copies":{"version":1,"items":[{"of":"draft","text":"raft 1"}]}}`;

/** What release 1.0.0 stored, with a question whose link was copied and an unfinished one. */
export const RELEASE_1_0: Stored = {
  localStorage: {
    'raft-playground.home': 'play',
    'raft-playground.draft': 'raft 1\ntitle Plain draft\nnodes 3  clients 0  conflict-hints off\n@400ms.2 crash n3\n',
    'raft-playground.exercises':
      '{"version":1,"open":"adoptTerm","code":{"electionQuorum":"return Math.floor(servers / 2) + 1; // 多数派, kept from 400a6b11","adoptTerm":"return term > // 未完成, kept from 745349ab"},"passed":{"electionQuorum":"return Math.floor(servers / 2) + 1; // 多数派, kept from 400a6b11"}}',
    'react-resizable-panels:raft-playground.columns': '{"left":73,"right":27}',
    'react-resizable-panels:raft-playground.left': '{"stage":61.5,"tabs":38.5}',
    'raft-playground.lesson-draft':
      'raft 1\ntitle Week 4: 孤立的领导者\nnodes 3\n\ntimeout n1\nawait leader n1\ncall c1 put x 1\nawait value x=1 on servers\nabout n1\nstop n1 leads, and all three servers have x = 1.\ngoal Crash one of the followers. {\n  reach count of down = 1\n  reach n1.role = leader\n  hint Click n2 or n3.\n  solve crash any follower\n}\ncall c1 put x 2\nquestion One follower is down. Is the write x = 2 committed? {\n  choice Yes\n    if answer c1 = ok\n    because Two of three are a majority.\n  choice No\n    if open = 1\n    because The leader doesn’t need every server.\n}\nawait committed x=2 on 2\nawait answered\nreveal\nquestion How many of three servers may crash? {\n  choice Two\n    because One of three is no majority.\n  choice One\n    correct\n    because The other two are a majority.\n}\nreveal\ngoal Restart the crashed server. {\n  reach count of up = 3\n  hint Click it.\n  solve restart down\n}\nawait value x=2 on servers\nstop All three have x = 2.\nend\n',
    'raft-playground.questions':
      '{"version":1,"items":[{"run":"qS6z","commands":4,"text":"Does c1 get an answer for x = 2?","choices":["Yes","No","",""],"right":1,"reason":"Only n1 and n2 can store the entry, and two of five servers are no majority. The other three elect a new leader, but c1 can’t reach any of them.","played":null,"given":{"key":"[\\"qS6z 104 500\\",null,{\\"text\\":\\"Does c1 get an answer for x = 2?\\",\\"choices\\":[\\"Yes\\",\\"No\\"],\\"right\\":1,\\"reason\\":\\"Only n1 and n2 can store the entry, and two of five servers are no majority. The other three elect a new leader, but c1 can’t reach any of them.\\"}]","lesson":"raft 1\\ntitle Does c1 get an answer for x = 2?\\nclerks 2\\n\\ntimeout n1\\n@200 call c1 put x 1\\n@400 partition n1, n2, c1 | rest, c2\\n@420 call c1 put x 2\\n\\nshow servers, clients, logs, terms, timers, messages, story\\n@500ms.1 question Does c1 get an answer for x = 2? {\\n  hide verdicts\\n  choice Yes\\n  choice No\\n    correct\\n    because Only n1 and n2 can store the entry, and two of five servers are no majority. The other three elect a new leader, but c1 can’t reach any of them.\\n}\\n@2601 reveal\\nend\\n","end":2601}},{"run":"d67C","commands":2,"text":"Who leads next? 谁是领导者？","choices":["n1","","",""],"right":null,"reason":"","played":null,"given":null}]}',
    'raft-playground.copies':
      '{"version":1,"items":[{"of":"draft","text":"raft 1\\ntitle My draft\\nlogs 1 2 | 1 2 | 1\\n# not finished: who wins?\\ntimeout n3\\ncall c1 delete lock\\n"},{"of":"draft","text":"raft 1\\ntitle Plain draft\\nnodes 3  clients 0  conflict-hints off\\n@400ms.2 crash n3\\n@500 start leader a # 第三版\\n"},{"of":"question","text":"raft 1\\ntitle Does c1 get an answer for x = 2?\\nclerks 2\\n\\ntimeout n1\\n@200 call c1 put x 1\\n@400 partition n1, n2, c1 | rest, c2\\n@420 call c1 put x 2\\n\\nshow servers, clients, logs, terms, timers, messages, story\\n@500ms.1 question Does c1 get an answer for x = 2? {\\n  hide verdicts\\n  choice Yes\\n  choice No\\n    correct\\n    because Only n1 and n2 can store the entry, and two of five servers are no majority. The other three elect a new leader, but c1 can’t reach any of them.\\n}\\n@2601 reveal\\nend\\n"}]}',
    'raft-playground.preferences': '{"version":1,"theme":"dark","speed":0.5}',
    'raft-playground.lessons':
      '{"lesson":"crash-the-leader","version":1,"finished":["crash-the-leader","make-a-server-win","puzzle-vote-not-durable","puzzle-no-dedup"],"stop":20,"revision":"lVhZ"}',
    'raft-playground.attempts':
      '{"version":1,"items":[{"revision":"WheE","id":null,"seed":1,"tries":[{"stop":2,"moves":["@158.3 crash n2"]},{"stop":3,"choice":1,"moves":["@158.3 crash n2"],"right":1},{"stop":4,"choice":2,"moves":["@158.3 crash n2"],"right":2},{"stop":5,"moves":["@158.3 crash n2","@270.6 restart n2"]}]},{"revision":"sMaH","id":"quiz-elections","seed":715808,"tries":[{"stop":1,"choice":1,"moves":[],"right":2},{"stop":2,"choice":1,"moves":[],"right":1},{"stop":3,"choice":1,"moves":[],"right":1}]},{"revision":"6lhb","id":"puzzle-vote-not-durable","seed":1,"tries":[{"stop":2,"moves":["@1 timeout n3","@2 deliver n3>n1@1","@3 deliver n1>n3@2","@4 restart n1","@5 timeout n2","@6 deliver n2>n1@5","@7 deliver n1>n2@6"]}]},{"revision":"Qk3j","id":"quiz-elections","seed":423085,"tries":[{"stop":1,"choice":1,"moves":[],"right":2},{"stop":2,"choice":1,"moves":[],"right":2},{"stop":3,"choice":1,"moves":[],"right":2},{"stop":4,"choice":1,"moves":[],"right":2},{"stop":5,"choice":1,"moves":[],"right":1},{"stop":6,"choice":1,"moves":[],"right":3},{"stop":7,"choice":1,"moves":[],"right":1}]},{"revision":"W8Z9","id":null,"seed":1,"tries":[{"stop":1,"choice":2,"moves":[],"right":2}]}]}',
  },
  sessionStorage: {},
};

/** The runs of those two questions, and the link that was copied. */
export const QUESTION_LINKS_1_0 = {
  copiedRun:
    '#v=1&e=9&at=104.500&fv=1&f=ca1ba81ad876b4bd&tab=logs&speed=0.5&k=QIcY&s=gwpCspopIqsh6TZQgEedIZcDyFvoTnAwAQqiBw2wIDWEBhuQaQRUBKx9UXUacQEA',
  unfinishedRun: '#v=1&e=9&at=35.320&fv=1&f=c8d919f99a637424&tab=logs&speed=0.5&k=lKHq&s=gwpCsxqSHgMFpAhzAOYBSPkJ4gEA',
  question:
    '#v=1&e=9&stop=1&k=Obyk&s=hZa7DoIwFIb3PkUTVyXBGAcXGZx1dgSKykBruMQ4mPgavp5P4nfKLbC4aAstB07_83-nu9hW3MFRb10yY9sfOSAhEBraYxttIarxNEMVyZfO3yracHGeLbw17DLJcM0igDzdyaMR_aO3I5YhcFszgFj8evjyR3i527cFS5jqyqeKMOuiCkLt2SuR_32Tbxxuuck08Uye1hVzegrwp8-AdZgcHWNmjgpPaz9OstR74snSH2CmJFs0kRJHXicb8SdqMpomRwh5AR-D38YsQwY9QVv8OTaW7JZGxVvYhJ5LnZArXwn2-_5IqxFjpqLXlr9FoF4cy5YWp4RkokFksNBy2Ks7XLqWrrFm59NQ1Y2RDKsf',
};

export const FILE_OF_RELEASE_1_0 = `{"format":"raft-playground-work","version":1,
"lessons":${RELEASE_1_0.localStorage['raft-playground.lessons']},
"exercises":${RELEASE_1_0.localStorage['raft-playground.exercises']},
"draft":${JSON.stringify(RELEASE_1_0.localStorage['raft-playground.draft'])},
"lessonDraft":${JSON.stringify(RELEASE_1_0.localStorage['raft-playground.lesson-draft'])},
"copies":${RELEASE_1_0.localStorage['raft-playground.copies']}}`;
