// What to say about each trouble in a real cluster's logs, and what to check. Advice that deletes data needs a line that proves the damage.

import { later, t, type Untranslated } from '../../translations/translate.ts';
import { count } from '../../wording/text/richText.ts';
import type { LinkError, MemberProblemCode, Slowness, VoteRefusal } from './report.ts';

/** For each error of a link: a short label, a clause that follows "can't reach m2:", and what to check. */
export const LINK_ERROR_TEXTS: Readonly<Record<LinkError, Readonly<Record<'label' | 'why' | 'check', Untranslated>>>> =
  {
    refused: {
      label: later`connection refused`,
      why: later`the connection is refused`,
      check: later`Check that those members run, and listen on the address and port in the error.`,
    },
    timeout: {
      label: later`timeout [as error]`,
      why: later`the connection times out`,
      check: later`Check that those members are up and not frozen, that the addresses are still theirs, and that no firewall drops the packets.`,
    },
    'no-route': {
      label: later`no route`,
      why: later`there is no route to the host`,
      check: later`Check that those machines are up, that the addresses are still theirs, and that no firewall rejects the packets.`,
    },
    'unknown-host': {
      label: later`unknown host`,
      why: later`the host name can’t be resolved`,
      check: later`Check the host name in the error, and DNS on the member that logs it.`,
    },
    certificate: {
      label: later`certificate rejected`,
      why: later`a certificate is rejected`,
      check: later`Check the peer certificates: their names and addresses, their dates, and who signed them.`,
    },
    'tls-mismatch': {
      label: later`TLS on one side only`,
      why: later`only one side uses TLS`,
      check: later`Check that all members use TLS or none does, and that their peer URLs say so.`,
    },
    tls: {
      label: later`TLS error`,
      why: later`the TLS handshake fails`,
      check: later`Check the other side’s log for its TLS error. A sealed Vault also answers like this.`,
    },
    'cluster-mismatch': {
      label: later`cluster id mismatch`,
      why: later`the cluster ids differ`,
      check: later`Check which member was started with old data, or with another --initial-cluster or token. The lines don’t show which id is right, so delete no data yet.`,
    },
    'wrong-address': {
      label: later`wrong address`,
      why: later`the address is invalid, or points back at its own machine`,
      check: later`Check the address that each member advertises to its peers.`,
    },
    'not-a-member': {
      label: later`not a member`,
      why: later`the other side doesn’t know it as a member`,
      check: later`Compare the member lists of both sides.`,
    },
    stopped: {
      label: later`shut down`,
      why: later`the other side was shut down`,
      check: later`Start the members that were shut down, with their data.`,
    },
    sealed: {
      label: later`sealed`,
      why: later`the other side is sealed`,
      check: later`Unseal each Vault. One that restarts is sealed again, unless it uses auto-unseal.`,
    },
    'not-listening': {
      label: later`connection refused`,
      why: later`the other side runs, but the connection is refused`,
      check: later`Compare the address and port in the error with those that the other side listens on. A firewall may also refuse them.`,
    },
    closed: {
      label: later`connection closed`,
      why: later`the other side closes the connection`,
      check: later`Check in the other side’s log whether it stopped, or rejected the connection.`,
    },
    other: {
      label: later`connection failed`,
      why: later`the connection fails`,
      check: later`The lines name no known error. Check that those members run, and add their logs from the same time.`,
    },
  };

/** The problems whose advice touches a member's data. In a mixed excerpt, their line may be another member's. */
export const DATA_PROBLEMS: readonly MemberProblemCode[] = [
  'removed',
  'log-lost',
  'damaged-data',
  'already-bootstrapped',
];

