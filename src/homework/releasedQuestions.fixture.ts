// Questions from runs as the releases 1b4287cf and 1.0.0 made them, and synthetic students' files. They never change.

/** `right` counts from 1. `time` is that of the question. */
export const RELEASED_QUESTIONS = [
  {
    name: 'a question from Plain Raft: an entry is overwritten',
    link: '#v=1&e=9&stop=1&k=tu9W&s=tVbNToNAEL7vU0ziVYkLFGIvkugDmHrwvCwIJKYYoDYeTPog-nJ9Er-ZZcnGeGraC4RlNjM7O9_PvOgQx7DwUgzC3Lc856Yx3TailxbQaOU6QMa9Y3Uq3ZDcg1AEogx0hqi-zQI8q2Klc1Y9vmpNRhV5ngVuQZjG_y39eGgUnurM70vJYiHL7xaB54g4XsWuzQpg2XsauwYhNHiKVuOF2ePFxUWME0p77unVDGt6AjXDQlR0PHyb4-GHjweU02NgZ2QhDCyDwAcu-J8Y62PSiDau6DlqU7-bjoHDOji3PFJKHANP1-k3IUao7aqa0Ieqs9OIb3gkyDlLKevgMioAktucIAacXFuh-BKGaUR6FrklmPHgy_UyLsJsCeVMXFPHbBP9TQdWfTMW2TCOVvLYHiRpp0vlRJ9hDqQbwO8gWn7OXF-qSHQS42AfAm8g7IoYRzc46Gcz9LtttZbM47Sr0OBR_QI',
    stops: 2,
    question: 'The network is whole again. What happens to entry b on n1?',
    choices: ['It is committed as entry 3', 'It is replaced by c', 'It stays on n1 for ever'],
    right: 2,
    time: 2252,
  },
  {
    name: 'a question about a partition, with a heal after it',
    link: '#v=1&e=9&stop=1&k=MWNr&s=tZY9boNAEIX7PcVKqYNYiCPbTThBUrhI7QCOXQAR4LiKxDUiJZfjJPlmWGxQUjoujHfxzszOz3vPbw4Th9Vtw6BBHZimayQJFFeSNuzEgX3eC92egPvcCqpW5e5QFzjm0bQPQMtsWF14Pxn-eBEakyyWIVWcXyNZ3cUXSPbpBYzdLMVsXBphODquI7-OjcHVaQQ0TjAiZcsPOI9vpW8etKO8PQuLxLlVWDSBg57BoU1ld1u6QEICpyC2aC1OhYdt3335uPvuO7AbplCAQTtCM-bsrq6KSeA-kQHB_bJOvf62Hql1bjbfjmXbGJUXkqtrlE310_6Q5ZakZYe0bVgjrVAB2O-7T1L1kqcDBTixIAzum8jyGV8-lWgl1QBiTFCHlQiukWDSLZpKYBlF4Mddo9UGDiZeub14pUH1L2csV3dpBdCm7f-4fsw5KxAw0L6YHBWqTLSk5npeP0wSLeh9xYoEslkCNe8KHMzujZUJvX1DTLzW1bHM1lrUpj1m0tTmBw',
    stops: 3,
    question: 'c1 asks for x = 2, and c2 for x = 3. Whose write is confirmed first?',
    choices: ['c1’s, because n1 is the leader', 'c2’s, after an election', 'Neither, until the network heals'],
    right: 2,
    time: 1190,
  },
  {
    name: 'a question about a shard’s move',
    link: '#v=1&e=9&stop=1&k=oWm3&s=rZbNUupAEIX3eYqputt7UyQEjWwuVLnWBQvXYwYlKoyVCbiyygfRl_NJ_LqHEFDcWLKAMJM53dOnf852MVbcbGEbR1HSLJd-w2SXIAi5XN4y3lZ2OU_N1YIicZ7SBIa4_-8LNQhAMEVfskkyGZYDOIt03nlyULrU5CQ7W4Y03-7E6zxCIqV7cMVKxsplePCHq_6BUhJlsr_qUCP3TAorVy5L8LN-ZPAOz3ins6PQ2UFvQhJI7kSAXb7hYJaV5We_4Twb5OydjDrPc4nkRvQEZ3I-vUVpZfv5qU7zUnHWAUerElYzdXg9HAwlvyMuFABrWi-G2cvz_pjAybEkoUU8dc2b2UU7WLU8MN_5VqnCD6UnuzsRFVo67cybG0ueS05jh9E9GotdURrm_eW14-r95S0Vm7pemCcG_TykWP4CQuIpyHntGPB1GJtZrGqJxk3jl8CM46QmxnJ1ErVQQv52I1fuCydwd8zC8Fs3IzXR135zx41u7PsFsmiQ3jWNbAzfUdNFZ3obCdB3pB6EiI19VnVvGu4pTa6mpGqZRGpvG78WDZMdtTk6blOgBTZJVGJKO_ph6apsXtRuboi-q6s28B9FjfjTjDR8Ks9Mq1p9vp5XqgJkgMZgmbapwbO3FhqiTJK4itaLd1PxxoqzrU179AtvwhoJAPm_jDxFszcNlfYrsM_JpMhPTwnjRps5_fSPka757xGBJydWbsycaFD1ayfZk3wA',
    stops: 6,
    question: 'Shard 1 is moving, and c1 reads name. What does it get?',
    choices: ['Ada', 'No such key', 'An error'],
    right: 1,
    time: 3228,
  },
  {
    name: 'a question of 1.0.0, with its story',
    link: '#v=1&e=9&stop=1&k=Obyk&s=hZa7DoIwFIb3PkUTVyXBGAcXGZx1dgSKykBruMQ4mPgavp5P4nfKLbC4aAstB07_83-nu9hW3MFRb10yY9sfOSAhEBraYxttIarxNEMVyZfO3yracHGeLbw17DLJcM0igDzdyaMR_aO3I5YhcFszgFj8evjyR3i527cFS5jqyqeKMOuiCkLt2SuR_32Tbxxuuck08Uye1hVzegrwp8-AdZgcHWNmjgpPaz9OstR74snSH2CmJFs0kRJHXicb8SdqMpomRwh5AR-D38YsQwY9QVv8OTaW7JZGxVvYhJ5LnZArXwn2-_5IqxFjpqLXlr9FoF4cy5YWp4RkokFksNBy2Ks7XLqWrrFm59NQ1Y2RDKsf',
    stops: 1,
    question: 'Does c1 get an answer for x = 2?',
    choices: ['Yes', 'No'],
    right: 2,
    time: 500,
  },
];

