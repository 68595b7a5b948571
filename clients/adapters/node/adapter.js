// The adapter of nacos, the official client for Node.js. docs/reference/adapter-protocol.md describes the protocol that it speaks.
import { createRequire } from 'node:module';
import { createInterface } from 'node:readline';
import { failure, send } from './protocol.js';

/** @import { Client, Command } from './protocol.js' */

// The configuration clients of a machine elect a leader on a local port. The SDK reads its number when it is loaded.
process.env.NODE_CLUSTER_CLIENT_PORT = process.env.NACOS_TCK_PORT;
process.env.HOME = process.env.NACOS_TCK_HOME;
const { createConfigClient } = await import('./config.js');
const { createNamingClient } = await import('./naming.js');
const { version } = createRequire(import.meta.url)('nacos/package.json');

// Without "throwing-listener": in Node.js, an exception in the listener of an event ends the process.
const capabilities = [
  'naming', 'config', 'http', 'udp', 'persistent', 'clusters', 'select', 'snapshot', 'address-server', 'login', 'cpu-time', 'kept-arguments',
  'address-forms', 'exit',
];

/** @type {Record<string, Client>} */
const clients = {};

/** @param {Command} command */
async function perform(command) {
  if (command.op === 'ping') {
    return {};
  }
  if (command.op === 'cpuTime') {
    const { user, system } = process.cpuUsage();
    return { millis: (user + system) / 1000 };
  }
  if (command.op === 'exit') {
    return exit(command);
  }
  if (command.op === 'create' && !takesAddress(command)) {
    return { unsupported: true };
  }
  if (command.op === 'create') {
    const create = command.kind === 'naming' ? createNamingClient : createConfigClient;
    clients[command.client] = await create(command);
    return {};
  }
  const operation = clients[command.client][command.op];
  return operation ? operation(command) : { unsupported: true };
}

/**
 * The SDK puts a scheme before each address, and only its configuration client has an option for the context path.
 * @param {Command} command
 */
function takesAddress({ kind, servers, contextPath }) {
  const hasScheme = servers?.some((server) => server.includes('://'));
  return !hasScheme && (kind === 'config' || !contextPath);
}

/**
 * Gives up standard input, so that only the SDK can keep the process alive. In Node.js, an open client is meant to do that.
 * @param {Command} command
 */
function exit({ clientsOpen }) {
  if (clientsOpen) {
    return { unsupported: true };
  }

  input.removeAllListeners('close');
  process.stdin.destroy();
  return {};
}

/** @param {Command} command */
async function answer(command) {
  const result = await perform(command).catch(failure);
  send({ type: 'answer', id: command.id, ...result });
}

send({ type: 'hello', protocol: 1, sdk: 'nacos-sdk-nodejs', version, capabilities });
const input = createInterface({ input: process.stdin })
  .on('line', (line) => answer(JSON.parse(line)))
  .on('close', () => process.exit(0)); // the timers of the SDK would keep the process alive
