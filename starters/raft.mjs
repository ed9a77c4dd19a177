// A server of a key/value store, with Raft left to write. Test it with: raft-playground run -- node raft.mjs
// It speaks Maelstrom's protocol: one message per line, as JSON, on stdin and stdout. Print your own notes with console.error.
import { createInterface } from 'node:readline';

// ---- What your Raft can use

let me = ''; // this server: 'n0'
let peers = []; // the other servers: ['n1', 'n2']
let now = 0; // the time in ms. Use no other clock, so that a run can be repeated

/** A number from 0 to 1. Use no other random numbers. */
function random() {
  seed = (seed * 48271) % 2147483647;
  return seed / 2147483647;
}

/** Sends a message to a server. Its `type` names the handler there. */
function send(dest, body) {
  outbox.push({ src: me, dest, body: { ...body, msg_id: ++sent } });
}

function reply(request, body) {
  send(request.src, { ...body, in_reply_to: request.body.msg_id });
}

/** Passes a client's request on to another server, which then answers the client. */
function forward(request, dest) {
  outbox.push({ ...request, dest });
}

/** Keeps a value for after a restart. It's on the disk before any message of this step leaves. */
function save(value) {
  unsaved = value;
}

/** The function for each type of message. */
const on = {};

// ---- Your Raft

/** Called first. `saved` is what you saved last, or null. */
function start(saved) {}

/** Called after every message, and when the time has come that it returned last. */
function onTime() {
  return now + 1000;
}

// Error 11 says that the request had no effect.
on.read = on.write = on.cas = (request) => reply(request, { type: 'error', code: 11, text: 'Raft is not written yet' });

// ---- The input loop and the clock. You needn't change them.

const isVirtual = process.env.RAFT_CLOCK === 'virtual';
const outbox = [];
let seed = 1 + Math.floor(Math.random() * 2147483646);
let sent = 0;
let hasDisk = false;
let unsaved;
let timer;

function step(message) {
  const { body } = message;
  now = isVirtual ? message.now : performance.now();
  if (body.type === 'init') {
    me = body.node_id;
    peers = body.node_ids.filter((id) => id !== me);
    seed = body.seed ?? seed;
    hasDisk = 'saved' in body;
    start(body.saved ?? null);
    reply(message, { type: 'init_ok' });
  } else if (body.type !== 'tick') on[body.type](message);
  const wake = onTime();
  if (isVirtual)
    outbox.push({ src: me, dest: 'c0', body: { type: 'idle', wake, save: hasDisk ? unsaved : undefined } });
  else {
    clearTimeout(timer);
    timer = setTimeout(() => step({ body: { type: 'tick' } }), wake - now);
  }
  unsaved = undefined;
  process.stdout.write(outbox.splice(0).reduce((text, one) => `${text}${JSON.stringify(one)}\n`, ''));
}

createInterface({ input: process.stdin })
  .on('line', (line) => step(JSON.parse(line)))
  .on('close', () => process.exit());
