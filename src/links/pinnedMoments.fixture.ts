// Links as each release made them, with what it showed for them. Entries are added, never changed.
import { serversOf, type World } from '../model/world.ts';

interface PinnedMoment {
  readonly what: string;
  readonly hash: string;
  readonly time: number;
  /** Each server's role, term, log length and commit index. */
  readonly servers: string;
}

export const PINNED_MOMENTS: readonly PinnedMoment[] = [
  {
    what: 'engine 2, first-election',
    hash: '#v=1&e=2&p=first-election&at=92.612&f=e48e508745222237&tab=logs&speed=0.05',
    time: 612,
    servers: 'leader 1 1 1, follower 1 1 1, follower 1 1 1, follower 1 1 1, follower 1 1 1',
  },
  {
    what: 'engine 2, split-vote',
    hash: '#v=1&e=2&p=split-vote&at=32.581&f=363d1549b8f28b09&tab=logs&speed=0.05',
    time: 581,
    servers: 'follower 2 0 0, follower 2 0 0, follower 2 0 0, candidate 2 0 0',
  },
  {
    what: 'engine 2, replication',
    hash: '#v=1&e=2&p=replication&at=178.830&f=cb838b2d94f1808d&tab=logs&speed=0.05',
    time: 830,
    servers: 'leader 1 2 2, follower 1 2 2, follower 1 2 2, follower 1 2 2, down 1 2 0',
  },
  {
    what: 'engine 2, snapshot-catch-up',
    hash: '#v=1&e=2&p=snapshot-catch-up&at=188.1219&f=0a5816f48e8f7f3b&tab=logs&speed=0.05',
    time: 1219,
    servers: 'leader 1 14 13, follower 1 14 13, down 1 2 0',
  },
  {
    what: 'engine 2, leader-crash',
    hash: '#v=1&e=2&p=leader-crash&at=118.865&f=450973e5915b2930&tab=logs&speed=0.05',
    time: 865,
    servers: 'down 1 2 0, leader 2 3 3, follower 2 3 3, follower 2 3 3, follower 2 3 3',
  },
  {
    what: 'engine 2, leader-in-minority',
    hash: '#v=1&e=2&p=leader-in-minority&at=194.734&f=406ececbc667bea7&tab=logs&speed=0.05',
    time: 734,
    servers: 'leader 1 4 2, follower 1 4 2, leader 2 4 3, follower 2 4 3, follower 2 4 3',
  },
  {
    what: 'engine 2, storm',
    hash: '#v=1&e=2&p=storm&at=1549.5486&f=ecfe654b68f30c81&tab=logs&speed=0.05',
    time: 5486,
    servers: 'follower 8 58 58, down 1 11 0, leader 8 60 58, follower 8 58 58, follower 8 59 58',
  },
  {
    what: 'engine 2, exactly-once',
    hash: '#v=1&e=2&p=exactly-once&at=81.558&f=905d07c23c986c53&tab=logs&speed=0.05',
    time: 558,
    servers: 'leader 1 3 3, follower 1 3 3, follower 1 3 3',
  },
  {
    what: 'engine 2, group-dies',
    hash: '#v=1&e=2&p=group-dies&at=636.1292&f=08c8288c3664fcde&tab=logs&speed=0.05',
    time: 1292,
    servers:
      'follower 1 4 4, leader 1 4 4, follower 1 4 4, down 1 4 0, down 1 4 0, down 1 4 0, follower 1 3 3, leader 1 3 3, follower 1 3 3, follower 1 20 20, follower 1 20 20, leader 1 20 20',
  },
  {
    what: 'engine 2, word-count',
    hash: '#v=1&e=2&p=word-count&at=187.11596&f=d69e55328ae20c40&tab=logs&speed=0.05',
    time: 11596,
    servers: '',
  },
  {
    what: 'engine 2, coordinator-dies',
    hash: '#v=1&e=2&p=coordinator-dies&at=867.8415&f=28c94803969ef139&tab=logs&speed=0.05',
    time: 8415,
    servers: 'leader 3 27 27, follower 3 27 27, follower 3 27 26',
  },
  {
    what: 'engine 2, stale-read',
    hash: '#v=1&e=2&p=stale-read&at=198.820&f=691f9a63052561eb&tab=logs&speed=0.05',
    time: 820,
    servers: 'leader 1 2 2, follower 3 3 3, leader 3 3 3, follower 3 3 3, follower 3 3 3',
  },
  {
    what: 'engine 2, leader-crash + commands',
    hash: '#v=1&e=2&p=leader-crash&at=234.1280&f=c6db6961f8c56216&tab=logs&speed=0.05&k=bLjd&s=g6sBpnJEiYjdd-YwHwEA',
    time: 1280,
    servers: 'follower 3 4 4, leader 3 4 4, down 2 3 0, follower 3 4 4, follower 3 4 4',
  },
  {
    what: 'engine 2, replication + commands',
    hash: '#v=1&e=2&p=replication&at=286.1652&f=b94b6faf4b22db66&tab=logs&speed=0.05&k=VO3M&s=g6sxBmZYFHscLICaUIIIAA',
    time: 1652,
    servers: 'follower 3 5 5, follower 3 6 5, leader 3 6 5, follower 3 6 5, down 2 3 0',
  },
  {
    what: 'engine 2, own: faults',
    hash: '#v=1&e=2&at=1178.4078&f=1cb83be75b8c854e&tab=logs&speed=0.05&k=7ZdP&s=gwqi5TBT5AwFysRGenoWaHmYiwtWGsNKWEiesQCnMKC1AA',
    time: 4078,
    servers: 'leader 2 34 34, follower 2 34 34, follower 2 34 34, follower 2 34 34, candidate 12 15 14',
  },
  {
    what: 'engine 2, own: shards',
    hash: '#v=1&e=2&at=206.532&f=ac6bc09df05aba41&tab=logs&speed=0.05&k=k_uy&s=gwrCs1pxRmIRsCID5VhYrkPTAYuZrHxgcgIVOGgCwHAxNDCC6ilOLQFmZWBNhuTobGOghWBZYMkKzlkA',
    time: 532,
    servers:
      'follower 1 2 1, leader 1 3 2, follower 1 2 1, leader 1 1 1, follower 1 1 1, follower 1 1 1, follower 1 2 1, leader 1 2 2, follower 1 2 1, follower 1 7 6, follower 1 7 5, leader 1 8 6',
  },
  {
    what: 'engine 2, lab 2C/persist-1',
    hash: '#v=1&e=2&at=68.1467&f=28d4955570a5cb17&tab=logs&speed=0.05&k=OEV-&s=jZbNCoNADIRfxSfYg7Yeeiu99iW0SLtQfyDvD05MssZVwatM2DHOt6M-FOLeTVuUrwfgpPgpJuwoEmPW7VAEcQkt8BFCzQCv9AvP21b_j8MXHYJrkRzrVse-jdOX0UvJNMuL5RqLm0gqLxG2n5YqnUCX_GCRS6WPRFhZI7kP-5-LvJH1lBufUmZGtLK9WiBRSJehKplK0bpmq-2ALzvbBNv7E4VZvB9aVM3JTO2XdxhRaGc',
    time: 1467,
    servers: 'leader 3 2 2, follower 3 2 0, follower 3 2 2',
  },
  {
    what: 'engine 6, first-election',
    hash: '#v=1&e=6&p=first-election&at=88.565&f=3b9bbd9e1f2e1abf&tab=logs&speed=0.05',
    time: 565,
    servers: 'leader 1 2 1, follower 1 2 1, follower 1 2 1, follower 1 2 1, follower 1 2 1',
  },
  {
    what: 'engine 6, figure-8',
    hash: '#v=1&e=6&p=figure-8&at=156.710&f=9982c44b721f51f1&tab=logs&speed=0.05',
    time: 710,
    servers: 'leader 4 2 0, follower 4 2 1, follower 4 2 1, follower 3 1 1, down 3 2 0',
  },
  {
    what: 'engine 6, snapshot-catch-up',
    hash: '#v=1&e=6&p=snapshot-catch-up&at=188.1219&f=c762fdb4109706be&tab=logs&speed=0.05',
    time: 1219,
    servers: 'leader 1 14 13, follower 1 14 13, down 1 2 0',
  },
  {
    what: 'engine 6, as-in-etcd',
    hash: '#v=1&e=6&p=as-in-etcd&at=48.288&f=a024a17226bcdaee&tab=logs&speed=0.05',
    time: 288,
    servers: 'leader 1 2 2, follower 1 2 2, follower 1 2 2',
  },
  {
    what: 'engine 6, follower-reads',
    hash: '#v=1&e=6&p=follower-reads&at=111.540&f=85c2e5b163cb60b9&tab=logs&speed=0.05',
    time: 540,
    servers: 'leader 1 3 3, follower 1 3 3, follower 1 3 3, follower 1 3 3, follower 1 3 3',
  },
  {
    what: 'engine 6, large-snapshot',
    hash: '#v=1&e=6&p=large-snapshot&at=214.1933&f=dbb2258430622ac4&tab=logs&speed=0.05',
    time: 1933,
    servers: 'leader 1 11 11, follower 1 11 11, down 1 0 0',
  },
  {
    what: 'engine 6, coordinator-dies',
    hash: '#v=1&e=6&p=coordinator-dies&at=867.8415&f=6889222dd55d8b3a&tab=logs&speed=0.05',
    time: 8415,
    servers: 'leader 3 27 27, follower 3 27 27, follower 3 27 26',
  },
  {
    what: 'engine 6, word-count',
    hash: '#v=1&e=6&p=word-count&at=187.11596&f=b3dfea973ffe3b77&tab=logs&speed=0.05',
    time: 11596,
    servers: '',
  },
  {
    what: 'engine 6, leader-crash + commands',
    hash: '#v=1&e=6&p=leader-crash&at=250.1344&f=bb79c2970acedb54&tab=logs&speed=0.05&k=bLjd&s=g6sBpnJEiYjdd-YwHwEA',
    time: 1344,
    servers: 'follower 3 5 4, leader 3 5 4, down 2 3 0, follower 3 5 4, follower 3 5 4',
  },
  {
    what: 'engine 6, options: prevote, check-quorum',
    hash: '#v=1&e=6&at=920.3157&f=2972a74e14cd1d92&tab=logs&speed=0.05&k=jy1a&s=gwqC85WpQkFRKiidgvSDKwdojQLkA0sMSB7kgpXBsHIVklNMwOkKaBkA',
    time: 3157,
    servers: 'follower 1 32 31, follower 1 32 31, leader 1 32 32, follower 1 32 31, candidate 1 18 17',
  },
  {
    what: 'engine 6, options: window, chunk, bandwidth',
    hash: '#v=1&e=6&at=945.3257&f=5c94cd4a1171d1be&tab=logs&speed=0.05&k=Wklu&s=gwqC85U5MJHkAQNDwQSeWxF1dHJGKbBcAebqJKCR5ZkpJRmgtAQsSCBZkwtWNMOKW0gGMgEnN6AbAA',
    time: 3257,
    servers: 'follower 3 34 33, follower 3 34 33, follower 3 34 33, leader 3 34 34, follower 3 34 33',
  },
  {
    what: 'engine 6, options: profile labs',
    hash: '#v=1&e=6&at=816.3223&f=bea67c424b310752&tab=logs&speed=0.05&k=kAn9&s=gwqC85WFQkFRflomMG0D62FgSQTNdVywUhdWkkLyhgk4JQGNBwA',
    time: 3223,
    servers: 'follower 1 39 38, follower 2 51 50, follower 2 51 50, leader 1 49 49, leader 2 51 50',
  },
  {
    what: 'engine 6, lab 2C/persist-1',
    hash: '#v=1&e=6&at=68.1467&f=053b6d4a38d250c4&tab=logs&speed=0.05&k=pBZh&s=gwpCclwQiGPkbKUQAAyezOISQ4wsCMxp8CwFzBd6emagjIvI9ZB8jFqb5-TnpQPrDmBxWIyUx2HVMHItDI8RaGEEUwP2ELoaWDKDKDFGVgLJ046w1FSSAXRZbmZxMTB0EqFJHGpKsR5mgwK9FobaYAKywQjNEdBqGlk1JGNAMyZYkzHcQfDkRNhJSanA7ApyFUpCRnYbRAXMeaZYnQdVg0OPGXKgYU2SQLUA',
    time: 1467,
    servers: 'leader 3 2 2, follower 3 2 0, follower 3 2 2',
  },
  {
    what: 'engine 6, own rule electionQuorum',
    hash: '#v=1&e=6&at=150.940&f=b09a9893b579361c&tab=logs&speed=0.05&k=7Ilv&s=gwpCspoJJH8B46UUmMBheScQXKuAK1hgZi0tAiYia65a3EEByTrAXAPJNgA',
    time: 940,
    servers: 'follower 1 1 0, leader 1 1 0, follower 1 1 0, leader 1 1 0',
  },
  {
    what: 'engine 7, figure-8',
    hash: '#v=1&e=7&r=VR1P&p=figure-8&at=156.710&fv=1&f=b25bedcf23be23e4&tab=logs&speed=0.05',
    time: 710,
    servers: 'leader 4 2 0, follower 4 2 1, follower 4 2 1, follower 3 1 1, down 3 2 0',
  },
  {
    what: 'engine 7, snapshot-catch-up',
    hash: '#v=1&e=7&r=lXDm&p=snapshot-catch-up&at=188.1219&fv=1&f=a539d9c32afc19ba&tab=logs&speed=0.05',
    time: 1219,
    servers: 'leader 1 14 13, follower 1 14 13, down 1 2 0',
  },
  {
    what: 'engine 7, as-in-etcd',
    hash: '#v=1&e=7&r=WrcG&p=as-in-etcd&at=48.288&fv=1&f=9068c58441f7dfab&tab=logs&speed=0.05',
    time: 288,
    servers: 'leader 1 2 2, follower 1 2 2, follower 1 2 2',
  },
  {
    what: 'engine 7, large-snapshot',
    hash: '#v=1&e=7&r=KODm&p=large-snapshot&at=214.1933&fv=1&f=62ea642e84fa0f15&tab=logs&speed=0.05',
    time: 1933,
    servers: 'leader 1 11 11, follower 1 11 11, down 1 0 0',
  },
  {
    what: 'engine 7, coordinator-dies',
    hash: '#v=1&e=7&r=AcIY&p=coordinator-dies&at=867.8415&fv=1&f=49592615c70cd611&tab=logs&speed=0.05',
    time: 8415,
    servers: 'leader 3 27 27, follower 3 27 27, follower 3 27 26',
  },
  {
    what: 'engine 7, word-count',
    hash: '#v=1&e=7&r=Q4Cd&p=word-count&at=187.11596&fv=1&f=50ef6aadb372fe40&tab=logs&speed=0.05',
    time: 11596,
    servers: '',
  },
  {
    what: 'engine 7, leader-crash + commands',
    hash: '#v=1&e=7&r=u1gk&p=leader-crash&at=250.1344&fv=1&f=7de1ca108397313e&tab=logs&speed=0.05&k=bLjd&s=g6sBpnJEiYjdd-YwHwEA',
    time: 1344,
    servers: 'follower 3 5 4, leader 3 5 4, down 2 3 0, follower 3 5 4, follower 3 5 4',
  },
  {
    what: 'engine 7, options: prevote, check-quorum',
    hash: '#v=1&e=7&at=920.3157&fv=1&f=cd8c412fe0a3cd24&tab=logs&speed=0.05&k=jy1a&s=gwqC85WpQkFRKiidgvSDKwdojQLkA0sMSB7kgpXBsHIVklNMwOkKaBkA',
    time: 3157,
    servers: 'follower 1 32 31, follower 1 32 31, leader 1 32 32, follower 1 32 31, candidate 1 18 17',
  },
  {
    what: 'engine 7, options: profile labs',
    hash: '#v=1&e=7&at=816.3223&fv=1&f=a3fc321796bed0ef&tab=logs&speed=0.05&k=kAn9&s=gwqC85WFQkFRflomMG0D62FgSQTNdVywUhdWkkLyhgk4JQGNBwA',
    time: 3223,
    servers: 'follower 1 39 38, follower 2 51 50, follower 2 51 50, leader 1 49 49, leader 2 51 50',
  },
  {
    what: 'engine 7, own: shards',
    hash: '#v=1&e=7&at=206.532&fv=1&f=8fe5d988ca2518e9&tab=logs&speed=0.05&k=k_uy&s=gwrCs1pxRmIRsCID5VhYrkPTAYuZrHxgcgIVOGgCwHAxNDCC6ilOLQFmZWBNhuTobGOghWBZYMkKzlkA',
    time: 532,
    servers:
      'follower 1 2 1, leader 1 3 2, follower 1 2 1, leader 1 1 1, follower 1 1 1, follower 1 1 1, follower 1 2 1, leader 1 2 2, follower 1 2 1, follower 1 7 6, follower 1 7 5, leader 1 8 6',
  },
  {
    what: 'engine 9, the run of the copied question',
    hash: '#v=1&e=9&at=104.500&fv=1&f=ca1ba81ad876b4bd&tab=logs&speed=0.5&k=QIcY&s=gwpCspopIqsh6TZQgEedIZcDyFvoTnAwAQqiBw2wIDWEBhuQaQRUBKx9UXUacQEA',
    time: 500,
    servers: 'leader 1 3 2, follower 1 3 2, follower 1 2 2, follower 1 2 2, follower 1 2 2',
  },
  {
    what: 'engine 9, the run of the unfinished question',
    hash: '#v=1&e=9&at=35.320&fv=1&f=c8d919f99a637424&tab=logs&speed=0.5&k=lKHq&s=gwpCsxqSHgMFpAhzAOYBSPkJ4gEA',
    time: 319,
    servers: 'follower 1 1 1, down 1 1 0, follower 1 1 1',
  },
  {
    what: 'engine 9, a script with other spellings, and a note',
    hash: '#v=1&e=9&at=62.450&fv=1&f=2f6402141abffefc&tab=logs&speed=0.05&k=BOM7&s=XZZBCsIwEEX3niJ0rxvduhBxXyu4FwkoCC2iqOfxKL1Y359MmtJtIJOfyfz344vJcTuzFbW6XzFf_YxnWQStYa_EWB4tZuC6rkLQF_rF7ys0Kfe0p4kdwUmXQJfO8AHImvNslFfUna7KkerU_9tQX96PtprNWp6etSNVZ-IDpuRA0NwRnVhJ27wqKI6oE_LmteyBbMlc7r4wE0jHdqrD_VDauoFxI05MzE2181-FjIMmH6YVONl3hPBdLQY',
    time: 440,
    servers: 'leader 1 3 3, follower 1 3 3, down 1 2 0',
  },
  {
    what: 'engine 9, the Story view on a phone',
    hash: '#v=1&e=9&at=116.1100&fv=1&f=2467bc2ee98d185e&tab=story&open=details&speed=0.05&k=Annh&s=gwrCsxpa5QwUcc7PSwPmqBJdj8w8YG2WlphTnIpktoECPGINwTZByllQ6eBgCKxvkZ2bCLTJAZidUASTgFHrACpjYYLAkjMVmCWTuRwsgKLwJGLMBQA',
    time: 1090,
    servers: 'leader 1 4 4, follower 1 4 4, follower 1 4 4',
  },
  {
    what: 'engine 9, a partition with one side',
    hash: '#v=1&e=9&at=212.1200&fv=1&f=d8f5edd91243fbae&tab=logs&speed=0.05&k=AROf&s=gwqiiKF7EsNKsGKjYgA',
    time: 1193,
    servers: 'follower 1 3 0, leader 1 3 0, candidate 4 0 0, candidate 4 0 0, candidate 6 0 0',
  },
  {
    what: 'engine 9, rest after two servers',
    hash: '#v=1&e=9&at=199.1200&fv=1&f=11944ae34f67528b&tab=logs&speed=0.05&k=dBjP&s=gwqiiEHKG5D3gNgYUQyhWQzWYlQMAA',
    time: 1184,
    servers: 'candidate 5 0 0, leader 1 3 0, candidate 4 0 0, follower 6 0 0, candidate 6 0 0',
  },
  {
    what: 'engine 9, all, with its client',
    hash: '#v=1&e=9&at=146.1400&fv=1&f=58871d6627d048c1&tab=logs&speed=0.05&k=akDb&s=gwqiiKHbAA09YI0DVgXKD_A6FiZoVAwA',
    time: 1395,
    servers: 'follower 3 1 1, follower 3 1 1, follower 3 1 1, follower 3 1 1, leader 3 1 1',
  },
  {
    what: 'engine 9, a noun before names',
    hash: '#v=1&e=9&at=121.1400&fv=1&f=6fec15f40c58af85&tab=logs&speed=0.05&k=PzCA&s=gwqiiEGsgxUIEI9C8gMoK8DjDCwOxMYQOaNiAA',
    time: 1394,
    servers: 'follower 2 2 2, leader 2 2 2, follower 2 2 2, down 1 0 0, down 1 0 0',
  },
  {
    what: 'engine 9, a stop that is named like a server',
    hash: '#v=1&e=9&at=151.900&fv=1&f=2aab2fff205207db&speed=0.05&k=o_Q0&s=gwqiiBWXAPMhqIDGYSNYrVExAA',
    time: 896,
    servers: 'follower 1 2 2, leader 1 2 2, follower 1 2 2, follower 1 2 2, follower 1 2 2',
  },
];

