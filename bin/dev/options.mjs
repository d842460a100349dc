// Half-written code must not reach real data, or send real mail, because of a variable left in a shell.
import { join } from 'node:path';

const realServices =
  /^(DATABASE_(LISTEN_)?URL|TOTEM_(DATA|KEY_FILE|TIMESTAMP_URL)|PUBLIC_URL|(S3|SMTP|TOTEM_BACKUP)_.*)$/;

/**
 * @typedef {object} Options
 * @property {string[]} args The options of `totem start`.
 * @property {NodeJS.ProcessEnv} env
 * @property {string[]} ignored The variables left out of `env`.
 * @property {string | null} ownData The data folder, unless the developer chose where the data is.
 */

/** @type {(given: string[], env: NodeJS.ProcessEnv, home: string) => Options} */
export function readOptions(given, env, home) {
  const args = given.filter((arg) => arg !== '--keep-env');
  const ignored = given.includes('--keep-env')
    ? []
    : Object.keys(env).filter((name) => env[name] && realServices.test(name));
  const kept = Object.fromEntries(Object.entries(env).filter(([name]) => !ignored.includes(name)));
  const isChosen = kept.TOTEM_DATA || args.some((arg) => /^--data(=|$)/.test(arg));
  // `--empty` has no effect on a folder that holds the example.
  const folder = join(home, args.includes('--empty') ? 'empty' : 'example');
  return {
    args: isChosen ? args : ['--data', folder, ...args],
    // A failed start then prints its stack.
    env: { ...kept, NODE_DEBUG: [env.NODE_DEBUG, 'totem'].filter(Boolean).join(',') },
    ignored,
    ownData: isChosen || kept.DATABASE_URL ? null : folder,
  };
}
