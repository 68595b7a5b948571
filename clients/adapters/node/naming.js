// The operations of a naming client.
import { Console } from 'node:console';
import nacos from 'nacos';
import { given, notify } from './protocol.js';

/** @import { Host } from 'nacos-naming' */
/** @import { Client, Command, Instance, Settings } from './protocol.js' */

/** The SDK demands a logger. This one keeps warnings and errors. */
const logger = Object.assign(new Console(process.stderr), { debug() {}, info() {} });

/**
 * @param {Settings} settings
 * @returns {Promise<Client>}
 */
export async function createNamingClient({ servers, addressServer, namespace, username, password }) {
  const options = given({ logger, serverList: servers ?? [], endpoint: addressServer, namespace, username, password });
  const sdk = new nacos.NacosNamingClient(options);
  await sdk.ready();

  /** @type {Record<string, (hosts: Host[]) => void>} */
  const listeners = {};

  const named = new Map();

  /**
   * Returns the argument of an earlier command with the same name for its arguments, or else the new argument.
   * @template T
   * @param {Command & {arguments?: string}} c
   * @param {T} argument
   * @returns {T}
   */
  function kept(c, argument) {
    if (c.arguments && !named.has(c.arguments)) named.set(c.arguments, argument);
    return named.get(c.arguments) ?? argument;
  }

  /** @type {Client} */
  const client = {
    async instances(c) {
      return listing(await sdk.getAllInstances(c.service, c.group, c.clusters?.join(), c.subscribe));
    },
    async select(c) {
      return listing(await sdk.selectInstances(c.service, c.group, c.clusters?.join()));
    },
    async register(c) {
      await sdk.registerInstance(c.service, kept(c, registration(c.instance)), c.group);
    },
    async deregister(c) {
      await sdk.deregisterInstance(c.service, registration(c.instance), c.group);
    },
    async subscribe(c) {
      listeners[c.listener] = (hosts) => notify(c, listing(hosts), client);
      sdk.subscribe(kept(c, subscription(c)), listeners[c.listener]);
    },
    async unsubscribe(c) {
      sdk.unSubscribe(subscription(c), listeners[c.listener]);
    },
    async close() {
      // @ts-expect-error: the declarations of the package lack this method
      await sdk.close();
    },
  };
  return client;
}

/** @param {Command} c */
function subscription(c) {
  return { serviceName: c.service, groupName: c.group, clusters: c.clusters?.join() };
}

/** @param {Instance} instance */
function registration({ cluster, ...alike }) {
  return { ...alike, clusterName: cluster, instanceId: '' };
}

/**
 * The SDK passes on whatever types the server has sent. They are converted as JavaScript converts them when an application uses them.
 * @param {Host[]} hosts
 */
function listing(hosts) {
  const instances = hosts.map(({ ip, port, clusterName, weight, healthy, enabled, ephemeral, metadata }) => ({
    ip: String(ip), port: Number(port), cluster: String(clusterName ?? ''), weight: Number(weight),
    healthy: Boolean(healthy), enabled: Boolean(enabled), ephemeral: Boolean(ephemeral), metadata: { ...metadata },
  }));
  return { instances };
}