/** Links to lessons, with the text of the stop that each showed. */
export const PINNED_STOPS = [
  {
    hash: '#v=1&e=9&r=lVhZ&p=crash-the-leader&at=441.1070&fv=1&f=c23b7a9d621f2730&speed=0.5&k=76pf&s=g6uxMNUzghSRMCkHYyNjPVBwI9tnBA5juApzCz0zeIULTCwOJibGesaIohVcj-koqIC8DixZDaHhCGQacTmYmxjomUDNN4Kab4JivrmlAdA0cCg6WAKzOtA1mJELAA',
    says: 'Three writes later, the running servers save space. They replace their entries with a snapshot: a copy of the data, x = 7.',
  },
  {
    hash: '#v=1&e=9&stop=1&speed=0.05&k=8Wbd&s=ZZZPToQwFMb3PQXOejSO0aVxMS5cOSYaE90BgpAATQBnMgsTr-Fd3HkTT-Lvawt14obQltLX9973J0x6xD3sbDLUgC5A70LQq-lnh727vngUVgg6WduuBGbj8U2t1T1bYoGnmKbaxyop5lw68fz91dd5ddB1WrgMC7pBYCRjQMFuGkHPPqIwO9p-b9LMn-sqQncshlYH6iqLgwppcdIq82rTJll7biVN2isuK3vbenniIQGSs0ACCSpc6AgIr5jM3saROO_BIK6gKlrmBttsiygtISiiXoUW4vXMvP_PyGZo1Ayo5Mpzz_mpMc5B6DfXlnKENk-7gLsrFxr-B6lOnijBPLi1vDOysFE-uvesyB1_bzq8TLxxzt-UxCJKtTr_JcGQSc1LpG7WhpTPqP6UQS_VLk3slqmqUr7-K_RLJcmDtvv5-JQrUiIFLW8V2hOS4e4LXkDkVojxtcWiqNyRyJaw_sx5EAZqoQBc0Ek9-AOikXCk_Qs',
    says: 'Cut n1 and n2 off from the others.',
  },
];

/** Formats a world's servers like `PinnedMoment.servers`. */
export function formatServerStates(world: World): string {
  return serversOf(world)
    .map(({ health, raft: { role, currentTerm, log, commitIndex } }) =>
      [health === 'down' ? 'down' : role.kind, currentTerm, log.base + log.entries.size, commitIndex].join(' '),
    )
    .join(', ');
}
