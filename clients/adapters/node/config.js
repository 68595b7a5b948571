// The operations of a configuration client.
import nacos from 'nacos';
import { given, notify } from './protocol.js';

/** @import { Client, Settings } from './protocol.js' */

/**
 * @param {Settings} settings
 * @returns {Promise<Client>}
 */
export async function createConfigClient({ servers, addressServer, contextPath, namespace, username, password, cacheDir }) {
  const options = given({
    serverAddr: servers?.join(), endpoint: addressServer, namespace, username, password, cacheDir,
    contextPath: contextPath?.slice(1), // the SDK adds the slash
  });
  const sdk = new nacos.NacosConfigClient(options);
  await sdk.ready();

  /** @type {Record<string, (content: string | null) => void>} */
  const listeners = {};

  /** @type {Client} */
  const client = {
    async get(c) {
      return { content: await sdk.getConfig(c.dataId, c.group) };
    },
    async publish(c) {
      return written(await sdk.publishSingle(c.dataId, c.group, c.content, { type: c.type }));
    },
    async remove(c) {
      return written(await sdk.remove(c.dataId, c.group));
    },
    async listen(c) {
      listeners[c.listener] = (content) => notify(c, { content }, client);
      sdk.subscribe({ dataId: c.dataId, group: c.group }, listeners[c.listener]);
    },
    async unlisten(c) {
      sdk.unSubscribe({ dataId: c.dataId, group: c.group }, listeners[c.listener]);
    },
    async close() {
      await sdk.close();
    },
  };
  return client;
}

/** @param {boolean} succeeded */
function written(succeeded) {
  return succeeded ? {} : { error: 'the SDK returned false' };
}