/** A file for the first question. */
export const RELEASED_FILE = {
  format: 'raft-playground-homework',
  version: 1,
  engine: 9,
  name: 'Student B',
  lesson: {
    id: null,
    title: 'The network is whole again. What happens to entry b on n1?',
    revision: 'Nr0A',
    seed: 106,
  },
  answers: [
    {
      stop: 2,
      choice: 2,
      moves: [],
    },
  ],
  code: {},
  checksum: 'sf2s',
};

/** Files that 1.0.0 wrote: for its question, for the first lesson, and for that lesson's earlier text. */
export const FILES_OF_RELEASE_1_0 = {
  question:
    '{"format":"raft-playground-homework","version":1,"engine":9,"name":"Student B","lesson":{"id":null,"title":"Does c1 get an answer for x = 2?","revision":"W8Z9","seed":1},"answers":[{"stop":1,"choice":2,"moves":[]}],"code":{},"checksum":"rTGE"}',
  lesson:
    '{"format":"raft-playground-homework","version":1,"engine":9,"name":"Student A","lesson":{"id":"crash-the-leader","title":"Raft in ten minutes","revision":"UC38","seed":1},"answers":[{"stop":1,"moves":["@85.2 crash n1"]},{"stop":4,"moves":["@85.2 crash n1","@323.1 call c1 put x 2 via leader"]},{"stop":6,"choice":1,"moves":["@85.2 crash n1","@323.1 call c1 put x 2 via leader"]},{"stop":9,"moves":["@85.2 crash n1","@323.1 call c1 put x 2 via leader","@378.6 restart n1"]},{"stop":11,"moves":["@85.2 crash n1","@323.1 call c1 put x 2 via leader","@378.6 restart n1","@443.3 partition $old, $near, c1 | rest, c2"]},{"stop":13,"choice":1,"moves":["@85.2 crash n1","@323.1 call c1 put x 2 via leader","@378.6 restart n1","@443.3 partition $old, $near, c1 | rest, c2"]},{"stop":14,"moves":["@85.2 crash n1","@323.1 call c1 put x 2 via leader","@378.6 restart n1","@443.3 partition $old, $near, c1 | rest, c2","@740.4 call c2 put x 4 via leader"]},{"stop":16,"moves":["@85.2 crash n1","@323.1 call c1 put x 2 via leader","@378.6 restart n1","@443.3 partition $old, $near, c1 | rest, c2","@740.4 call c2 put x 4 via leader","@790.3 heal"]},{"stop":19,"moves":["@85.2 crash n1","@323.1 call c1 put x 2 via leader","@378.6 restart n1","@443.3 partition $old, $near, c1 | rest, c2","@740.4 call c2 put x 4 via leader","@790.3 heal","@910.1 crash n1"]},{"stop":21,"moves":["@85.2 crash n1","@323.1 call c1 put x 2 via leader","@378.6 restart n1","@443.3 partition $old, $near, c1 | rest, c2","@740.4 call c2 put x 4 via leader","@790.3 heal","@910.1 crash n1","@1070.3 restart n1"]}],"code":{},"checksum":"iAfj"}',
  earlierLesson:
    '{"format":"raft-playground-homework","version":1,"engine":9,"name":"Student U","lesson":{"id":"crash-the-leader","title":"Crash the leader","revision":"ZXHv","seed":1},"answers":[{"stop":1,"moves":["@85.2 crash n1"]},{"stop":3,"moves":["@85.2 crash n1","@288.5 restart n1"]}],"code":{},"checksum":"RVvY"}',
};
