// What the naming client and the configuration client share.

/**
 * @typedef {object} Instance
 * @property {string} ip
 * @property {number} port
 * @property {string} cluster
 * @property {number} weight
 * @property {boolean} healthy
 * @property {boolean} enabled
 * @property {boolean} ephemeral
 * @property {Record<string, string>} [metadata]
 */

/**
 * The arguments of `create`.
 * @typedef {object} Settings
 * @property {'naming' | 'config'} kind
 * @property {string[]} [servers]
 * @property {string} [addressServer]
 * @property {string} [contextPath]
 * @property {string} [namespace]
 * @property {string} [username]
 * @property {string} [password]
 * @property {string} cacheDir
 */

/**
 * The arguments of the other operations. Each has only those that it needs.
 * @typedef {object} Arguments
 * @property {string} group
 * @property {string} service
 * @property {string[]} [clusters]
 * @property {Instance} instance
 * @property {boolean} [subscribe]
 * @property {string} dataId
 * @property {string} content
 * @property {string} [type]
 * @property {string} listener
 * @property {'call'} [behaviour]
 * @property {Command} [call]
 * @property {boolean} [clientsOpen]
 */

/** @typedef {{ id: number, op: string, client: string } & Settings & Arguments} Command */

/**
 * A client has a function for each operation, which returns the fields of the answer, if any.
 * @typedef {Record<string, (command: Command) => Promise<object | void>>} Client
 */

/** @param {object} message */
export function send(message) {
  process.stdout.write(`@nacos-tck ${JSON.stringify(message)}\n`);
}

/**
 * The fields of an answer that reports an error. The SDK adds the body of a response to some errors.
 * @param {unknown} error
 */
export function failure(error) {
  const body = error instanceof Error && 'body' in error ? `: ${error.body}` : '';
  return { error: `${error}${body}` };
}

/**
 * The body of every listener.
 * @param {Command} command
 * @param {object} event
 * @param {Client} client what a listener with the behaviour "call" calls
 */
export async function notify(command, event, client) {
  const { listener, behaviour, call } = command;
  send({ type: 'event', listener, ...event });
  if (behaviour === 'call' && call) {
    const outcome = await client[call.op](call).then(() => ({}), failure);
    send({ type: 'returned', listener, ...outcome });
  }
}

/**
 * Leaves out the options without a value, which would replace the defaults of the SDK.
 * @template {object} T
 * @param {T} options
 */
export function given(options) {
  return /** @type {T} */ (Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined)));
}