/** For each problem: a sentence that begins with the member, and what to check. */
export const PROBLEM_TEXTS: Readonly<Record<MemberProblemCode, readonly [(who: string) => string, Untranslated]>> = {
  removed: [
    (who) => t`${who} was removed from the cluster.`,
    later`To bring it back, set its data directory aside, and add it as a new member.`,
  ],
  'log-lost': [
    (who) => t`${who} has lost entries that it had confirmed to the leader.`,
    later`Check whether its data directory was wiped or replaced. If so, remove the member and add it again.`,
  ],
  'damaged-data': [
    (who) => t`${who} reports damaged or missing data.`,
    later`Keep a copy of its data directory. Replace the member only if the others have a leader.`,
  ],
  'cannot-load': [
    (who) => t`${who} can’t load its stored data.`,
    later`Read the errors before this line, and check the files’ permissions and the program’s version. The data may be sound, so keep it.`,
  ],
  'data-differs': [
    (who) => t`${who} reports that its data differs from a peer’s.`,
    later`Compare all members with etcdctl endpoint hashkv. The line doesn’t show whose data is wrong, so delete no data yet.`,
  ],
  'quota-full': [
    (who) => t`${who} reports that etcd’s storage quota is used up, so writes are refused.`,
    later`Raise --quota-backend-bytes, or compact old revisions and defragment. Then run etcdctl alarm disarm.`,
  ],
  'server-without-leader': [
    () => t`A server that was asked knows no leader.`,
    later`Add the logs of the servers, from the same time.`,
  ],
  'disk-full': [
    (who) => t`${who} can’t write, because its disk is full.`,
    later`Free some space on that disk, and start the member again.`,
  ],
  'already-bootstrapped': [
    (who) => t`${who} starts without data, but the cluster already knows it as a member.`,
    later`Check whether its data directory was wiped or replaced. If so, remove the member and add it again.`,
  ],
  'cluster-mismatch': [
    (who) => t`${who} and a peer have different cluster ids, so they ignore each other.`,
    LINK_ERROR_TEXTS['cluster-mismatch'].check,
  ],
  'members-mismatch': [
    (who) => t`${who} is started with a list of members that doesn’t match the cluster or its own address.`,
    later`Compare --initial-cluster with its name, its peer URL and the cluster’s member list.`,
  ],
  'id-mismatch': [
    (who) => t`${who} gets requests that are meant for another member id.`,
    later`Check whether two members share an address, or whether this one was started with new data.`,
  ],
  'address-changed': [
    (who) => t`${who} runs at an address that isn’t in its own configuration.`,
    later`Check whether the members’ addresses have changed, and which address each one advertises.`,
  ],
  'duplicate-id': [
    (who) => t`${who} reports two members with the same id or address.`,
    later`Check whether a data directory or a machine was cloned.`,
  ],
  'bootstrap-conflict': [
    (who) => t`${who} reports that the servers’ bootstrap settings conflict.`,
    later`Give all servers the same bootstrap_expect, and start none in bootstrap mode.`,
  ],
  'gossip-key': [
    (who) => t`${who} and a peer don’t have the same gossip key.`,
    later`Compare the encrypt setting and the stored keyring of all members.`,
  ],
  certificate: [
    (who) => t`${who} gets connections that fail because a certificate is rejected.`,
    later`Check whether the address in the line is a peer’s or a client’s, and then the certificates of both sides.`,
  ],
  'tls-mismatch': [
    (who) => t`${who} gets connections on which only one side uses TLS.`,
    LINK_ERROR_TEXTS['tls-mismatch'].check,
  ],
  'cannot-join': [
    (who) => t`${who} can’t join the cluster.`,
    later`Check the address that it joins, and that the member there is ready.`,
  ],
  'no-peers': [
    (who) => t`${who} knows no Raft peers, so it can’t start an election.`,
    later`Check that the servers have joined each other, and that there are as many as bootstrap_expect says.`,
  ],
  'not-a-voter': [
    (who) => t`${who} isn’t a voter in its own configuration, so it can’t start an election.`,
    later`Check whether it was removed, has a new id or address, or was never promoted to a voter.`,
  ],
  sealed: [(who) => t`${who} is sealed, so it takes no part in Raft.`, LINK_ERROR_TEXTS.sealed.check],
  'joins-sealed': [
    (who) => t`${who} can’t join the cluster: the Vault that it asks is sealed.`,
    later`Initialise and unseal one Vault first. The others can then join it.`,
  ],
  'unknown-peer': [
    (who) => t`${who} gets requests from a member that isn’t in its member list.`,
    later`Compare the member lists of both sides.`,
  ],
  'rpc-failed': [(who) => t`${who} can’t reach a server.`, LINK_ERROR_TEXTS.other.check],
  'not-initialised': [
    (who) => t`${who} isn’t initialised, and hasn’t joined a cluster.`,
    later`Initialise and unseal one Vault first. The others can then join it.`,
  ],
  'no-servers': [
    (who) => t`${who} knows no server.`,
    later`Check the address that it joins, and that the member there is ready.`,
  ],
};

export const REFUSAL_TEXTS: Readonly<
  Record<VoteRefusal, readonly [(who: string, voters: string) => string, Untranslated]>
> = {
  'not-in-configuration': [
    (who, voters) => t`${who} stands for election, but isn’t in the configuration of ${voters}.`,
    later`Compare the member lists of both sides.`,
  ],
  'not-a-voter': [
    (who, voters) => t`${who} stands for election, but isn’t a voter in the configuration of ${voters}.`,
    later`Compare the member lists of both sides.`,
  ],
  'has-leader': [
    (who, voters) => t`${who} stands for election, but gets no vote from ${voters}, where there still is a leader.`,
    later`Check why the leader doesn’t reach that member, and whether it is in the leader’s configuration.`,
  ],
  'log-behind': [
    (who, voters) => t`${who} stands for election, but its log is behind that of ${voters}.`,
    later`To win, a candidate needs the votes of a majority whose logs aren’t ahead of its own. Check in the other members’ logs how their elections end.`,
  ],
  unknown: [
    (who, voters) => t`${who} stands for election, but gets no vote from ${voters}.`,
    later`Add the logs of the other members, from the same time.`,
  ],
};

export const SLOWNESS_TEXTS: Readonly<
  Record<Slowness['kind'], readonly [(who: string, n: number) => string, Untranslated]>
> = {
  'slow-sync': [
    (who, n) => t`${who} had ${count(n, 'slow write')} to its disk.`,
    later`Check the disk’s latency, and what else uses that disk.`,
  ],
  'late-heartbeat': [
    (who, n) => t`${who} sent ${count(n, 'late heartbeat')}.`,
    later`Check that machine’s disk and CPU.`,
  ],
  'slow-request': [
    (who, n) => t`${who} had ${count(n, 'slow request')}.`,
    later`Check whether it had a leader at that time, and then its disk, CPU and network.`,
  ],
  'slow-reply': [
    (who, n) => t`${who} logged ${count(n, 'warning')} about a silent follower.`,
    later`Check the network between the members, and their disks and CPUs.`,
  ],
  'clock-difference': [
    (who, n) => t`${who} logged ${count(n, 'warning')} about a peer’s clock.`,
    later`Synchronise the members’ clocks. A slow network can also cause this warning.`,
  ],
};
